package io.corduroy.client.oauth;

/** An application's code that supplies tokens; applications know it as {@code CorduroyTokenProvider}. */
public interface TokenCallback {
    /** Returns a current access token. */
    String token() throws Exception;
}

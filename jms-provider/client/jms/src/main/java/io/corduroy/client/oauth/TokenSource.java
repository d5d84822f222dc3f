package io.corduroy.client.oauth;

/** Where tokens come from. Equal sources share their tokens. */
interface TokenSource {
    /**
     * Gets a token; may block.
     *
     * @param nowMs the monotonic clock that the token's times refer to
     */
    AccessToken fetch(long nowMs) throws TokenException;
}

package io.corduroy.client;

import io.corduroy.client.oauth.TokenCallback;

/**
 * Supplies OAuth access tokens to a {@link CorduroyConnectionFactory}. The client caches a token for all connections, and
 * asks again when half of its remaining lifetime has passed.
 */
@FunctionalInterface
public interface CorduroyTokenProvider extends TokenCallback {
    /**
     * Returns a current JWT, always for the same user. It runs on a background thread and may block; after 30 seconds that
     * thread is interrupted. The client never logs the message of an exception, because it may contain a secret.
     *
     * @throws jakarta.jms.JMSSecurityException if the provider refuses the credentials
     * @throws Exception of any other type for an outage; open connections then try again every second
     */
    @Override
    String token() throws Exception;
}

package io.corduroy.client.spi;

import io.corduroy.client.config.BrokerUrl;
import io.corduroy.client.config.ClientOptions;
import io.corduroy.client.oauth.TokenCache;
import org.jspecify.annotations.Nullable;

/**
 * A factory's validated settings for one new connection.
 *
 * @param tokens replaces the password; null if the connection obtains no tokens
 * @param factory identifies the factory, whose connections may share sockets
 */
public record ConnectionRequest(
        BrokerUrl url,
        ClientOptions options,
        String clientId,
        String user,
        String password,
        @Nullable TokenCache tokens,
        MessagingDomain domain,
        TemporaryFactory temporaryFactory,
        Object factory) {

    /** Omits the passwords. */
    @Override
    public String toString() {
        return "ConnectionRequest" + url.addresses();
    }
}

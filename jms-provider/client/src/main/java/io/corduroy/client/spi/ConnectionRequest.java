package io.corduroy.client.spi;

import io.corduroy.client.config.BrokerUrl;
import io.corduroy.client.config.ClientOptions;

/** A factory's validated settings for one new connection. */
public record ConnectionRequest(
        BrokerUrl url,
        ClientOptions options,
        String clientId,
        String user,
        String password,
        MessagingDomain domain,
        TemporaryFactory temporaryFactory) {

    /** Omits the passwords. */
    @Override
    public String toString() {
        return "ConnectionRequest" + url.addresses();
    }
}

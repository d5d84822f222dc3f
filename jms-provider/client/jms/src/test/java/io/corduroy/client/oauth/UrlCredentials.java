package io.corduroy.client.oauth;

import io.corduroy.client.config.BrokerUrl;
import jakarta.jms.JMSException;
import java.util.Map;
import java.util.Optional;

/** The credentials in a broker URL. Keep the instance: it caches the token. Thread-safe. */
public final class UrlCredentials {
    private final Map<String, String> options;
    private final Optional<TokenCache> tokens;

    /**
     * Reads a URL without connecting.
     *
     * @throws IllegalArgumentException if the URL or its OAuth options are invalid
     */
    public UrlCredentials(String url) {
        options = BrokerUrl.parse(url).options();
        tokens = OAuthOptions.tokensOf(options, null);
    }

    /** The user name; empty if the URL has none. */
    public String user() {
        return options.getOrDefault("user", "");
    }

    /**
     * A current access token, else the URL's password, else an empty text. Call it for each login; it may block for 30 seconds.
     *
     * @throws JMSException a {@code JMSSecurityException} if the provider refuses the client, and a {@code
     *     ResourceAllocationException} if it is unavailable
     */
    public String currentPassword() throws JMSException {
        return tokens.isPresent() ? tokens.get().await(1) : options.getOrDefault("password", "");
    }
}

package io.corduroy.client.oauth;

import io.corduroy.transport.web.WebClient;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the {@code oauth.*} options. Setters add them one by one, so they are checked together only on connecting. */
public final class OAuthOptions {
    private static final long REQUEST_TIMEOUT_MS = 10_000;
    private static final String URL = "oauth.tokenUrl";
    private static final String FILE = "oauth.tokenFile";
    private static final String PROVIDER = "oauth.tokenProvider";

    private final Map<String, String> options;

    private OAuthOptions(Map<String, String> options) {
        this.options = options;
    }

    /**
     * The tokens that a factory's options and its callback describe; empty if it uses none.
     *
     * @throws IllegalArgumentException if the options are incomplete or contradict each other
     */
    public static Optional<TokenCache> tokensOf(Map<String, String> options, @Nullable TokenCallback callback) {
        TokenSource source = new OAuthOptions(options).source(callback);
        return source == null ? Optional.empty() : Optional.of(TokenCache.of(source));
    }

    private @Nullable TokenSource source(@Nullable TokenCallback callback) {
        List<String> sources = new ArrayList<>(callback == null ? List.of() : List.of("a token provider"));
        for (String name : options.keySet()) {
            if (has(name) && List.of(URL, FILE, PROVIDER, "password").contains(name)) {
                sources.add(name);
            } else if (has(name) && name.startsWith("oauth.")) {
                require(has(URL), "option " + name + " needs " + URL);
            }
        }
        require(sources.size() <= 1, String.join(" and ", sources) + " exclude each other; keep one");
        if (has(URL)) {
            return clientCredentials();
        }
        if (has(FILE)) {
            return new SecretFile(Path.of(text(FILE)));
        }
        if (has(PROVIDER)) {
            return CallbackSource.ofClass(text(PROVIDER));
        }
        return callback == null ? null : new CallbackSource(callback);
    }

    private TokenSource clientCredentials() {
        URI url = WebClient.parseUrl(text(URL))
                .orElseThrow(() -> new IllegalArgumentException(
                        "option " + URL + " must be an https or http URL without credentials"));
        require(has("oauth.clientId"), "option " + URL + " needs oauth.clientId");
        require(
                has("oauth.clientSecret") != has("oauth.clientSecretFile"),
                "option " + URL + " needs either oauth.clientSecret or oauth.clientSecretFile");
        String method = text("oauth.clientAuth");
        require(method.matches("(basic|post)?"), "option oauth.clientAuth must be basic or post");
        return new ClientCredentials(
                new WebClient(path("oauth.trustedCertificates"), REQUEST_TIMEOUT_MS),
                url,
                text("oauth.clientId"),
                text("oauth.clientSecret"),
                path("oauth.clientSecretFile").map(SecretFile::new),
                method.equals("post"),
                text("oauth.scope"),
                text("oauth.audience"));
    }

    private String text(String name) {
        return options.getOrDefault(name, "").strip();
    }

    private boolean has(String name) {
        return !text(name).isEmpty();
    }

    private Optional<Path> path(String name) {
        return has(name) ? Optional.of(Path.of(text(name))) : Optional.empty();
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}

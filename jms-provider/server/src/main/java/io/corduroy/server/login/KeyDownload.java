package io.corduroy.server.login;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.util.JSONObjectUtils;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.OAuthSettings;
import io.corduroy.server.text.TextLines;
import io.corduroy.transport.web.WebClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Downloads the provider's signing keys, from a configured URL or by OpenID Connect Discovery. Blocks. */
final class KeyDownload implements Callable<JWKSet> {
    private static final Logger LOG = LoggerFactory.getLogger(KeyDownload.class);
    private static final long TIMEOUT_MS = 4_000;

    private final String issuer;
    private final boolean discovers;
    private final URI firstUrl;
    private final WebClient web;
    private final Optional<Path> tokenFile;
    private final KeySetParser parser = new KeySetParser();

    KeyDownload(NodeConfig config) {
        Optional<URI> keys = config.get(OAuthSettings.JWKS_URL);
        issuer = config.get(OAuthSettings.ISSUER).strip();
        discovers = keys.isEmpty();
        String discovery = issuer.replaceFirst("/$", "") + "/.well-known/openid-configuration";
        firstUrl = keys.or(() -> WebClient.parseUrl(discovery))
                .orElseThrow(() -> new ConfigException(
                        "login.oauth.issuer is not an https or http URL; correct it, or set login.oauth.jwks-url"));
        web = new WebClient(config.get(OAuthSettings.TRUSTED), TIMEOUT_MS);
        try {
            web.checkTrusted();
        } catch (IOException e) {
            throw new ConfigException("login.oauth.trusted: " + e.getMessage(), e);
        }
        tokenFile = config.get(OAuthSettings.JWKS_TOKEN_FILE);
        try {
            headers();
        } catch (IOException e) {
            throw new ConfigException(String.valueOf(e.getMessage()), e);
        }
        if (WebClient.isUnprotected(firstUrl)) {
            LOG.warn(
                    "signing keys from {} can be forged on the network{}; use https",
                    firstUrl,
                    tokenFile.isPresent() ? ", and the bearer token can be read there" : "");
        }
    }

    @Override
    public JWKSet call() throws IOException {
        URI url = discovers ? discover() : firstUrl;
        return parser.parse(get(url), url.toString());
    }

    private Map<String, String> headers() throws IOException {
        String accept = "application/json, application/jwk-set+json";
        return tokenFile.isEmpty()
                ? Map.of("Accept", accept)
                : Map.of("Accept", accept, "Authorization", "Bearer " + readToken(tokenFile.get()));
    }

    /** Errors show neither the content nor the path, which may be a token in the wrong place. */
    private static String readToken(Path file) throws IOException {
        String token;
        try {
            token = TextLines.read(file).strip().replaceFirst("^(?i)Bearer +", "");
        } catch (IOException e) {
            throw new IOException(
                    "cannot read login.oauth.jwks-token-file: " + e.getClass().getSimpleName());
        }
        if (!token.matches("\\p{Graph}+")) {
            throw new IOException("login.oauth.jwks-token-file must hold one token, on one line");
        }
        return token;
    }

    private URI discover() throws IOException {
        Map<String, Object> document = get(firstUrl);
        if (!issuer.equals(document.get("issuer"))) {
            throw new IOException(
                    firstUrl + " names the issuer " + document.get("issuer") + ", but login.oauth.issuer is " + issuer);
        }
        return WebClient.parseUrl(String.valueOf(document.get("jwks_uri")))
                .filter(url ->
                        url.getScheme().equals("https") || firstUrl.getScheme().equals("http"))
                .orElseThrow(() -> new IOException(firstUrl + " has no https jwks_uri; set login.oauth.jwks-url"));
    }

    private Map<String, Object> get(URI url) throws IOException {
        WebClient.Response response = web.get(url, headers());
        if (response.status() != 200) {
            boolean denied = response.status() == 401 || response.status() == 403;
            throw new IOException(
                    url + " responded with " + response + (denied ? "; check login.oauth.jwks-token-file" : ""));
        }
        try {
            return JSONObjectUtils.parse(response.body());
        } catch (ParseException e) {
            throw new IOException(url + " did not respond with a JSON object", e);
        }
    }
}

package io.corduroy.server.login;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.util.JSONObjectUtils;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.OAuthSettings;
import io.corduroy.transport.web.WebClient;
import java.io.IOException;
import java.net.URI;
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
        if (WebClient.isUnprotected(firstUrl)) {
            LOG.warn("signing keys from {} can be forged on the network; use https", firstUrl);
        }
    }

    @Override
    public JWKSet call() throws IOException, ParseException {
        URI url = discovers ? discover() : firstUrl;
        JWKSet keys = JWKSet.parse(get(url)).toPublicJWKSet();
        if (keys.isEmpty()) {
            throw new IOException(url + " lists no public key");
        }
        return keys;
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
        WebClient.Response response = web.get(url);
        if (response.status() != 200) {
            throw new IOException(url + " responded with " + response);
        }
        try {
            return JSONObjectUtils.parse(response.body());
        } catch (ParseException e) {
            throw new IOException(url + " did not respond with a JSON object", e);
        }
    }
}

package io.corduroy.oauth;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.JWSSigner;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.RSAKey;
import io.corduroy.transport.LocalPorts;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import no.nav.security.mock.oauth2.MockOAuth2Server;
import no.nav.security.mock.oauth2.OAuth2Config;
import no.nav.security.mock.oauth2.token.DefaultOAuth2TokenCallback;
import no.nav.security.mock.oauth2.token.KeyProvider;
import no.nav.security.mock.oauth2.token.OAuth2TokenProvider;

/** mock-oauth2-server on loopback. It can stop and return on its port, with the same key or a new one. */
final class Provider implements AutoCloseable {
    static final String SECRET = "s3cret-of-the-client";
    private static final String REALM = "realm";

    private final int port = LocalPorts.reserve();
    private KeyProvider keys = new KeyProvider();
    private MockOAuth2Server server;

    /** Of the tokens from the token endpoint. */
    volatile long lifetimeS = 3_600;

    Provider() {
        start();
    }

    void start() {
        DefaultOAuth2TokenCallback tokens = new DefaultOAuth2TokenCallback(REALM) {
            @Override
            public long tokenExpiry() {
                return lifetimeS;
            }
        };
        server = new MockOAuth2Server(
                new OAuth2Config(false, null, null, false, new OAuth2TokenProvider(keys), Set.of(tokens)));
        server.start(InetAddress.getLoopbackAddress(), port);
    }

    void replaceKey() {
        close();
        keys = new KeyProvider(List.of());
        start();
    }

    RSAKey key() {
        return keys.signingKey(REALM).toRSAKey();
    }

    String issuer() {
        return "http://127.0.0.1:" + port + "/" + REALM;
    }

    /** The URL options of the client "shop". The provider makes the scope the audience. */
    String clientOptions() {
        return "?oauth.tokenUrl=" + issuer() + "/token&oauth.clientId=shop&oauth.clientSecret=" + SECRET
                + "&oauth.scope=corduroy";
    }

    static long inSeconds(long seconds) {
        return System.currentTimeMillis() / 1_000 + seconds;
    }

    /** A valid token of "shop", apart from the changed claims. */
    String token(Map<String, ?> changes) throws JOSEException {
        return token(changes, JWSAlgorithm.RS256, new RSASSASigner(key()));
    }

    String token(Map<String, ?> changes, JWSAlgorithm algorithm, JWSSigner signer) throws JOSEException {
        Map<String, Object> claims = new HashMap<>(Map.of(
                "iss",
                issuer(),
                "aud",
                "corduroy",
                "sub",
                "shop",
                "exp",
                inSeconds(3_600),
                "jti",
                UUID.randomUUID().toString()));
        claims.putAll(changes);
        JWSObject token =
                new JWSObject(new JWSHeader.Builder(algorithm).keyID(REALM).build(), new Payload(claims));
        token.sign(signer);
        return token.serialize();
    }

    @Override
    public void close() {
        server.shutdown();
    }
}

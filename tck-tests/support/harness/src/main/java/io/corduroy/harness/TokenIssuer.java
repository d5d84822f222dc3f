package io.corduroy.harness;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.util.Base64;
import java.util.List;

/** Signs access tokens and serves its key on loopback, for tests that need tokens but no complete provider. */
public final class TokenIssuer implements AutoCloseable {
    private final KeyPair keys;
    private final HttpServer server;

    /** Starts serving a new key on a port; 0 picks one. */
    public TokenIssuer(int port) throws IOException, GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2_048);
        keys = generator.generateKeyPair();
        String modulus = base64(((RSAPublicKey) keys.getPublic()).getModulus().toByteArray());
        byte[] jwks = "{\"keys\":[{\"kty\":\"RSA\",\"e\":\"AQAB\",\"n\":\"%s\"}]}"
                .formatted(modulus)
                .getBytes(UTF_8);
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, jwks.length);
                exchange.getResponseBody().write(jwks);
            }
        });
        server.start();
    }

    /** The settings of a node that trusts the issuer on a port. */
    public static List<String> settings(int port) {
        return List.of(
                "login.oauth.issuer=test",
                "login.oauth.audience=corduroy",
                "login.oauth.jwks-min-interval=100ms",
                "login.oauth.jwks-url=http://127.0.0.1:" + port);
    }

    /** The port that it listens on. */
    public int port() {
        return server.getAddress().getPort();
    }

    /** A token for an hour, with roles where Keycloak puts them. */
    public String token(String user, List<String> roles) throws GeneralSecurityException {
        String claims =
                "{\"iss\":\"test\",\"aud\":\"corduroy\",\"sub\":\"%s\",\"exp\":%d,\"realm_access\":{\"roles\":%s}}"
                        .formatted(
                                user,
                                System.currentTimeMillis() / 1_000 + 3_600,
                                roles.stream().map(role -> '"' + role + '"').toList());
        String content = base64("{\"alg\":\"RS256\"}".getBytes(UTF_8)) + "." + base64(claims.getBytes(UTF_8));
        Signature signature = Signature.getInstance("SHA256withRSA");
        signature.initSign(keys.getPrivate());
        signature.update(content.getBytes(UTF_8));
        return content + "." + base64(signature.sign());
    }

    private static String base64(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}

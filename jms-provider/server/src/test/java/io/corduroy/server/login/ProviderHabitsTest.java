package io.corduroy.server.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.sun.net.httpserver.HttpServer;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.NodeConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Key sets and tokens as providers such as Kubernetes and Cognito issue them. */
@Tag("slow")
class ProviderHabitsTest {
    private final ECKey key = new ECKeyGenerator(Curve.P_256).keyID("1").generate();
    private final JWKSet keys = new JWKSet(key.toPublicJWK());
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final String issuer = "http://127.0.0.1:" + server.getAddress().getPort();
    private final List<String> authorizations = new CopyOnWriteArrayList<>();
    private final Set<InetSocketAddress> peers = ConcurrentHashMap.newKeySet();
    private volatile String published = keys.toString();

    @TempDir
    private Path directory;

    ProviderHabitsTest() throws IOException, JOSEException {
        serve("/keys", "application/jwk-set+json", () -> published);
        serve(
                "/.well-known",
                "application/json",
                () -> JSONObjectUtils.toJSONString(Map.of("issuer", issuer, "jwks_uri", issuer + "/keys")));
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void downloadsAcceptTheKeySetTypeAndShareConnections() throws Exception {
        KeyDownload download = new KeyDownload(config());

        for (int i = 0; i < 5; i++) {
            assertThat(download.call()).isEqualTo(keys);
        }

        assertThat(authorizations).hasSize(10).containsOnly("null");
        assertThat(peers).hasSizeLessThan(5);
    }

    @Test
    void everyRequestCarriesTheCurrentBearerToken() throws Exception {
        Path file = Files.writeString(directory.resolve("token"), "\uFEFFfirst\r\n");
        KeyDownload download = new KeyDownload(config("jwks-token-file=" + file));

        download.call();
        Files.writeString(file, "Bearer second");
        download.call();

        assertThat(authorizations).containsExactly("Bearer first", "Bearer first", "Bearer second", "Bearer second");
        Files.writeString(file, "s3cret\nmore");
        assertThatThrownBy(() -> new KeyDownload(config("jwks-token-file=" + file)))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("one line")
                .hasMessageNotContaining("s3cret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "null",
                "7",
                "{}",
                "{'kty':'RSA','e':'AQAB'}",
                "{'kty':'EC','crv':'BP-256','x':'AA','y':'AA'}",
                "{'kty':'RSA','e':'AQAB','n':'AQAB','x5c':['AAAA']}",
                "{'kty':'oct','k':'AAAA'}",
                "{'kty':'AKP'}"
            })
    void anUnusableKeyIsSkipped(String entry) throws Exception {
        KeyDownload download = new KeyDownload(config());
        String start = ("{'keys':[" + entry).replace('\'', '"');

        published = start + "," + key.toPublicJWK() + "]}";
        assertThat(download.call()).isEqualTo(keys);

        published = start + "]}";
        assertThatThrownBy(download::call).hasMessageContaining("lists no public key; key 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void aKeyFileCanBeReplacedAndNeedsNoProvider(String charset) throws Exception {
        JWKSet older = new JWKSet(new ECKeyGenerator(Curve.P_256).generate());
        Path file = Files.writeString(directory.resolve("keys.json"), older.toString());
        TokenLogins logins = TokenLogins.start(config("audience=a", "jwks-min-interval=10ms", "jwks-file=" + file));
        Authenticator.Login login = login(Map.of("aud", "a", "sub", "shop"));
        assertThat(logins.identify(login).toCompletableFuture().get().reason()).contains("verifies its signature");

        Files.write(file, ("\uFEFF" + keys + "\r\n").getBytes(charset));

        assertThat(logins.identify(login).toCompletableFuture().get().isAccepted())
                .isTrue();
        assertThat(peers).isEmpty();
        assertThatThrownBy(() -> new KeyFile(config("jwks-file=" + file, "jwks-url=" + issuer)))
                .hasMessageContaining("exclude each other");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "[]", "{}", "-----BEGIN PUBLIC KEY-----"})
    void anotherKindOfFileStopsTheStart(String content) throws Exception {
        Path file = Files.writeString(directory.resolve("keys.json"), content);

        assertThatThrownBy(() -> new KeyFile(config("jwks-file=" + file)))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("not a JSON Web Key Set");
    }

    @Test
    void theKeySetNeedNotListTheThumbprintOfAToken() throws Exception {
        assertThat(check(config("audience=a"), Map.of("aud", "a", "sub", "shop"))
                        .isAccepted())
                .isTrue();
    }

    @Test
    void theFirstUserClaimThatIsPresentCounts() throws Exception {
        NodeConfig config = config("audience=a", "user-claim=username, client_id");

        assertThat(check(config, Map.of("aud", "a", "username", "ada", "client_id", "web"))
                        .identity()
                        .user())
                .isEqualTo("ada");
        assertThat(check(config, Map.of("aud", "a", "client_id", "web"))
                        .identity()
                        .user())
                .isEqualTo("web");
        assertThat(check(config, Map.of("aud", "a", "username", "", "client_id", "web"))
                        .reason())
                .contains("claim username");
        assertThat(check(config, Map.of("aud", "a", "sub", "x")).reason()).contains("no claim username or client_id");
    }

    @Test
    void requiredClaimsReplaceOrAddToTheAudience() throws Exception {
        String required = "required-claims=token_use=access, scope=mq/use, scope=mq/admin";
        Map<String, ?> valid = Map.of("sub", "shop", "token_use", "access", "scope", "openid mq/admin");

        assertThat(check(config(required), valid).isAccepted()).isTrue();
        assertThat(check(config(required, "audience=a"), valid).reason()).contains("its audience");
        assertThat(check(config(required), Map.of("sub", "shop", "scope", "mq/use"))
                        .reason())
                .contains("claim token_use");
        assertThat(check(config(required), Map.of("sub", "shop", "token_use", "access", "scope", "mq/user"))
                        .reason())
                .contains("claim scope");
    }

    private void serve(String path, String type, Supplier<String> body) {
        server.createContext(path, exchange -> {
            try (exchange) {
                peers.add(exchange.getRemoteAddress());
                authorizations.add(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
                boolean accepted = String.valueOf(exchange.getRequestHeaders().get("Accept"))
                        .contains(type);
                exchange.sendResponseHeaders(accepted ? 200 : 406, 0);
                exchange.getResponseBody().write(body.get().getBytes(UTF_8));
            }
        });
    }

    private NodeConfig config(String... settings) {
        NodeConfig config = NodeConfig.defaults().withAssignment("login.oauth.issuer=" + issuer);
        for (String setting : settings) {
            config = config.withAssignment("login.oauth." + setting);
        }
        return config;
    }

    private Authentication check(NodeConfig config, Map<String, ?> claims) throws JOSEException {
        return new TokenRules(config).check(login(claims), keys, 0).orElseThrow();
    }

    /** Every token names a certificate that the key set does not. */
    private Authenticator.Login login(Map<String, ?> claims) throws JOSEException {
        Map<String, Object> all = new HashMap<>(claims);
        all.putAll(Map.of("iss", issuer, "exp", 9_999_999_999L));
        JWSHeader header = new JWSHeader.Builder(JWSAlgorithm.ES256)
                .keyID(key.getKeyID())
                .x509CertSHA256Thumbprint(Base64URL.encode(new byte[32]))
                .build();
        JWSObject token = new JWSObject(header, new Payload(all));
        token.sign(new ECDSASigner(key));
        return new Authenticator.Login("", token.serialize(), "127.0.0.1:1");
    }
}

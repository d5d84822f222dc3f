package io.corduroy.client.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.ResourceAllocationException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TokenSourcesTest {
    private static final String TOKEN = "eyJhbGciOiJSUzI1NiJ9.e30.AAAA";
    private static final String BROKER = "corduroy://127.0.0.1?";

    private final List<String> requests = new CopyOnWriteArrayList<>();

    @Test
    void theSecretIsEncodedAndOnlyTheTopLevelTokenCounts() throws Exception {
        String body = "\uFEFF{ \"a\": [1, \"}\\\"\"],\r\n \"access\\u005ftoken\" : \"" + TOKEN
                + "\", \"b\": {\"access_token\": \"x\"}, \"expires_in\": 60}";

        assertThat(fetch(200, body)).isEqualTo(TOKEN);
        assertThat(requests)
                .containsExactly(
                        "Basic " + Base64.getEncoder().encodeToString("a%3Ab:s3cret%2B%26".getBytes(UTF_8)),
                        "grant_type=client_credentials&scope=read+write");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    401 | s3cret                                                 | AUTHENTICATION_FAILED
                    400 | {"error":"invalid_scope","error_description":"s3cret"} | AUTHENTICATION_FAILED
                    200 | {"access_token":"opaque-s3cret"}                       | AUTHENTICATION_FAILED
                    400 | {"error":"temporarily_unavailable"}                    | RESOURCE_EXHAUSTED
                    429 | {"error":"s3cret"}                                     | RESOURCE_EXHAUSTED
                    503 | <html>s3cret</html>                                    | RESOURCE_EXHAUSTED
                    200 | {"access_token":"s3cret                                | RESOURCE_EXHAUSTED
                    """)
    void onlyARefusalIsAWrongPassword(int status, String body, String code) {
        assertThatThrownBy(() -> fetch(status, body))
                .hasFieldOrPropertyWithValue("errorCode", code)
                .hasMessageNotContaining("s3cret")
                .hasNoCause();
    }

    @Test
    void anEndlessResponseIsCutOff() {
        assertThatThrownBy(() -> fetch(200, " ".repeat(2 << 20)))
                .isInstanceOf(ResourceAllocationException.class)
                .hasMessageContaining("failed");
    }

    @Test
    void aCallbacksMessageIsNotShown() {
        TokenCache cache = TokenCache.of(new CallbackSource(() -> {
            throw new IOException("s3cret");
        }));

        assertThatThrownBy(() -> cache.await(1))
                .isInstanceOf(ResourceAllocationException.class)
                .hasMessageContaining("IOException")
                .hasMessageNotContaining("s3cret");
    }

    @Test
    void aTokenServesLoginsWhileItsRenewalFails() throws Exception {
        AtomicLong clockMs = new AtomicLong();
        List<Long> fetches = new CopyOnWriteArrayList<>();
        TokenCache cache = new TokenCache(
                nowMs -> {
                    fetches.add(nowMs);
                    if (nowMs == 50_000) {
                        throw TokenException.outage("down");
                    }
                    return AccessToken.of(TOKEN, "100", nowMs);
                },
                clockMs::get);
        cache.await(1);

        for (long nowMs : List.of(50_000L, 50_999L)) {
            clockMs.set(nowMs);
            assertThatThrownBy(cache.forRenewal().toCompletableFuture()::join).hasMessageContaining("down");
            assertThat(cache.await(1)).isEqualTo(TOKEN);
        }
        clockMs.set(90_000);
        cache.await(1);

        assertThat(fetches).containsExactly(0L, 50_000L, 90_000L);
    }

    @Test
    void filesAreReadAsPeopleSaveThem(@TempDir Path directory) throws Exception {
        SecretFile file = new SecretFile(directory.resolve("token"));
        for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE")) {
            Files.write(file.path(), ("\uFEFF Bearer " + TOKEN + " \r\n\r\n").getBytes(charset));
            assertThat(file.fetch(0).text()).isEqualTo(TOKEN);
        }
        for (String content : List.of("", "# title\n" + TOKEN)) {
            Files.writeString(file.path(), content);
            assertThatThrownBy(file::read).hasMessageContaining("one line");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "oauth.clientSecret=s3cret, needs oauth.tokenUrl",
        "oauth.tokenUrl=127.0.0.1/token, https or http URL",
        "oauth.tokenUrl=http://127.0.0.1, needs oauth.clientId",
        "oauth.tokenUrl=http://127.0.0.1&oauth.clientId=a, either oauth.clientSecret",
        "oauth.tokenFile=a&password=s3cret, exclude each other",
        "oauth.tokenProvider=a.B, not on the class path",
        "oauth.tokenProvider=java.lang.Object, must implement"
    })
    void incompleteOptionsAreRejected(String options, String message) {
        assertThatThrownBy(() -> new UrlCredentials(BROKER + options))
                .hasMessageContaining(message)
                .hasMessageNotContaining("s3cret");
    }

    @Test
    void aUrlWithoutOAuthYieldsItsPassword() throws Exception {
        UrlCredentials credentials = new UrlCredentials(BROKER + "user=ada&password=pw");

        assertThat(List.of(credentials.user(), credentials.currentPassword())).containsExactly("ada", "pw");
    }

    private String fetch(int status, String body) throws Exception {
        int port = LocalPorts.reserve(); // never reused, so no earlier result is cached
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                requests.add(exchange.getRequestHeaders().getFirst("Authorization"));
                requests.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody().write(body.getBytes(UTF_8));
            }
        });
        server.start();
        try {
            return new UrlCredentials(BROKER + "oauth.tokenUrl=http://127.0.0.1:" + port
                            + "&oauth.clientId=a:b&oauth.clientSecret=s3cret+%26&oauth.scope=read%20write")
                    .currentPassword();
        } finally {
            server.stop(0);
        }
    }
}

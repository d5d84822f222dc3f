package io.corduroy.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.Program;
import io.corduroy.harness.Tools;
import io.corduroy.server.EmbeddedBroker;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the pages of the WebSocket manual in Chromium, from a listed and a foreign origin. Only the port is changed. */
@Tag("full")
class BrowserExamplesTest {
    private static final String LIBRARIES = """
            {"dependencies": {"@stomp/stompjs": "7.5.0", "rhea": "3.0.5"}, "overrides": {"debug": "4.4.3", "ms": "2.1.3"}}
            """;

    /** Tells the page's server what the page shows. */
    private static final String REPORTER = """
            <script>setInterval(() => fetch(location.pathname, {method: 'POST', body: log.textContent}), 200)</script>
            """;

    private static final class Site implements AutoCloseable {
        final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        final String origin = "http://127.0.0.1:" + server.getAddress().getPort();
        final Map<String, String> shown = new ConcurrentHashMap<>();

        Site(Map<String, String> files) throws IOException {
            server.createContext("/", exchange -> {
                try (exchange) {
                    String path = exchange.getRequestURI().getPath();
                    shown.put(path, new String(exchange.getRequestBody().readAllBytes(), UTF_8));
                    exchange.sendResponseHeaders(200, 0);
                    exchange.getResponseBody()
                            .write(files.getOrDefault(path, "").getBytes(UTF_8));
                }
            });
            server.start();
        }

        String frames() {
            return "<iframe src='%s/stomp'></iframe><iframe src='%s/amqp'></iframe>".formatted(origin, origin);
        }

        void shows(String path, String text) {
            Await.atMost(120_000, () -> shown.getOrDefault(path, "").contains(text));
            assertThat(shown.get(path)).contains(text);
        }

        @Override
        public void close() {
            server.stop(0);
        }
    }

    @Test
    void pagesOfAListedOriginExchangeMessagesWithJmsAndOthersAreRefused(@TempDir Path directory) throws Exception {
        Map<String, String> files = new ConcurrentHashMap<>();
        for (String script :
                List.of("node_modules/@stomp/stompjs/bundles/stomp.umd.min.js", "node_modules/rhea/dist/rhea.js")) {
            files.put("/" + script, Files.readString(Tools.npm(LIBRARIES).resolve(script)));
        }
        try (Site listed = new Site(files);
                Site foreign = new Site(files);
                EmbeddedBroker broker = EmbeddedBroker.inMemory(
                        Map.of("websocket.address", "127.0.0.1:0", "websocket.allowed-origins", listed.origin));
                JMSContext jms = new CorduroyConnectionFactory(broker.url()).createContext()) {
            List<String> pages = Page.named("docs/websocket.md").blocks("html").stream()
                    .map(page -> page.replace(
                                    "127.0.0.1:61614", broker.webSocketAddress().orElseThrow())
                            + REPORTER)
                    .toList();
            files.putAll(Map.of(
                    "/stomp",
                    pages.get(0),
                    "/amqp",
                    pages.get(1),
                    "/",
                    "<!doctype html>" + listed.frames() + foreign.frames()));

            try (Program browser = new Program(directory, "chromium", Tools.chromium(), listed.origin)) {
                listed.shows("/stomp", "2 coffees");
                listed.shows("/amqp", "7 euros");
                foreign.shows("/stomp", "disconnected");
                foreign.shows("/amqp", "disconnected");

                String large = "thé ☕ ".repeat(20_000);
                jms.createProducer().send(jms.createQueue("orders"), large).send(jms.createQueue("invoices"), large);
                listed.shows("/stomp", large);
                listed.shows("/amqp", large);
                assertThat(listed.shown)
                        .containsEntry("/stomp", "2 coffees\n" + large + "\n")
                        .containsEntry("/amqp", "7 euros\n" + large + "\n");
                browser.requireNoFailure();
            }
        }
    }
}

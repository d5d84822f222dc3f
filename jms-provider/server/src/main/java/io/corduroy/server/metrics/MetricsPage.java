package io.corduroy.server.metrics;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the metrics as text. No other class may refer to the JDK's HTTP server: some application
 * servers hide it from deployments, and this class is loaded only if the port is configured.
 */
final class MetricsPage implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MetricsPage.class);

    private final HttpServer server;

    private MetricsPage(HttpServer server) {
        this.server = server;
    }

    /** Binds the port without serving yet. */
    static MetricsPage listen(int port) throws IOException {
        return listen("metrics.http-port", new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    }

    /** @param setting names the address in an error */
    static MetricsPage listen(String setting, InetSocketAddress address) throws IOException {
        try {
            return new MetricsPage(HttpServer.create(address, 0));
        } catch (IOException e) {
            throw new IOException(setting + ": cannot listen on " + address + ": " + e.getMessage(), e);
        }
    }

    void serve(Supplier<String> text, ScrapeCheck check, Executor thread) {
        server.createContext("/metrics", exchange -> {
            String authorization = exchange.getRequestHeaders().getFirst("Authorization");
            InetSocketAddress peer = exchange.getRemoteAddress();
            CompletionStage<?> unused = check.refusal(
                            Objects.requireNonNullElse(authorization, ""), peer.getHostString() + ":" + peer.getPort())
                    .thenAcceptAsync(
                            refusal -> respond(
                                    exchange,
                                    refusal.map(ScrapeCheck.Refusal::status).orElse(200),
                                    refusal.map(ScrapeCheck.Refusal::reason).orElseGet(text)),
                            thread)
                    .whenComplete((done, failure) -> {
                        if (failure != null) {
                            LOG.debug("could not serve the metrics", failure);
                        }
                        exchange.close();
                    });
        });
        server.setExecutor(thread);
        server.start();
        LOG.info("metrics: url=http:/{}/metrics", server.getAddress());
    }

    private static void respond(HttpExchange exchange, int status, String text) {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
        if (status == 401) {
            exchange.getResponseHeaders().add("WWW-Authenticate", "Basic realm=\"Corduroy\"");
        }
        try {
            exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
            exchange.getResponseBody().write(body);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}

package io.corduroy.server.metrics;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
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

    void serve(Supplier<String> text, Executor thread) {
        server.createContext("/metrics", exchange -> response(exchange, text.get()));
        server.setExecutor(thread);
        server.start();
        LOG.info("metrics: url=http:/{}/metrics", server.getAddress());
    }

    private static void response(HttpExchange exchange, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "text/plain; version=0.0.4; charset=utf-8");
        exchange.sendResponseHeaders(200, body.length == 0 ? -1 : body.length);
        try (OutputStream out = exchange.getResponseBody()) {
            out.write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}

package io.corduroy.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.corduroy.transport.web.WebClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

/** On JDK 25 with two cores, one {@code receive()} in {@code runAsync} occupies an application's whole common pool. */
class BusyCommonPoolTest {
    @Test
    void aTokenRequestNeedsNoThreadOfTheCommonPool() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, -1);
            }
        });
        server.start();
        URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        WebClient web = new WebClient(Optional.empty(), 60_000);
        int threads = ForkJoinPool.getCommonPoolParallelism();
        Semaphore released = new Semaphore(0);
        try {
            for (int i = 0; i < threads; i++) {
                ForkJoinPool.commonPool().execute(released::acquireUninterruptibly);
            }

            assertThat(web.post(url, Map.of(), "").status()).isEqualTo(200);
        } finally {
            released.release(threads);
            server.stop(0);
        }
    }
}

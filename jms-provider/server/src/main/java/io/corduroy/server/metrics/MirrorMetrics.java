package io.corduroy.server.metrics;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.function.Supplier;

/** Serves a mirror's metrics in the Prometheus text format. They name nothing, so like health checks they need no login. */
public final class MirrorMetrics implements AutoCloseable {

    private final MetricsPage page;

    /**
     * The values of one scrape.
     *
     * @param cutAgeMs before the first cut, the time since the start
     */
    public record Snapshot(long cutAgeMs, boolean hasCut, boolean connected, long remainingBytes, long copies) {}

    /**
     * Binds the address and starts to serve.
     *
     * @param setting names the address in an error
     */
    public MirrorMetrics(String setting, InetSocketAddress address, Supplier<Snapshot> source) throws IOException {
        page = MetricsPage.listen(setting, address);
        page.serve(() -> PrometheusText.of(source.get()), ScrapeCheck.OPEN, Runnable::run);
    }

    @Override
    public void close() {
        page.close();
    }
}

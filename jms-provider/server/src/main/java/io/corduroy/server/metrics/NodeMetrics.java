package io.corduroy.server.metrics;

import io.corduroy.server.health.Problem;
import io.corduroy.transport.loop.SharedThread;
import io.corduroy.transport.loop.TaskGuard;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Samples a node every few seconds on a dedicated thread, and publishes the snapshot. The partitions collect their
 * values on their loops; readers only see the latest immutable snapshot. Thread-safe.
 */
public final class NodeMetrics implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(NodeMetrics.class);

    private static final long SAMPLE_TIMEOUT_MS = 10_000;

    private final Supplier<CompletableFuture<NodeSnapshot>> source;
    private final Supplier<List<Problem>> problems;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(task -> SharedThread.of(task, "corduroy-metrics"));
    private final NodeMeters meters = new NodeMeters(this::latest);
    private final SamplingInterval interval = new SamplingInterval();
    /** Held while sampling, so that an older snapshot never replaces a newer one. */
    private final Object sampling = new Object();

    private final Optional<JmxPublisher> jmx;
    private final Optional<MetricsPage> page;
    private volatile @Nullable NodeSnapshot latest;
    private volatile boolean periodic = true;
    private boolean closed; // guarded by this

    private NodeMetrics(
            Supplier<CompletableFuture<NodeSnapshot>> source,
            Supplier<List<Problem>> problems,
            Optional<String> jmxPlace,
            Optional<MetricsPage> page) {
        this.source = source;
        this.problems = problems;
        this.jmx = jmxPlace.map(place -> new JmxPublisher(place, this::latest));
        this.page = page;
    }

    /**
     * Starts sampling. The first sample waits for the first request or two seconds, because registering MBeans would be
     * a tenth of the node's startup work.
     *
     * @param source takes a snapshot; called on the metrics thread
     * @param problems must not block, so that they stay current while a stalled event loop holds up the snapshots
     * @param jmxPlace distinguishes the nodes of one process in MBean names; empty disables JMX
     * @param httpPort loopback port for the text format; 0 disables it
     * @param check guards the port
     * @throws IOException if the port cannot be bound, or the Prometheus registry cannot be loaded
     */
    public static NodeMetrics start(
            Supplier<CompletableFuture<NodeSnapshot>> source,
            Supplier<List<Problem>> problems,
            Optional<String> jmxPlace,
            int httpPort,
            ScrapeCheck check)
            throws IOException {
        if (httpPort > 0) {
            requirePrometheusRegistry();
        }
        Optional<MetricsPage> page = httpPort > 0 ? Optional.of(MetricsPage.listen(httpPort)) : Optional.empty();
        NodeMetrics metrics = new NodeMetrics(source, problems, jmxPlace, page);
        page.ifPresent(served -> served.serve(metrics::text, check, metrics.thread));
        metrics.sampleIn(SamplingInterval.MIN_MS);
        return metrics;
    }

    /** Renders an empty snapshot, so that a missing or incompatible library fails the start and not the first scrape. */
    private static void requirePrometheusRegistry() throws IOException {
        try {
            PrometheusText.page(NodeSnapshot.of(List.of(), List.of()), line -> {});
        } catch (LinkageError e) {
            throw new IOException(
                    "metrics.http-port requires io.micrometer:micrometer-registry-prometheus 1.13 or later, which cannot be"
                            + " loaded (" + e
                            + "); add or upgrade it, or set metrics.http-port=off and use JMX or the application's registry",
                    e);
        }
    }

    /** Schedules the next sample. */
    private void sampleIn(long delayMs) {
        try {
            ScheduledFuture<?> unused = thread.schedule(this::sampleAgain, delayMs, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("metrics sampling stopped", e);
        }
    }

    /** Ends the periodic samples, for a caller that must know when each {@link #sample} is taken. */
    public void sampleOnlyOnRequest() {
        periodic = false;
    }

    private void sampleAgain() {
        if (!periodic) {
            return;
        }
        long startNs = System.nanoTime();
        TaskGuard.run(LOG, "metrics sampling", this::sample);
        sampleIn(interval.after(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs)));
    }

    /** The latest snapshot; empty before the first. Any thread. */
    public Optional<NodeSnapshot> latest() {
        return Optional.ofNullable(latest);
    }

    /** Publishes the metrics to a Micrometer registry. Never on a loop. */
    public MeterBinder meters() {
        sampleFirst();
        return meters;
    }

    private void sampleFirst() {
        if (latest == null) {
            sample();
        }
    }

    /** Takes an extra snapshot now, and returns when it is published. Never on a loop. */
    public void sample() {
        try {
            synchronized (sampling) {
                NodeSnapshot snapshot = newestSnapshot().withProblems(problems.get());
                latest = snapshot;
                publish(snapshot);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the node is closing
        } catch (ExecutionException | TimeoutException | RuntimeException e) {
            LOG.warn("metrics sampling failed; retrying at the next interval", e);
        }
    }

    private NodeSnapshot newestSnapshot() throws InterruptedException, ExecutionException, TimeoutException {
        try {
            return source.get().get(SAMPLE_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            NodeSnapshot previous = latest().orElseThrow(() -> e);
            LOG.warn("metrics sampling timed out; all values but the problems are those of the previous sample");
            return previous;
        }
    }

    private synchronized void publish(NodeSnapshot snapshot) {
        if (!closed) {
            jmx.ifPresent(publisher -> publisher.publish(snapshot));
            meters.publish(snapshot);
        }
    }

    /** The latest snapshot in the Prometheus text format. Never on a loop. */
    public String text() {
        StringBuilder text = new StringBuilder();
        forEachLine(line -> text.append(line).append('\n'));
        return text.toString();
    }

    /** The lines of {@link #text}, which with long names has megabytes. Never on a loop. */
    public void forEachLine(Consumer<String> action) {
        sampleFirst();
        latest().ifPresent(snapshot -> PrometheusText.page(snapshot.withProblems(problems.get()), action));
    }

    @Override
    public void close() {
        page.ifPresent(MetricsPage::close);
        thread.shutdownNow();
        synchronized (this) {
            closed = true;
            jmx.ifPresent(JmxPublisher::close);
        }
    }

    /** Registers another MBean of the node with the next snapshot, if JMX is enabled. */
    public synchronized void publishBean(String type, Object bean) {
        jmx.ifPresent(publisher -> publisher.add(type, bean));
    }
}

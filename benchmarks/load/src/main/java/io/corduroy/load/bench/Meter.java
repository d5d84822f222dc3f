package io.corduroy.load.bench;

import io.corduroy.load.report.Metric;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/** Adds up what a contender's processes use between each {@link #begin} and {@link #end} of a turn. */
final class Meter implements AutoCloseable {
    private final Servers servers;
    private final List<Long> drivers;
    private final Optional<Profiler> profiler;
    private final Disk disk;
    private final Optional<FsyncCounter> fsyncs;
    private final Map<Metric, Double> used = new EnumMap<>(Metric.class);

    Meter(Servers servers, List<Long> drivers, Optional<Profiler> profiler) throws IOException, InterruptedException {
        this.servers = servers;
        this.drivers = drivers;
        this.profiler = profiler;
        disk = Disk.of(servers.directory());
        fsyncs = servers.setup().http() || servers.pids().isEmpty()
                ? Optional.empty()
                : FsyncCounter.of(servers.pids(), servers.directory());
    }

    Map<Metric, Double> used() {
        return used;
    }

    void begin() throws IOException {
        if (fsyncs.isPresent()) {
            fsyncs.get().begin();
        }
        totals().forEach((metric, total) -> used.merge(metric, -total, Double::sum));
        if (profiler.isPresent()) {
            for (long pid : profiled().values()) {
                profiler.get().begin(pid);
            }
        }
    }

    void end() throws IOException {
        if (profiler.isPresent()) {
            for (Map.Entry<String, Long> process : profiled().entrySet()) {
                profiler.get().end(process.getValue(), process.getKey());
            }
        }
        // Threads that have ended take their waits with them.
        totals().forEach((metric, total) -> used.merge(metric, total, (before, now) -> Math.max(0, before + now)));
        if (fsyncs.isPresent()) {
            used.put(Metric.FSYNCS, fsyncs.get().end());
        }
        if (!servers.pids().isEmpty()) {
            used.merge(Metric.RESIDENT, sum(servers.pids(), ProcessUsage::peakResidentMib), Math::max);
        }
    }

    private Map<String, Long> profiled() {
        return servers.pids().isEmpty()
                ? Map.of("client", drivers.get(0))
                : Map.of("client", drivers.get(0), "server", servers.pids().get(0));
    }

    /** What the processes have used since they started. */
    private Map<Metric, Double> totals() throws IOException {
        Map<Metric, Double> totals = new EnumMap<>(Metric.class);
        List<Long> pids = servers.pids();
        if (servers.setup().hasHttp()) {
            totals.put(Metric.FSYNCS, servers.fsyncs());
        }
        if (!pids.isEmpty()) {
            totals.put(Metric.SERVER_CPU, sum(pids, ProcessUsage::cpuMicros));
            totals.put(Metric.WAITS, sum(pids, ProcessUsage::waits));
            totals.put(Metric.READ, sum(pids, ProcessUsage::readBytes));
        }
        if (pids.size() > 1) {
            totals.put(Metric.LEADER_CPU, ProcessUsage.cpuMicros(pids.get(0)));
        }
        totals.put(Metric.CLIENT_CPU, sum(drivers, ProcessUsage::cpuMicros));
        disk.writtenBytes().ifPresent(bytes -> totals.put(Metric.WRITTEN, (double) bytes));
        return totals;
    }

    private static double sum(List<Long> pids, ToDoubleFunction<Long> counter) {
        return pids.stream().mapToDouble(counter).sum();
    }

    @Override
    public void close() throws IOException {
        if (fsyncs.isPresent()) {
            fsyncs.get().close();
        }
    }
}

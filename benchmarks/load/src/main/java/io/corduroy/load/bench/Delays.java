package io.corduroy.load.bench;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The disk and network of a cloud, for any provider. A preloaded library delays each fsync, and sends connections to
 * the servers through a {@link DelayedNetwork}, whatever addresses the servers advertise. Needs Linux and {@code gcc}.
 *
 * @param stallMs how long the first server's fsyncs block in each second
 * @param diskBudget whether each server has a {@link DiskBudget}
 */
record Delays(int fsyncMs, int stallMs, int roundTripMs, boolean diskBudget) {
    private static final String LIBRARY = "delays.so";

    Delays {
        if (stallMs > 999) {
            throw new IllegalArgumentException("--stall-ms must be from 0 to 999");
        }
    }

    private boolean isNone() {
        return suffix().isEmpty() && !diskBudget;
    }

    /** Compiles the library into a directory, if it is needed. */
    void compile(Path directory) throws IOException {
        if (!isNone()) {
            Path source = directory.resolve("delays.c");
            try (InputStream in = Objects.requireNonNull(Delays.class.getResourceAsStream("delays.c"))) {
                Files.copy(in, source);
            }
            ChildProcess.output(List.of(
                    "gcc", "-shared", "-fPIC", "-o", directory.resolve(LIBRARY).toString(), source.toString(), "-ldl"));
        }
    }

    /** Starts to relay the ports of a contender, if the network is delayed. */
    DelayedNetwork network(List<Integer> ports) throws IOException {
        return new DelayedNetwork(roundTripMs == 0 ? List.of() : ports, roundTripMs);
    }

    /** The start of a command line that loads the library from that directory. More variables may follow. */
    List<String> environment(Path directory, DelayedNetwork network, boolean stalls) {
        String ports = network.ports().stream().map(String::valueOf).collect(Collectors.joining(",", ",", ","));
        return new ArrayList<>(
                isNone()
                        ? List.of()
                        : List.of(
                                "env",
                                "LD_PRELOAD=" + directory.resolve(LIBRARY),
                                "BENCH_FSYNC_US=" + fsyncMs * 1_000L,
                                "BENCH_STALL_MS=" + (stalls ? stallMs : 0),
                                "BENCH_RELAYED_PORTS=" + ports));
    }

    /** Ends the names of results, so that different delays are not mixed up. */
    String suffix() {
        return (fsyncMs == 0 ? "" : "-fsync-" + fsyncMs + "ms")
                + (stallMs == 0 ? "" : "-stall-" + stallMs + "ms")
                + (roundTripMs == 0 ? "" : "-network-" + roundTripMs + "ms");
    }
}

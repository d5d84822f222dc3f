package io.corduroy.load.bench;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The disk and network of a cloud, for any provider. A preloaded library delays each fsync, and sends connections to
 * the servers through a {@link DelayedNetwork}, whatever addresses the servers advertise. Needs Linux and {@code gcc}.
 */
record Delays(int fsyncMs, int stallMs, int roundTripMs, Path directory) {
    Delays {
        if (fsyncMs < 0 || roundTripMs < 0) {
            throw new IllegalArgumentException("--fsync-ms and --network-ms must not be negative");
        }
        if (stallMs < 0 || stallMs > 999) {
            throw new IllegalArgumentException("--stall-ms must be from 0 to 999");
        }
    }

    private boolean isNone() {
        return fsyncMs == 0 && stallMs == 0 && roundTripMs == 0;
    }

    private Path library() {
        return directory.resolve("delays.so").toAbsolutePath();
    }

    /** Compiles the library, if it is needed. */
    void prepare() throws IOException, InterruptedException {
        if (!isNone()) {
            compile();
        }
    }

    void compile() throws IOException, InterruptedException {
        Path source = Files.createDirectories(directory).resolve("delays.c");
        try (InputStream in = Objects.requireNonNull(Delays.class.getResourceAsStream("delays.c"))) {
            Files.copy(in, source, StandardCopyOption.REPLACE_EXISTING);
        }
        Process gcc = new ProcessBuilder(
                        "gcc", "-shared", "-fPIC", "-o", library().toString(), source.toString(), "-ldl")
                .redirectErrorStream(true)
                .start();
        String output = new String(gcc.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (gcc.waitFor() != 0) {
            throw new IOException("cannot compile " + source + ": " + output);
        }
    }

    /** Starts to relay the ports of a contender, if the network is delayed. */
    DelayedNetwork network(List<Integer> ports) throws IOException {
        return new DelayedNetwork(roundTripMs == 0 ? List.of() : ports, roundTripMs);
    }

    /** The command line that runs a command with the delays. */
    List<String> applyTo(List<String> command, DelayedNetwork network) {
        if (isNone()) {
            return command;
        }
        List<String> line = new ArrayList<>(preloading(network.ports()));
        line.addAll(command);
        return line;
    }

    /** The same for a contender's servers. Only the first one stalls, which is the leader or primary. */
    List<List<String>> applyToServers(List<List<String>> commands, DelayedNetwork network) {
        List<List<String>> lines = new ArrayList<>();
        for (List<String> command : commands) {
            List<String> line = new ArrayList<>(applyTo(command, network));
            if (stallMs > 0 && lines.isEmpty()) {
                line.add(line.size() - command.size(), "BENCH_STALL_MS=" + stallMs);
            }
            lines.add(line);
        }
        return lines;
    }

    /** The start of a command line that loads the library. More variables may follow. */
    List<String> preloading(List<Integer> relayedPorts) {
        String ports = relayedPorts.stream().map(String::valueOf).collect(Collectors.joining(",", ",", ","));
        return List.of(
                "env", "LD_PRELOAD=" + library(), "BENCH_FSYNC_US=" + fsyncMs * 1_000L, "BENCH_RELAYED_PORTS=" + ports);
    }

    /** Ends the names of results, so that a report does not mix different delays. */
    String suffix() {
        return (fsyncMs == 0 ? "" : "-fsync-" + fsyncMs + "ms")
                + (stallMs == 0 ? "" : "-stall-" + stallMs + "ms")
                + (roundTripMs == 0 ? "" : "-network-" + roundTripMs + "ms");
    }
}

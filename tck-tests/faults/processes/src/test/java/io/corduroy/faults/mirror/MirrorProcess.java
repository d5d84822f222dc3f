package io.corduroy.faults.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.CommandProcess;
import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A mirror's directory and process, and the commands that an operator runs beside them. */
final class MirrorProcess implements AutoCloseable {
    static final List<String> SMALL_JVM = List.of("-Xmx256m", "-XX:+UseSerialGC");

    private final Path data;
    private final BrokerProcess process;
    private final String metricsAddress;

    MirrorProcess(Path data, String... settings) throws IOException {
        this(List.of(), SMALL_JVM, LocalPorts.reserve(), data, settings);
    }

    /**
     * Starts nothing yet.
     *
     * @param prefix a command that runs the process; empty for none
     * @param port where it listens once it is a server
     */
    MirrorProcess(List<String> prefix, List<String> jvmOptions, int port, Path data, String... settings)
            throws IOException {
        this.data = data;
        metricsAddress = "127.0.0.1:" + LocalPorts.reserve();
        List<String> options = new ArrayList<>(options(settings));
        options.addAll(options("mirror.metrics-address=" + metricsAddress));
        process = new BrokerProcess(prefix, "127.0.0.1:" + port, data, jvmOptions, options);
    }

    static List<String> options(String... settings) {
        return Stream.of(settings).flatMap(each -> Stream.of("--set", each)).toList();
    }

    Path data() {
        return data;
    }

    BrokerProcess process() {
        return process;
    }

    /** Runs {@code corduroy mirror VERB} on the directory. */
    CommandProcess run(String verb, String... options) throws IOException, InterruptedException {
        return CommandProcess.run(
                Stream.concat(Stream.of("mirror", verb, "--data", data.toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    /** What {@code mirror status} prints. */
    record Status(String json) {
        String state() {
            return find("\"state\": ?\"(\\w+)\"", json);
        }

        long cutMs() {
            return Instant.parse(find("\"cut\": ?\"([^\"]+)\"", json)).toEpochMilli();
        }
    }

    Status status() throws IOException, InterruptedException {
        return new Status(run("status", "--output", "json").succeeded());
    }

    /** Waits for a state, and returns the status that shows it. */
    Status awaitState(String state) throws Exception {
        List<Status> seen = new ArrayList<>();
        Await.<Exception>until("the mirror in " + data + " is " + state, () -> {
            seen.add(0, status());
            return seen.get(0).state().equals(state);
        });
        return seen.get(0);
    }

    /** Waits until the mirror has stored a cut that it asked for after this call. */
    void awaitNewCut() throws IOException {
        long calledMs = System.currentTimeMillis();
        Await.until("the mirror in " + data + " has a new cut", () -> {
            long nowMs = System.currentTimeMillis();
            String page = metrics();
            return metric("promotable", page) == 1 && nowMs - metric("cut_age_ms", page) > calledMs;
        });
    }

    /** The value of {@code corduroy_mirror_NAME}. */
    long metric(String name) throws IOException {
        return metric(name, metrics());
    }

    private static long metric(String name, String page) {
        return (long) Double.parseDouble(find("(?m)^corduroy_mirror_" + name + "(?:\\{.*})? (\\S+)$", page));
    }

    private String metrics() throws IOException {
        try (InputStream page =
                URI.create("http://" + metricsAddress + "/metrics").toURL().openStream()) {
            return new String(page.readAllBytes(), UTF_8);
        }
    }

    /** Runs {@code mirror switch}, and waits until the process serves clients. */
    void takeOver() throws IOException, InterruptedException {
        run("switch", "--timeout", "4m").succeeded();
        awaitServing();
    }

    /** Runs {@code mirror promote}, and returns the time of the cut that it prints. */
    long promote(String... options) throws IOException, InterruptedException {
        return Instant.parse(
                        find("confirmed before (\\S+Z)", run("promote", options).succeeded()))
                .toEpochMilli();
    }

    void awaitServing() {
        Await.until("the mirror in " + data + " is a server", process::isServing);
    }

    private static String find(String pattern, String text) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        if (!matcher.find()) {
            throw new AssertionError("expected " + pattern + " in: " + text);
        }
        return matcher.group(1);
    }

    @Override
    public void close() {
        process.close();
    }
}

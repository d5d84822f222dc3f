package io.corduroy.faults.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.faults.QueuesByPartition;
import io.corduroy.faults.Workers;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.Delay;
import io.corduroy.harness.TcpProxy;
import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Prints what a mirror behind a slow link costs its source, and how old its cuts get. Runs only when named:
 * {@code -Dtest=MirrorBenchmark}.
 *
 * <p>For the measurements without it, the mirror's process is frozen, so that it stays warm. The source then keeps its
 * log for it. The first row, from before the mirror exists, shows whether that matters.
 */
@Timeout(value = 3, unit = TimeUnit.HOURS)
class MirrorBenchmark {
    private static final int ROUNDS = Integer.getInteger("rounds", 5);
    private static final int RATE = Integer.getInteger("mirror.rate", 10_000);
    private static final int DELAY_MS = Integer.getInteger("mirror.delay-ms", 50);

    /** At the fixed rate. The other phases are fractions of it. */
    private static final long PHASE_MS = 1_000L * Integer.getInteger("mirror.seconds", 10);

    private static final long SCRAPE_MS = 50;
    private static final int PARTITIONS = 2;
    private static final List<String> PRIORITY =
            Boolean.getBoolean("mirror.idle") ? List.of("chrt", "--idle", "0") : List.of();

    /** A heap, and the options that the launcher passes. */
    private static final List<String> JVM_OPTIONS = List.of(
            "-Xms512m",
            "-Xmx512m",
            "-XX:+AlwaysPreTouch",
            "-XX:-UseSerialGC",
            "-XX:+UseG1GC",
            "-XX:-ClassUnloadingWithConcurrentMark",
            "-XX:MetaspaceSize=256m",
            "-XX:MaxNewSize=128m",
            "-XX:SurvivorRatio=2",
            "-XX:TargetSurvivorRatio=90",
            "-XX:GCTimeRatio=3",
            "-XX:FreqInlineSize=100",
            "-XX:InlineSmallCode=500",
            "-Dio.netty.leakDetection.level=disabled");

    private final List<Row> with = new ArrayList<>();
    private final List<Row> without = new ArrayList<>();

    /** The highest cut age is 0 without a mirror. */
    private record Phase(MeasuredLoad.Result load, long cutAgeMs) {}

    private record Row(Phase fixed, Phase unthrottled) {}

    private interface Meter {
        Phase measure(int rate, long durationMs);
    }

    @Test
    void printCostAndCutAge() throws Exception {
        Path directory = Site.workDirectory("mirror-benchmark-");
        Path far = Files.createTempDirectory(Path.of(System.getProperty("mirror.dir", "" + directory)), "mirror-");
        try (BrokerProcess source = new BrokerProcess(
                        directory.resolve("source"),
                        JVM_OPTIONS,
                        MirrorProcess.options("node.partitions=" + PARTITIONS));
                MirrorProcess mirror =
                        new MirrorProcess(PRIORITY, JVM_OPTIONS, LocalPorts.reserve(), far.resolve("data"))) {
            source.start();
            Process link = startLink(source);
            try (MeasuredLoad load = new MeasuredLoad(source.url(), new QueuesByPartition(PARTITIONS).onEach("load"))) {
                runRounds(load, mirror, link.inputReader(UTF_8).readLine());
            } finally {
                link.destroyForcibly();
            }
            assertThat(mirror.metric("copies_total"))
                    .as("copies of whole logs, which would distort the rounds")
                    .isEqualTo(1);
        } finally {
            Site.delete(far.resolve("data"));
            Site.delete(directory.resolve("source"));
        }
        Site.delete(far);
        printMedians();
    }

    /** Takes the source's URL and the delay in milliseconds, prints its own URL, and runs until its input ends. */
    static final class DistantLink {
        private DistantLink() {}

        public static void main(String[] arguments) throws IOException {
            try (TcpProxy proxy = new TcpProxy(arguments[0])) {
                long delayNs = TimeUnit.MILLISECONDS.toNanos(Long.parseLong(arguments[1]));
                proxy.toServer().delayNs(delayNs);
                proxy.toClient().delayNs(delayNs);
                System.out.println(proxy.url());
                System.in.transferTo(OutputStream.nullOutputStream());
            }
        }
    }

    private static Process startLink(BrokerProcess source) throws IOException {
        List<String> command = new ArrayList<>(PRIORITY);
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-Xmx128m", "-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path")));
        command.add(DistantLink.class.getName());
        command.addAll(List.of(source.url(), "" + DELAY_MS));
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private void runRounds(MeasuredLoad load, MirrorProcess mirror, String link) throws IOException {
        Meter alone = (rate, durationMs) -> new Phase(load.run(rate, durationMs), 0);
        Meter mirrored = (rate, durationMs) -> measureWith(mirror, load, rate, durationMs);
        System.out.printf(
                "%-16s %12s %8s %11s %14s %11s%n",
                "", "at " + RATE + "/s", "p99 ms", "cut age ms", "unthrottled/s", "cut age ms");
        load.run(MeasuredLoad.UNTHROTTLED, PHASE_MS);
        measureRow("warm-up", alone);
        measureRow("never mirrored", alone);
        mirror.process().startMirror(link);
        mirror.awaitNewCut();
        measureRow("warm-up, mirror", mirrored);
        for (int round = 1; round <= ROUNDS; round++) {
            boolean mirrorFirst = round % 2 == 1; // so that a drift favours neither
            for (boolean isMirrored : List.of(mirrorFirst, !mirrorFirst)) {
                catchUp(mirror);
                if (isMirrored) {
                    with.add(measureRow(round + " with", mirrored));
                } else {
                    mirror.process().signal("STOP");
                    without.add(measureRow(round + " without", alone));
                    mirror.process().signal("CONT");
                }
            }
        }
    }

    /** The first cut may be a long one, and the second then finds the mirror idle. */
    private static void catchUp(MirrorProcess mirror) throws IOException {
        mirror.awaitNewCut();
        mirror.awaitNewCut();
    }

    private static Row measureRow(String name, Meter meter) {
        meter.measure(RATE, PHASE_MS / 5); // lets what came before fade
        Row row = new Row(meter.measure(RATE, PHASE_MS), meter.measure(MeasuredLoad.UNTHROTTLED, PHASE_MS * 2 / 5));
        System.out.printf(
                "%-16s %12.0f %8.2f %11d %14.0f %11d%n",
                name,
                row.fixed.load.messagesPerSecond(),
                row.fixed.load.p99Ms(),
                row.fixed.cutAgeMs,
                row.unthrottled.load.messagesPerSecond(),
                row.unthrottled.cutAgeMs);
        return row;
    }

    private static Phase measureWith(MirrorProcess mirror, MeasuredLoad load, int rate, long durationMs) {
        AtomicLong highestMs = new AtomicLong();
        try (Workers scraper = new Workers()) {
            scraper.start("the scraper", () -> {
                while (scraper.isRunning()) {
                    highestMs.accumulateAndGet(mirror.metric("cut_age_ms"), Math::max);
                    Delay.forMs(SCRAPE_MS);
                }
            });
            MeasuredLoad.Result result = load.run(rate, durationMs);
            scraper.finish();
            return new Phase(result, highestMs.get());
        }
    }

    private void printMedians() {
        System.out.printf(
                "%nmedian of the rounds' ratios, with a mirror to without:%n"
                        + "  throughput at %d/s    %.3f%n  p99 at that rate         %.3f%n"
                        + "  unthrottled throughput   %.3f%n"
                        + "highest cut age: %d ms at the fixed rate, %d ms unthrottled%n",
                RATE,
                medianRatio(row -> row.fixed.load.messagesPerSecond()),
                medianRatio(row -> row.fixed.load.p99Ms()),
                medianRatio(row -> row.unthrottled.load.messagesPerSecond()),
                with.stream().mapToLong(row -> row.fixed.cutAgeMs).max().orElse(0),
                with.stream().mapToLong(row -> row.unthrottled.cutAgeMs).max().orElse(0));
    }

    private double medianRatio(ToDoubleFunction<Row> value) {
        double[] ratios = IntStream.range(0, ROUNDS)
                .mapToDouble(round -> value.applyAsDouble(with.get(round)) / value.applyAsDouble(without.get(round)))
                .sorted()
                .toArray();
        return (ratios[(ROUNDS - 1) / 2] + ratios[ROUNDS / 2]) / 2;
    }
}

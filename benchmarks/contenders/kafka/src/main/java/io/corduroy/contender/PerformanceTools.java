package io.corduroy.contender;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;

import io.corduroy.load.bench.Directories;
import io.corduroy.load.report.Median;
import io.corduroy.transport.LocalPorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.tools.ConsumerPerformance;
import org.apache.kafka.tools.ProducerPerformance;

/**
 * Runs Kafka's producer and consumer performance tools against Kafka without fsync and Corduroy with fsync, in alternating
 * order, and prints medians. The tools run in this JVM, and a first round warms up both them and the servers.
 *
 * <p>With {@code -Dreplay=true}, a {@link BatchReplay} takes the place of the producer tool.
 *
 * <p>Arguments: producer configs as {@code name=value}. System properties: {@code rounds}, {@code sizes}, {@code mib} (per
 * run), {@code partitions} and {@code seconds}, for which a consumer reads the topic again and again. Run it in the project's root.
 */
public final class PerformanceTools {

    private static final int ROUNDS = Integer.getInteger("rounds", 5);
    private static final int PARTITIONS = Integer.getInteger("partitions", 1);
    private static final long RUN_BYTES = Long.getLong("mib", 250) << 20;
    private static final int CONSUME_S = Integer.getInteger("seconds", 0);
    private static final boolean REPLAY = Boolean.getBoolean("replay");
    private static final Pattern PRODUCED = Pattern.compile("(?m)^(\\d+) records sent, ([\\d.]+) records/sec.*99.9th");
    /** The record count and the last column, whose rate excludes joining the group. */
    private static final Pattern CONSUMED = Pattern.compile("(?m)^\\d(?:[^,]+, ){4}(\\d+), .*, ([\\d.]+)$");

    private record Run(double perSecond, double serverNsPerRecord) {}

    private record Server(Process process, int port, Map<String, List<Run>> runs) implements AutoCloseable {
        String address() {
            return "127.0.0.1:" + port;
        }

        long cpuNs() {
            return process.info().totalCpuDuration().orElseThrow().toNanos();
        }

        @Override
        public void close() {
            process.destroyForcibly().onExit().join();
        }
    }

    private interface Tool {
        void run(String[] arguments) throws Exception;
    }

    private PerformanceTools() {}

    /** Fails if a tool does not transfer every record. */
    public static void main(String[] producerConfigs) throws Exception {
        Locale.setDefault(Locale.ROOT);
        Path directory = Files.createTempDirectory(Files.createDirectories(Path.of("target")), "kafka-tools");
        try (Server kafka = start(
                        directory.resolve("kafka.log"),
                        port -> List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                "-XX:+UseG1GC",
                                "-Xms1g",
                                "-Xmx1g",
                                "-cp",
                                System.getProperty("java.class.path"),
                                KafkaServer.class.getName(),
                                directory + "/kafka",
                                String.valueOf(port),
                                "OS"));
                Server corduroy = start(
                        directory.resolve("corduroy.log"),
                        port -> List.of(
                                "jms-provider/cli/target/corduroy",
                                "server",
                                "start",
                                "--data",
                                directory + "/corduroy",
                                "--set",
                                "listen.address=127.0.0.1:0",
                                "--set",
                                "kafka.initial-rebalance-delay=0s",
                                "--set",
                                "kafka.address=127.0.0.1:" + port))) {
            for (int round = 0; round <= ROUNDS; round++) {
                for (String size : System.getProperty("sizes", "100,1024").split(",", -1)) {
                    for (Server server : round % 2 == 0 ? List.of(kafka, corduroy) : List.of(corduroy, kafka)) {
                        produceAndConsume(server, round, Integer.parseInt(size), String.join(" ", producerConfigs));
                        syncDisk(directory);
                    }
                }
            }
            report(kafka, corduroy);
            System.out.printf(
                    "disk, against Kafka: %.2f%n",
                    (double) diskKib(directory.resolve("corduroy")) / (double) diskKib(directory.resolve("kafka")));
        }
        Directories.delete(directory);
    }

    private static Server start(Path log, IntFunction<List<String>> command) throws IOException {
        int port = LocalPorts.reserve(2);
        ProcessBuilder builder = new ProcessBuilder(command.apply(port))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putIfAbsent("JAVA_OPTS", "-Xms1g -Xmx1g");
        Process process = builder.start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        return new Server(process, port, new LinkedHashMap<>());
    }

    /** Otherwise the kernel writes Kafka's dirty pages during the next server's run. */
    private static void syncDisk(Path directory) throws IOException, InterruptedException {
        new ProcessBuilder("sync", "-f", directory.toString())
                .inheritIO()
                .start()
                .waitFor();
    }

    private static void produceAndConsume(Server server, int round, int size, String configs) throws Exception {
        String topic = "load-" + round + "-" + size;
        long count = RUN_BYTES / size / BatchReplay.RECORDS_PER_BATCH * BatchReplay.RECORDS_PER_BATCH;
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", server.address()))) {
            admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, (short) 1)))
                    .all()
                    .get();
            // Kafka's producer can loop on sequence errors if it sends to a partition that has no leader yet.
            admin.listOffsets(IntStream.range(0, PARTITIONS)
                            .boxed()
                            .collect(toMap(each -> new TopicPartition(topic, each), each -> OffsetSpec.latest())))
                    .all()
                    .get();
        }
        String common = "--bootstrap-server " + server.address() + " --topic " + topic + " --num-records " + count;
        Run produced = REPLAY
                ? replay(server, topic, size, count)
                : measure(
                        server,
                        ProducerPerformance::main,
                        common + " --throughput -1 --record-size " + size
                                + (configs.isEmpty() ? "" : " --command-property " + configs),
                        PRODUCED,
                        count);
        Run consumed = consume(server, common + " --group " + topic, count);
        if (round > 0) {
            server.runs()
                    .computeIfAbsent("produce " + size + " B", load -> new ArrayList<>())
                    .add(produced);
            server.runs()
                    .computeIfAbsent("consume " + size + " B", load -> new ArrayList<>())
                    .add(consumed);
        }
    }

    private static Run replay(Server server, String topic, int size, long count) throws IOException {
        BatchReplay replay = new BatchReplay(topic, size);
        long cpuNs = server.cpuNs();
        long startNs = System.nanoTime();
        replay.run(server.port(), count / BatchReplay.RECORDS_PER_BATCH);
        return new Run(
                1e9 * (double) count / (double) (System.nanoTime() - startNs),
                (server.cpuNs() - cpuNs) / (double) count);
    }

    private static Run consume(Server server, String arguments, long count) throws Exception {
        double seconds = 0;
        double serverNs = 0;
        int passes = 0;
        do {
            Run pass = measure(server, ConsumerPerformance::main, arguments + "-" + passes++, CONSUMED, count);
            seconds += (double) count / pass.perSecond();
            serverNs += pass.serverNsPerRecord();
        } while (seconds < CONSUME_S);
        return new Run((double) (passes * count) / seconds, serverNs / passes);
    }

    /** Counts allocated blocks, because Kafka's index files are sparse. */
    private static long diskKib(Path directory) throws IOException {
        Process du = new ProcessBuilder("du", "-sk", directory.toString()).start();
        return Long.parseLong(new String(du.getInputStream().readAllBytes(), UTF_8).split("\\s", -1)[0]);
    }

    private static Run measure(Server server, Tool tool, String arguments, Pattern summary, long count)
            throws Exception {
        PrintStream console = System.out;
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        long cpuNs = server.cpuNs();
        System.setOut(new PrintStream(output, true, UTF_8));
        try {
            tool.run(arguments.split(" ", -1));
        } finally {
            System.setOut(console);
        }
        Matcher result = summary.matcher(output.toString(UTF_8));
        if (!result.find() || Long.parseLong(result.group(1)) != count) {
            throw new IOException("expected " + count + " records with " + arguments + ":\n" + output.toString(UTF_8));
        }
        return new Run(Double.parseDouble(result.group(2)), (server.cpuNs() - cpuNs) / (double) count);
    }

    private static void report(Server kafka, Server corduroy) {
        System.out.println("load                Kafka/s  Corduroy/s  ratio (range)      server CPU ns per record");
        kafka.runs().forEach((load, theirs) -> {
            List<Run> ours = corduroy.runs().getOrDefault(load, List.of());
            List<Double> ratios = IntStream.range(0, ROUNDS)
                    .mapToObj(i -> ours.get(i).perSecond() / theirs.get(i).perSecond())
                    .toList();
            System.out.printf(
                    "%-15s %,11.0f %,11.0f  %.2f (%.2f-%.2f)   Kafka %.0f, Corduroy %.0f%n",
                    load,
                    median(theirs, Run::perSecond),
                    median(ours, Run::perSecond),
                    median(ratios, Double::doubleValue),
                    Collections.min(ratios),
                    Collections.max(ratios),
                    median(theirs, Run::serverNsPerRecord),
                    median(ours, Run::serverNsPerRecord));
        });
    }

    private static <T> double median(List<T> items, ToDoubleFunction<T> value) {
        return Median.of(items.stream().mapToDouble(value).toArray());
    }
}

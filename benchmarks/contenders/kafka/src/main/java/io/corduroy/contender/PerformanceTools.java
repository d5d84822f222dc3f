package io.corduroy.contender;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;

import io.corduroy.load.BenchCallbacks;
import io.corduroy.load.Result;
import io.corduroy.load.Workload;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.tools.ConsumerPerformance;
import org.apache.kafka.tools.ProducerPerformance;

/**
 * A turn of Kafka's performance tools on a new topic. A {@link BatchReplay} can take the place of the producer tool. Records that
 * a tool does not transfer count as lost.
 */
final class PerformanceTools {

    private static final Pattern PRODUCED = Pattern.compile("(?m)^(\\d+) records sent, ([\\d.]+) records/sec.*99.9th");
    /** The record count and the last column, whose rate excludes joining the group. */
    private static final Pattern CONSUMED = Pattern.compile("(?m)^\\d(?:[^,]+, ){4}(\\d+), .*, ([\\d.]+)$");

    private final String server;
    private final Workload workload;
    private final BenchCallbacks bench;
    private final String topic = "load-" + UUID.randomUUID();
    private final long count;
    private long transferred;
    private long lost;
    private long duplicates;
    private double seconds;

    private interface Tool {
        void run(String[] arguments) throws Exception;
    }

    PerformanceTools(String server, Workload workload, BenchCallbacks bench) {
        this.server = server;
        this.workload = workload;
        this.bench = bench;
        count = Math.max(1L, workload.messages() / BatchReplay.RECORDS_PER_BATCH) * BatchReplay.RECORDS_PER_BATCH;
    }

    Result run() throws Exception {
        Locale.setDefault(Locale.ROOT); // for the numbers that the tools print
        createTopic();
        boolean consumes = workload.shape() == Workload.Shape.KAFKA_CONSUME;
        produce(consumes ? BenchCallbacks.NONE : bench);
        if (consumes) {
            transferred = 0;
            seconds = 0;
            bench.ask(BenchCallbacks.Request.BEGIN);
            for (int pass = 0; seconds * 1e3 < workload.measureMs() && lost == 0; pass++) {
                run(ConsumerPerformance::main, "--group " + topic + "-" + pass, CONSUMED);
            }
            bench.ask(BenchCallbacks.Request.END);
        }
        return new Result(transferred, seconds, lost, duplicates, 0, new Histogram(3));
    }

    private void createTopic() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", server))) {
            admin.createTopics(List.of(new NewTopic(topic, workload.partitions(), (short) 1)))
                    .all()
                    .get();
            // Kafka's producer can loop on sequence errors if it sends to a partition that has no leader yet.
            admin.listOffsets(IntStream.range(0, workload.partitions())
                            .boxed()
                            .collect(toMap(each -> new TopicPartition(topic, each), each -> OffsetSpec.latest())))
                    .all()
                    .get();
        }
    }

    private void produce(BenchCallbacks told) throws Exception {
        BatchReplay replay = new BatchReplay(topic, workload.bodyBytes());
        told.ask(BenchCallbacks.Request.BEGIN);
        if (workload.replay()) {
            long startNs = System.nanoTime();
            replay.run(
                    Integer.parseInt(server.substring(server.indexOf(':') + 1)), count / BatchReplay.RECORDS_PER_BATCH);
            seconds = (System.nanoTime() - startNs) / 1e9;
            transferred = count;
        } else {
            String configs =
                    workload.configs().isEmpty() ? "" : " --command-property " + String.join(" ", workload.configs());
            run(ProducerPerformance::main, "--throughput -1 --record-size " + workload.bodyBytes() + configs, PRODUCED);
        }
        told.ask(BenchCallbacks.Request.END);
    }

    /** Runs a tool, and adds the records and the time of its summary. */
    private void run(Tool tool, String arguments, Pattern summary) throws Exception {
        PrintStream console = System.out;
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        System.setOut(new PrintStream(output, true, UTF_8));
        try {
            tool.run(
                    ("--bootstrap-server " + server + " --topic " + topic + " --num-records " + count + " " + arguments)
                            .split(" ", -1));
        } finally {
            System.setOut(console);
        }
        Matcher result = summary.matcher(output.toString(UTF_8));
        if (!result.find()) {
            throw new IOException("no summary with " + arguments + ":\n" + output.toString(UTF_8));
        }
        long records = Long.parseLong(result.group(1));
        transferred += records;
        lost += Math.max(0, count - records);
        duplicates += Math.max(0, records - count);
        seconds += (double) records / Double.parseDouble(result.group(2));
    }
}

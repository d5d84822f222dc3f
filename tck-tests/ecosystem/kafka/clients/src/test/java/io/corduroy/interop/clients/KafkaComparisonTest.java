package io.corduroy.interop.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Program;
import io.corduroy.interop.ApacheKafka;
import io.corduroy.interop.Checkout;
import io.corduroy.interop.Cluster;
import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs one script against Apache Kafka and Corduroy. The calls whose outcomes differ are exactly those in the manual. */
@Tag("full")
@Tag("ci")
class KafkaComparisonTest {
    private static final long SEED = Long.getLong("kafka.seed", 1);
    private static final int STEPS = Integer.getInteger("kafka.steps", 150);

    @Test
    void differsFromKafkaOnlyAsDocumented(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        int port = LocalPorts.reserve(2);
        Map<String, String> ours;
        Map<String, String> theirs;
        try (Program kafka = ApacheKafka.start(
                        directory,
                        port,
                        "group.consumer.heartbeat.interval.ms=200",
                        "group.consumer.min.heartbeat.interval.ms=200",
                        "group.consumer.assignor.offload.enable=false");
                Cluster cluster = new Cluster(directory, 1, "kafka.group-heartbeat-interval=200ms")) {
            var onKafka = new FutureTask<>(() -> runScript("127.0.0.1:" + port, "kafka"));
            new Thread(onKafka, "script-on-kafka").start();
            try {
                ours = runScript(cluster.bootstrap(), "corduroy");
                kafka.requireNoFailure();
                theirs = onKafka.get();
            } finally {
                onKafka.cancel(true);
            }
        }

        List<String> differences = Stream.concat(theirs.keySet().stream(), ours.keySet().stream())
                .distinct()
                .filter(call -> !Objects.equals(theirs.get(call), ours.get(call)))
                .map(call -> "| " + call + " | " + theirs.get(call) + " | " + ours.get(call) + " |")
                .toList();
        assertThat(differences)
                .as(
                        "differences in %d outcomes; replay with -Dkafka.seed=%d -Dkafka.steps=%d",
                        theirs.size(), SEED, STEPS)
                .containsExactlyInAnyOrderElementsOf(documented());
    }

    private static Map<String, String> runScript(String bootstrap, String broker) throws Exception {
        try (Transcript transcript = new Transcript(bootstrap)) {
            try {
                CompactionCalls compaction = new CompactionCalls(transcript, SEED);
                compaction.write(STEPS); // The broker compacts during the other calls.
                new RandomCalls(transcript, SEED).run(STEPS);
                new TransactionCalls(transcript, SEED).run(STEPS / 3);
                new ConfigCalls(transcript, SEED).run(STEPS / 15);
                HeartbeatCalls heartbeats = new HeartbeatCalls(transcript, bootstrap);
                heartbeats.createTopic();
                new EdgeCalls(transcript).run();
                new ConsumerProtocolCalls(transcript).run();
                heartbeats.run();
                compaction.read();
            } finally {
                Files.write(
                        Path.of("target", "transcript-" + broker + ".txt"),
                        transcript.outcomes().entrySet().stream()
                                .map(call -> call.getKey() + " -> " + call.getValue())
                                .toList());
            }
            return transcript.outcomes();
        }
    }

    private static List<String> documented() throws IOException {
        return Files.readAllLines(Checkout.file("docs/kafka.md")).stream()
                .dropWhile(line -> !line.equals("| Call | Kafka | Corduroy |"))
                .skip(2)
                .takeWhile(line -> line.startsWith("|"))
                .map(line -> line.replace("`", ""))
                .toList();
    }
}

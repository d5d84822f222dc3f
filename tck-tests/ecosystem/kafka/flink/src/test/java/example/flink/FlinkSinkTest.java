package example.flink;

import static io.corduroy.interop.KillScenario.MESSAGES;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Program;
import io.corduroy.interop.Cluster;
import io.corduroy.interop.CommittedRecords;
import io.corduroy.interop.KillScenario;
import io.corduroy.interop.Records;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs Flink's exactly-once sink on three nodes, with the rights that the manual names. */
@Tag("full")
class FlinkSinkTest {
    @ParameterizedTest
    @ValueSource(strings = {"INCREMENTING", "POOLING"})
    void writesEveryRecordOnce(String naming, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        try (Cluster cluster = Cluster.withOperator(directory)) {
            cluster.createStream("orders", 4);
            cluster.createStream("order-copies", 4);
            cluster.grantOnly(Map.of("orders", "send,consume", "order-copies", "send,consume"));
            try (CommittedRecords copies = new CommittedRecords(cluster.bootstrap(), "order-copies");
                    KillScenario scenario = new KillScenario(
                            cluster,
                            copies,
                            () -> new Program(
                                    directory,
                                    "job",
                                    Program.javaOfModule(directory),
                                    CopyOrders.class.getName(),
                                    cluster.bootstrap(),
                                    directory.resolve("checkpoints"),
                                    naming))) {
                scenario.run(MESSAGES, (from, to) -> {
                    Records.send(
                            cluster.bootstrap(),
                            IntStream.range(from, to).mapToObj(id -> new ProducerRecord<>("orders", "" + id, "" + id)));
                    return to;
                });

                assertThat(copies.read().stream()
                                .map(ConsumerRecord::value)
                                .map(Integer::valueOf)
                                .sorted()
                                .toList())
                        .isEqualTo(IntStream.range(0, MESSAGES).boxed().toList());
            }
        }
    }
}

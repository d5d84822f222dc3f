package io.corduroy.interop.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.Program;
import io.corduroy.harness.Tools;
import io.corduroy.interop.Cluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A server without the producer's state is what a producer finds after that state has expired. */
@Tag("full")
class ForgottenProducerTest {
    @Test
    void librdkafkaContinuesInOrderAfterARetry(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        List<String> python =
                Tools.python(Path.of("src/test/programs/resume.py").toAbsolutePath(), "confluent_kafka");
        try (Cluster cluster = new Cluster(directory, 1);
                Program producer = new Program(directory, "python", python, cluster.bootstrap(), "events")) {
            Await.until(
                    "the first records are confirmed", () -> producer.output().size() == 30);

            cluster.node(1).kill();
            Files.move(directory.resolve("node-1"), directory.resolve("forgotten"));
            cluster.node(1).start();
            producer.input(List.of());

            assertThat(producer.finish())
                    .isEqualTo(IntStream.range(0, 300)
                            .mapToObj(value -> value + " " + (value < 30 ? value : value - 30))
                            .toList());
        }
    }
}

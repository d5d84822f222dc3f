package io.corduroy.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.ClusterBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class ClusterApiTest {
    @Test
    void anyNodeServesAllPartitionsAndIsReadyOnlyWithAQuorum(@TempDir Path directory) throws IOException {
        ClusterBuilder cluster = new ClusterBuilder(directory, 3);
        try (TestNode first = new TestNode(cluster.settings(1))) {
            assertThat(first.get("/health/live").status()).isEqualTo(200);
            assertThat(first.get("/health/ready").status()).isEqualTo(503);
            try (TestNode second = new TestNode(cluster.settings(2))) {
                try (TestNode third = new TestNode(cluster.settings(3))) {
                    List.of(first, second, third).forEach(each -> each.awaitReadiness(200));
                    first.ok("queue/create", "name", "spread", "partitions", 3);
                    IntStream.range(0, 24).forEach(i -> second.ok("message/send", "name", "spread", "group", i));

                    assertThat(third.ok("message/browse", "name", "spread").column("partition"))
                            .hasSize(24)
                            .contains("1", "2", "3");
                }
                assertThat(first.stat("spread", "messages")).isEqualTo("24");
                assertThat(first.ok("message/browse", "name", "spread").rows()).hasSize(24);
                first.awaitReadiness(200);
            }
            first.awaitReadiness(503);
            assertThat(first.ok("cluster/status").rows()).hasSize(3);
        }
    }
}

package io.corduroy.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.InProcessNodes;
import io.corduroy.server.Node;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka's admin client does not repeat a failed DescribeConfigs, and a Connect worker exits on one. */
@Tag("full")
class HandoverTest {

    private static final List<ConfigResource> TOPICS = IntStream.range(0, 30)
            .mapToObj(index -> new ConfigResource(ConfigResource.Type.TOPIC, "topic-" + index))
            .toList();

    @Test
    void describesConfigsWhileANodeHandsOverAndStops(@TempDir Path directory) throws Exception {
        try (InProcessNodes<Node> nodes = new ClusterBuilder(directory, 3)
                .set("node.partitions=6")
                .inProcess(TestNodes::start)
                .startAll()) {
            try (Admin admin = Admin.create(TestNodes.clientConfig(nodes.node(2)))) {
                admin.createTopics(TOPICS.stream()
                                .map(topic -> new NewTopic(topic.name(), 1, (short) 3))
                                .toList())
                        .all()
                        .get();

                CompletableFuture<Void> stopped = CompletableFuture.runAsync(nodes.node(1)::close);
                do {
                    // Concurrent calls go to different nodes, including the one that stops.
                    for (var call : IntStream.range(0, 6)
                            .mapToObj(any -> admin.describeConfigs(TOPICS).all())
                            .toList()) {
                        assertThat(call.get()).hasSameSizeAs(TOPICS);
                    }
                } while (!stopped.isDone());
            }
        }
    }
}

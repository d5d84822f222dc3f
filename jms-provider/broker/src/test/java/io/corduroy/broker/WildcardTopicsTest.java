package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.destination.SubscriptionCopy;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.routing.TopicPattern;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WildcardTopicsTest {
    private static final DestinationName PATTERN = topic(TopicPattern.PREFIX + "a.>");
    private static final SubscriptionSpec DURABLE =
            new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "s", false);

    private static DestinationName topic(String name) {
        return new DestinationName(DestinationName.Kind.TOPIC, name);
    }

    @Test
    void onlyAnUnusedPatternIsDeleted() {
        TestPartition partition = new TestPartition();
        TestClient client = TestClient.attached(partition);
        int unused = client.open(topic(TopicPattern.PREFIX + "#"));
        int used = client.open(PATTERN);
        client.subscribe(1, used, DURABLE, "");
        client.send(client.producer(1), client.open(topic("a.b")), "kept");

        partition.advance(600_001);
        assertThat(partition.engine.state().destination(unused)).isNotNull();
        partition.advance(660_000);

        assertThat(partition.engine.state().destination(unused)).isNull();
        partition.assertRebuilt();
        partition.crash();
        assertThat(partition.depth(used)).isEqualTo(1);
    }

    @Test
    void replicasOfAddedPartitionsKeepTheirEncoding() throws Exception {
        SubscriptionCopy copy = new SubscriptionCopy(
                PATTERN, DestinationSettings.DEFAULTS.with(Map.of("max-deliveries", "3")), DURABLE, "x", "u", true);

        assertEncoding(Optional.empty(), "");
        assertEncoding(Optional.of(copy), "0503612e3e000173017801750e6d61782d64656c697665726965730133");
    }

    private static void assertEncoding(Optional<SubscriptionCopy> copy, String hex) {
        ByteBuffer golden = ByteBuffer.wrap(HexFormat.of().parseHex("06000000010000000000000007" + hex));
        PartitionMessage message = new PartitionMessage.Wildcard(1, 7, copy);

        assertThat(PartitionMessageCodec.encode(message)).isEqualTo(golden);
        assertThat(PartitionMessageCodec.decode(golden)).isEqualTo(message);
    }
}

package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.LogConfig;
import io.corduroy.protocol.destination.Compaction;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.AppendStatus;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The compaction settings, and everything but compaction that could remove a message from a compacted stream. */
@Tag("slow")
class CompactedRetentionTest {
    private static final long MONTH_MS = 30L * 86_400_000;

    private static void passAMonth(KeyedStream stream) {
        stream.partition.advance(MONTH_MS);
        stream.run(2);
    }

    @Test
    void theRetentionLimitsHaveNoEffectUntilThePolicyIncludesThem() {
        KeyedStream stream = new KeyedStream(new TestPartition(), "compact", "true", "retention-size", "1");
        stream.append("a=1", "b=1");

        passAMonth(stream);
        assertThat(stream.messages()).containsExactly("a=1", "b=1");

        stream.alter("compact", "with-retention");
        stream.run(2);
        assertThat(stream.messages()).isEmpty();
        stream.partition.assertRebuilt();
    }

    @Test
    void retentionEndsWithTheAlterationEvenIfASweepIsDueBeforeItIsApplied() {
        KeyedStream stream = new KeyedStream(new TestPartition());
        stream.append("a=1");

        stream.partition.nowMs += MONTH_MS;
        stream.alter("compact", "true");
        passAMonth(stream);

        assertThat(stream.messages()).containsExactly("a=1");
    }

    @Test
    void aConfiguredPolicyKeepsTheValuesAndAppliesOnlyToStreams() throws InvalidArgumentException {
        DestinationSettings configured =
                DestinationSettings.DEFAULTS.with(Map.of("compact", "true", "retention-size", "1"));
        BrokerConfig config =
                BrokerConfig.builder().newDestinations(name -> configured).build();
        KeyedStream stream = new KeyedStream(new TestPartition(1, config, TestPartition.SMALL, 1));
        int queue = stream.client.open(TestClient.ORDERS);
        stream.append("a=1");

        passAMonth(stream);

        assertThat(stream.messages()).containsExactly("a=1");
        assertThat(stream.destination().settings().compacts()).isTrue();
        assertThat(stream.partition.engine.state().destination(queue))
                .matches(each -> each.settings().compaction().equals(Compaction.DEFAULTS));
    }

    @Test
    void expiryAndDropOldestAffectOnlySubscriptions() {
        KeyedStream stream =
                new KeyedStream(new TestPartition(), "compact", "true", "max-messages", "1", "overflow", "drop-oldest");
        stream.client.done(stream.client.admin("subscription.create", Map.of("topic", "news", "subscription", "slow")));
        stream.append("a=1", "b=1");
        stream.client.tell(stream.draft(stream.client.producer(1), "c=1")
                .timeToLiveMs(1_000)
                .persistent(false)
                .frame());
        stream.partition.settle();

        passAMonth(stream);

        assertThat(stream.partition.depth(stream.id)).isZero();
        assertThat(stream.messages()).containsExactly("a=1", "b=1", "c=1");
    }

    @ParameterizedTest
    @CsvSource({"compact,true", "compact,with-retention", "retention-time,none", "retention-time,7d"})
    void aFullDiskRejectsSendsAndRemovesNothing(String setting, String value) {
        LogConfig tiny = LogConfig.durable()
                .withMaxBatchBytes(2 << 10, 6 << 10)
                .withSegmentBytes(16 << 10, 16 << 10)
                .withSpares(1, 2, 4 << 10);
        TestPartition partition = new TestPartition(
                BrokerConfig.builder().checkpointBytes(8 << 10).build(), tiny, 1);
        KeyedStream stream = new KeyedStream(partition, setting, value);
        TestClient client = stream.client;
        partition.disk.setCapacityBytes(partition.disk.usedBytes() + (64 << 10));
        int stored = -1;
        while (client.all(ServerFrame.Failed.class).isEmpty()) {
            client.tell(stream.batch(++stored + "=" + "x".repeat(500)));
            partition.advance(1_000);
        }
        assertThat(client.take(ServerFrame.Failed.class).code()).isEqualTo(ErrorCode.RESOURCE_EXHAUSTED);

        for (int i = 0; i < 300; i++) {
            stream.alter("max-deliveries", String.valueOf(1 + i)); // goes into the reserve
            stream.run(1);
        }

        assertThat(stream.messages()).hasSize(stored);
    }

    @Test
    void newMessagesNeedAKey() {
        KeyedStream stream = new KeyedStream(new TestPartition());
        stream.append("=old");
        stream.alter("compact", "true");

        assertThat(stream.append("a=1", "=new").status()).isEqualTo(AppendStatus.KEY_MISSING);
        stream.client.send(stream.client.producer(1), stream.id, "new");

        assertThat(stream.client.take(ServerFrame.SendRejected.class).text()).contains("set JMSXGroupID");
        assertThat(stream.messages()).containsExactly("=old");
    }

    @Test
    void compactionNeedsAStream() {
        TestClient client = TestClient.attached(new TestPartition());
        client.open(TestClient.NEWS);
        for (String verb : List.of("queue.create", "topic.alter")) {
            assertThat(client.failed(client.admin(verb, KeyedStream.arguments("compact", "true")))
                            .text())
                    .contains("compact applies to streams");
        }
    }
}

package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.state.StateMismatch;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.storage.CheckpointCheck;
import io.corduroy.protocol.frame.ServerFrame;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A state whose marks, reference counts and pending counts disagree is repaired, so that no message is skipped. */
class StateAuditTest {
    private static final int LANE = 4;

    private TestPartition partition = open(ClusterLevel.NEWEST, 4);
    private int topic;

    private static TestPartition open(int level, int entriesPerChunk) {
        BrokerConfig paging = BrokerConfig.builder()
                .laneMemoryBytes(0)
                .entriesPerChunk(entriesPerChunk)
                .build();
        TestPartition opened = new TestPartition(1, paging, TestPartition.SMALL, 1, level);
        opened.checking = false;
        return opened;
    }

    private TestClient subscribe(String... selectors) {
        TestClient client = TestClient.attached(partition);
        topic = client.open(TestClient.NEWS);
        for (int number = 0; number < selectors.length; number++) {
            client.subscribe(1, topic, OfflineSubscribers.spec(number), selectors[number]);
            client.closeConsumer(1, List.of());
        }
        return client;
    }

    private void publish(TestClient client, int count) {
        long producer = client.producer(1);
        for (int i = 0; i < count; i++) {
            client.send(producer, topic, "m" + i);
        }
    }

    private LaneProgress progress(int number) {
        Subscription subscription = partition.engine.state().subscription(OfflineSubscribers.spec(number));
        return Objects.requireNonNull(Objects.requireNonNull(subscription).lane(LANE));
    }

    /** Marks a message as acknowledged, and leaves the counts as they are. */
    private void hide(int number, long sequence) {
        progress(number).onAppended(sequence, false);
    }

    private void checkpoint() {
        partition.engine.checkpoint();
        partition.settle();
    }

    /** The first checkpoint makes the lane a paged one, whose form keeps marks and counts apart. */
    private void pageLane() {
        checkpoint();
        assertThat(progress(0).lane().isToBePaged()).isTrue();
    }

    private void restart() {
        checkpoint();
        crash();
    }

    private void crash() {
        partition.crash();
        partition.advance(60_000); // the former clients do not return
    }

    private List<StateMismatch> checkOffline() throws IOException {
        List<StateMismatch> found = new ArrayList<>();
        CheckpointCheck.run(1, partition.disk.copy(1).storage().directory("log"), found::add);
        return found;
    }

    private void assertSoundAfterARestart() throws IOException {
        restart();
        assertThat(checkOffline()).isEmpty();
        partition.engine.assertInvariants();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 9})
    void aHiddenMessageIsDeliveredAsRedeliveredFromAPageAndFromTheOpenChunk(int sequence) throws IOException {
        publish(subscribe("", ""), 10);
        pageLane();
        OfflineSubscribers.consume(partition, 0);
        hide(1, sequence);
        restart();

        List<ServerFrame.Deliver> deliveries = OfflineSubscribers.consume(partition, 1);

        assertThat(deliveries)
                .extracting(ServerFrame.Deliver::sequence)
                .hasSize(10)
                .doesNotHaveDuplicates();
        assertThat(deliveries)
                .filteredOn(each -> each.sequence() == sequence)
                .allMatch(each -> each.deliveryCount() > 1);
        assertThat(partition.liveRecords()).isZero();
        assertThatThrownBy(partition.engine::assertInvariants).hasMessageStartingWith("found ");
        assertSoundAfterARestart();
    }

    @Test
    void theOfflineCheckNamesAMismatchOnAPage() throws IOException {
        publish(subscribe("", ""), 10);
        pageLane();
        hide(1, 2);
        checkpoint();

        assertThat(checkOffline())
                .extracting(StateMismatch::found)
                .containsExactly(
                        "1 messages with another reference count, in topic \"news\", lane 4",
                        "9 messages marked as pending, for durable subscription \"shop1\" on topic \"news\", lane 4");
    }

    @Test
    void aMessageThatOnlyADeletedSubscriptionNeededIsReleased() throws IOException {
        TestClient client = subscribe("", "");
        publish(client, 10);
        pageLane();
        hide(1, 2);
        client.done(client.admin(
                "subscription.delete",
                Map.of("topic", "news", "subscription", "shop1", "shared", "true", "force", "true")));
        OfflineSubscribers.consume(partition, 0);
        assertThat(partition.liveRecords()).isOne();

        restart();

        assertThat(partition.liveRecords()).isZero();
        assertSoundAfterARestart();
    }

    @Test
    void aSelectorStillAppliesToAMessageThatARepairAdds() {
        TestClient client = subscribe("", "", "JMSType = 'never'");
        publish(client, 10);
        pageLane();
        hide(1, 9);
        progress(2).restorePendingCount(1);
        restart();

        assertThat(OfflineSubscribers.texts(partition, 1)).hasSize(10);
        TestClient reader = TestClient.attached(partition);
        reader.subscribe(1, topic, OfflineSubscribers.spec(2), "JMSType = 'never'");
        assertThat(reader.deliveries()).isEmpty();
    }

    @Test
    void anyDamageToMarksAndCountsLosesNothing() throws IOException {
        for (int seed = 0; seed < 30; seed++) {
            Random random = new Random(seed);
            partition = open(ClusterLevel.NEWEST, 4);
            TestClient client = subscribe("", "", "", "");
            if (random.nextBoolean()) {
                client.done(client.admin("topic.alter", Map.of("name", "news", "retention-time", "1d")));
            }
            publish(client, 18);
            pageLane();
            List<TreeSet<Long>> owed = new ArrayList<>();
            for (int number = 0; number < 4; number++) {
                owed.add(new TreeSet<>());
                for (long sequence = 0; sequence < 18; sequence++) {
                    if (number > 0 && random.nextBoolean()) {
                        progress(number).acknowledge(sequence);
                    } else {
                        owed.get(number).add(sequence);
                    }
                }
            }
            for (int left = 1 + random.nextInt(6); left > 0; left--) {
                hide(random.nextInt(4), random.nextInt(18));
            }
            restart();

            for (int number = 0; number < 4; number++) {
                assertThat(OfflineSubscribers.consume(partition, number))
                        .as("seed %d, subscription %d", seed, number)
                        .extracting(ServerFrame.Deliver::sequence)
                        .doesNotHaveDuplicates()
                        .containsAll(owed.get(number));
            }
            assertSoundAfterARestart();
        }
    }

    private LargeBody hideLargeMessage() {
        partition = open(ClusterLevel.L7, 4);
        TestClient client = subscribe("");
        publish(client, 5);
        pageLane();
        LargeBody body = new LargeBody(1, 700);
        long producer = client.producer(2);
        for (int chunk = 0; chunk < body.chunks(); chunk++) {
            client.tell(body.chunk(producer, 1, chunk, true));
            partition.settle();
        }
        client.tell(body.send(producer, 1, topic, 0, true));
        partition.settle();
        hide(0, 5);
        checkpoint();
        return body;
    }

    @Test
    void aLargeMessageThatACheckpointOmittedGetsItsBodyBack() throws IOException {
        LargeBody body = hideLargeMessage();

        crash();

        assertSoundAfterARestart();
        TestClient reader = TestClient.attached(partition);
        reader.subscribe(1, topic, OfflineSubscribers.spec(0), "");
        List<ServerFrame.Deliver> deliveries = reader.takeDeliveries();
        assertThat(deliveries).hasSize(6);
        assertThat(LargeBody.fetch(reader, deliveries.get(5))).isEqualTo(body.bytes);
        reader.acknowledge(1, deliveries);
        assertThat(partition.liveRecords()).isZero();
    }

    @Test
    void aLargeMessageWhoseChunksWereDeletedIsReportedAndHoldsUpNoOther() throws IOException {
        hideLargeMessage();
        long segment = partition.log.segments().get(1).basePosition();
        for (long left = partition.log.segments().get(1).liveRecords(); left > 0; left--) {
            partition.log.live().remove(segment); // as a start does that finds no message for them
        }
        checkpoint();
        assertThat(checkOffline()).extracting(StateMismatch::kind).contains(StateMismatch.Kind.LOSS);

        crash();

        assertThat(partition.engine.state().audit().lostMessageCount()).isOne();
        assertThat(OfflineSubscribers.texts(partition, 0)).containsExactly("m0", "m1", "m2", "m3", "m4");
        assertSoundAfterARestart();
    }

    @Test
    void aRepairAndALevelRaisedAfterItAreSavedWithoutWaitingForTheLogToGrow() throws IOException {
        hideLargeMessage();

        crash();

        assertThat(checkOffline()).isEmpty();
        long repairedAt = partition.log.checkpointPosition();
        partition.level = ClusterLevel.NEWEST;
        partition.advance(2_000);
        partition.advance(2_000);
        assertThat(partition.engine.state().level()).isEqualTo(ClusterLevel.NEWEST);
        assertThat(partition.log.checkpointPosition()).isGreaterThan(repairedAt);
    }
}

package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.BranchState;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages that a subscription's selector rejects are not its backlog, whichever way they come and without a consumer. */
class SelectorBacklogTest {
    private static final String EU = "region = 'eu'";

    private final TestPartition partition = new TestPartition();
    private final TestClient client = TestClient.attached(partition);
    private final int topic = client.open(TestClient.NEWS);
    private final long producer = client.producer(1);

    private static SubscriptionSpec durable(String name) {
        return new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", name, false);
    }

    private void subscribeOffline(int consumer, int destination, String selector) {
        client.subscribe(consumer, destination, durable("s" + consumer), selector);
        client.closeConsumer(consumer, List.of());
    }

    private SendDraft draft(long transaction, String region) {
        MessageFields fields = new MessageFields().property("region", region).text(region);
        return SendDraft.like(client.message(
                producer, client.nextSequence(producer), topic, transaction, true, 4, MessageEncoder.encode(fields)));
    }

    private void sendIn(long transaction, boolean persistent, String... regions) {
        for (String region : regions) {
            client.tell(draft(transaction, region).persistent(persistent).frame());
        }
        partition.settle();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCommitLeavesOnlyWhatMatches(boolean persistent) {
        subscribeOffline(1, topic, EU);
        sendIn(1, persistent, "us", "eu", "us", "us", "eu");

        client.done(client.commit(1, 5, 0));

        assertThat(partition.depth(topic)).isEqualTo(2);
        partition.assertRebuilt();
        client.subscribe(2, topic, durable("s1"), EU);
        assertThat(client.takeDeliveries())
                .extracting(ServerFrame.Deliver::deliveryCount)
                .containsExactly(1, 1);
    }

    @Test
    void soDoesAnXaCommitAfterARestart() {
        BranchId branch = new BranchId(7, new byte[] {1}, new byte[] {1});
        subscribeOffline(1, topic, EU);
        sendIn(2, true, "us", "eu", "us");
        client.done(client.prepare(branch, 1, 2, 3, 0, 1));
        partition.crash();

        assertThat(TestClient.attached(partition).decide(branch, true)).isEqualTo(BranchState.COMMITTED);

        assertThat(partition.depth(topic)).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void soDoesTheEndOfADelay(boolean persistent) {
        subscribeOffline(1, topic, EU);
        for (String region : List.of("us", "eu", "us")) {
            client.tell(
                    draft(0, region).persistent(persistent).deliveryDelayMs(500).frame());
        }
        partition.settle();

        partition.advance(500);

        assertThat(partition.depth(topic)).isEqualTo(1);
    }

    @Test
    void dispatchDoesNotExpireWhatIsRejected() {
        partition.checking = false;
        int expired = client.open(TestClient.ORDERS);
        client.done(client.admin("topic.alter", Map.of("name", "news", "expiry-queue", "orders")));
        client.subscribe(1, topic, durable("s1"), EU);
        for (int i = 0; i < 3_000; i++) {
            client.tell(draft(1, i == 0 ? "eu" : "us").timeToLiveMs(600).frame());
            if (i % 500 == 0) {
                partition.settle();
            }
        }
        partition.advance(1_000);

        client.done(client.commit(1, 3_000, 0));
        partition.advance(2_000);

        assertThat(partition.depth(expired)).isEqualTo(1);
    }

    @Test
    void whatIsRejectedDoesNotReachTheExpiryQueueBeforeItIsLookedAt() {
        partition.checking = false;
        int expired = client.open(TestClient.ORDERS);
        client.done(client.admin("topic.alter", Map.of("name", "news", "expiry-queue", "orders")));
        subscribeOffline(1, topic, EU);
        for (int i = 0; i < 2_000; i++) {
            client.tell(draft(1, i == 0 ? "eu" : "us").timeToLiveMs(600).frame());
            if (i % 500 == 0) {
                partition.settle();
            }
        }
        partition.settle();
        client.tell(client.commit(1, 2_000, 0));
        while (partition.depth(topic) == 0) {
            partition.turn();
            partition.runOneTask();
        }

        partition.advance(2_000);
        partition.advance(2_000);

        assertThat(partition.depth(topic)).isZero();
        assertThat(partition.depth(expired)).isEqualTo(1);
    }

    @Test
    void aWildcardSubscriptionAndAConsumerWithoutCreditAreSweptToo() {
        int wildcard = client.open(new DestinationName(DestinationName.Kind.TOPIC, TopicPattern.PREFIX + "#"));
        subscribeOffline(1, wildcard, EU);
        SubscriptionSpec nonDurable = new SubscriptionSpec(SubscriptionSpec.Kind.UNSHARED, "", "", false);
        client.done(client.consumer(2, 1, topic, nonDurable, EU, 0, List.of()));
        sendIn(1, true, "us", "eu", "us");

        client.done(client.commit(1, 3, 0));

        assertThat(partition.depth(wildcard)).isEqualTo(1);
        assertThat(partition.depth(topic)).isEqualTo(1);
    }

    @Test
    void theLimitCountsOnlyWhatSomeSubscriptionWantsFromTheCommitOn() {
        client.tell(client.admin("topic.alter", Map.of("name", "news", "max-messages", "4")));
        subscribeOffline(1, topic, EU);
        subscribeOffline(2, topic, "region = 'uk'");
        sendIn(1, true, "us", "uk", "us", "us");
        client.tell(client.commit(1, 4, 0));
        while (partition.depth(topic) == 0) {
            partition.turn();
            partition.runOneTask();
        }
        partition.turn();

        for (int i = 0; i < 4; i++) {
            client.tell(draft(0, "eu").frame());
        }
        partition.settle();

        assertThat(partition.depth(topic)).isEqualTo(3);
        assertThat(Objects.requireNonNull(partition.engine.state().destination(topic))
                        .waitingCount())
                .isEqualTo(4);
    }

    @Test
    void aTurnDoesABoundedPartAndTheNextLeaderDoesTheRest() {
        int count = 5_000;
        partition.checking = false;
        subscribeOffline(1, topic, EU);
        for (int i = 0; i < count; i++) {
            client.tell(draft(1, i % 100 == 0 ? "eu" : "us").frame());
            if (i % 500 == 0) {
                partition.settle();
            }
        }
        ClientFrame.Commit commit = client.commit(1, count, 0);
        client.tell(commit);
        while (partition.depth(topic) == 0) {
            partition.turn();
            partition.runOneTask();
        }

        partition.engine.onTurnEnd(partition.nowMs);

        assertThat(Objects.requireNonNull(
                                Objects.requireNonNull(partition.engine.state().destination(topic))
                                        .subscriptions()
                                        .get(0)
                                        .lane(4))
                        .takenCount())
                .isBetween(1L, count / 2L);
        assertThat(Failover.from(partition, new Random(1)).depth(topic)).isEqualTo(count / 100);
        partition.crash();
        assertThat(partition.depth(topic)).isEqualTo(count / 100);
        partition.assertRebuilt();
    }
}

package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.admin.ReplayPoint;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ServerFrame.Deliver;
import io.corduroy.protocol.value.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RewindTest extends ReplayFixture {
    private static final SubscriptionSpec AUDIT =
            new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "audit", false);
    private static final String[] HUNDRED =
            IntStream.range(0, 100).mapToObj(Integer::toString).toArray(String[]::new);

    private Map<String, String> rewind(String to) {
        return run("queue.rewind", "name=orders", "to=" + to);
    }

    @Test
    void consumedMessagesComeAgainFlaggedAndBeforeWaitingOnes() {
        client.send(producer, orders, "a", "b");
        client.sendAt(9, true, producer, orders, "urgent");
        drain(orders);
        client.send(producer, orders, "waiting");

        assertThat(run("queue.rewind", "name=orders", "to=earliest", "dry-run=true"))
                .containsEntry("affected", "3");
        assertThat(partition.depth(orders)).isOne();
        assertThat(rewind("earliest")).containsEntry("affected", "3");
        assertThat(rewind("earliest")).containsEntry("affected", "0");

        partition.assertRebuilt();
        assertThat(drain(orders))
                .map(each -> TestClient.textOf(each) + " " + each.deliveryCount())
                .containsExactly("urgent 2", "a 2", "b 2", "waiting 1");
    }

    @Test
    void timesAndIdsAreExactAcrossPriorities() {
        for (int i = 0; i < 12; i++) {
            partition.advance(230);
            client.sendAt(4 + i % 2, true, producer, orders, HUNDRED[i]);
        }
        List<Deliver> all = drain(orders);
        relocate();

        for (Deliver first : all) {
            for (String to : List.of(idOf(first), ReplayPoint.textOf(first.timestampMs()))) {
                rewind(to);
                assertThat(texts(orders))
                        .as(to)
                        .isEqualTo(all.stream()
                                .filter(each -> each.timestampMs() >= first.timestampMs())
                                .map(TestClient::textOf)
                                .toList());
            }
        }
    }

    @Test
    void largeDelayedAndTransactedMessagesComeAgainButNotExpiredOrRolledBackOnes() {
        LargeBody body = new LargeBody(1, 2);
        long sequence = client.nextSequence(producer);
        body.chunks(producer, sequence, true).forEach(client::tell);
        client.tell(body.send(producer, sequence, orders, 0, true));
        client.tell(
                client.draft(producer, orders, "delayed").deliveryDelayMs(500).frame());
        client.tell(
                client.draft(producer, orders, "expiring").timeToLiveMs(2_000).frame());
        client.sendIn(1, producer, orders, "committed");
        client.done(client.commit(1, 1, 0));
        client.sendIn(2, producer, orders, "rolled back");
        client.done(client.rollback(2));
        partition.advance(1_000);
        assertThat(drain(orders)).hasSize(4);
        relocate();
        restart();

        assertThat(rewind("earliest")).containsEntry("affected", "3").containsEntry("skipped", "1");

        client.consume(1, orders, 10);
        List<Deliver> again = client.takeDeliveries();
        assertThat(LargeBody.fetch(client, again.get(0))).isEqualTo(body.bytes);
        assertThat(again.subList(1, 3)).map(TestClient::textOf).containsExactly("committed", "delayed");
    }

    @Test
    void aTargetBeforeTheRetainedRangeNamesTheRange() {
        client.send(producer, orders, "old");
        Deliver old = drain(orders).get(0);
        partition.advance(3_700_000);
        client.done(admin("queue.alter", "name=orders", "retention-time=10h"));
        assertCheckpointMatches();

        assertThat(refusal("queue.rewind", "name=orders", "to=3705s"))
                .containsPattern("retained range of .*orders.*, 1970-01-01T00:16:4.*Z to 1970-01-01T01:18");
        assertThat(refusal("queue.rewind", "name=orders", "to=" + idOf(old)))
                .contains("not found in the retained range");
        assertThat(rewind("30m")).containsEntry("affected", "0");
    }

    @Test
    void unusableRequestsAreRefused() {
        create("plain");

        assertThat(refusal("queue.rewind", "name=plain", "to=earliest")).contains("retention-time");
        assertThat(refusal("queue.rewind", "name=orders")).contains("needs the argument");
        assertThat(refusal("queue.rewind", "name=orders", "to=yesterday")).contains("allowed: earliest");
        assertThat(refusal("queue.rewind", "name=orders", "to=7")).contains("not a stream");
        assertThat(client.failed(admin("queue.rewind", "name=orders", "to=1s", "selector=a ="))
                        .code())
                .isEqualTo(ErrorCode.INVALID_SELECTOR);
    }

    @Test
    void isRefusedWhileAnAcknowledgmentMayStillCome() {
        client.send(producer, orders, "a");
        client.consume(1, orders, 1);
        assertThat(refusal("queue.rewind", "name=orders", "to=earliest")).contains("has consumers");

        client.done(client.acknowledgment(1, 1, client.takeDeliveries()));
        client.closeConsumer(1, List.of());
        assertThat(refusal("queue.rewind", "name=orders", "to=earliest")).contains("undecided transactions");

        partition.crash();
        client = TestClient.attached(partition);
        assertThat(refusal("queue.rewind", "name=orders", "to=earliest")).contains("reconnect");
    }

    @Test
    void anAcknowledgmentRepeatedAfterTheRewindRemovesNothing() {
        client.send(producer, orders, "a");
        List<Deliver> before = drain(orders);
        rewind("earliest");
        assertCheckpointMatches();
        restart();

        client.done(client.consumer(1, 1, orders, SubscriptionSpec.OF_QUEUE, "", 0, TestClient.rangesOf(before)));
        client.failed(client.acknowledgment(1, 0, before));

        assertThat(texts(orders)).containsExactly("a");
    }

    /** The subscription is younger than the messages, and its slot has the bits of a deleted one. */
    @ParameterizedTest
    @ValueSource(ints = {1, 20, 50, 90})
    void aNewLeaderResumesFromACheckpointTakenHalfWay(int visited) {
        client.done(admin("topic.create", "name=news", "retention-time=1h"));
        int news = client.open(TestClient.NEWS);
        drain(news, AUDIT, "");
        client.send(producer, news, HUNDRED);
        assertCheckpointMatches();
        client.done(admin("subscription.delete", "topic=news", "subscription=audit", "shared=true"));
        client.sendAt(9, true, producer, news, "not selected");
        drain(news, AUDIT, "JMSPriority < 9");
        client.send(producer, news, "new");
        Subscription subscription = Objects.requireNonNull(
                        partition.engine.state().destination(news))
                .subscriptions()
                .get(0);
        client.tell(admin("subscription.rewind", "topic=news", "subscription=audit", "shared=true", "to=earliest"));
        while (subscription.depth() <= visited) {
            partition.turn();
            partition.runOneTask();
        }
        partition.engine.checkpoint();
        while (partition.waitingTasks() > 0) {
            partition.runOneTask();
        }
        assertThat(partition.engine.state().replays().running().size()).isOne();
        assertThat(partition.rebuilt(partition.disk.copy(1)).stateHash())
                .isEqualTo(partition.engine.state().stateHash());

        restart();

        assertThat(drain(news, AUDIT, "JMSPriority < 9"))
                .map(TestClient::textOf)
                .startsWith(HUNDRED)
                .endsWith("new")
                .hasSize(101);
    }

    @Test
    void aConsumerThatOpensDuringTheRewindGetsEverythingInOrder() {
        client.send(producer, orders, HUNDRED);
        drain(orders);
        client.send(producer, orders, "new");
        client.tell(admin("queue.rewind", "name=orders", "to=earliest"));
        partition.turn();
        partition.nowMs += 7_200_000; // retention would discard all of them

        assertThat(texts(orders)).startsWith(HUNDRED).endsWith("new").hasSize(101);
    }
}

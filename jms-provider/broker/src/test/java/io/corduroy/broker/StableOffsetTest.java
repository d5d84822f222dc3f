package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.port.Forwarder;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.group.GroupOffset;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.operation.OperationCall;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.stream.Streams;
import io.corduroy.protocol.transaction.TransactionCodec;
import io.corduroy.protocol.transaction.TransactionRequest;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.LaneRange;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What consumers see of a stream with undecided and aborted records of Kafka transactions. */
class StableOffsetTest {
    private static final SubscriptionSpec AUDIT =
            new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "audit", false);

    private final TransactionalClient.Logs logs = new TransactionalClient.Logs();
    private final TestClient client = TestClient.attached(logs.data);
    private final int stream = TransactionalClient.createStream(client, TestClient.NEWS);
    private final TransactionalClient producer = new TransactionalClient(logs, "tx").init();

    private static DestinationName topic(String name) {
        return new DestinationName(DestinationName.Kind.TOPIC, name);
    }

    private Destination news() {
        return Objects.requireNonNull(logs.data.engine.state().destination(stream));
    }

    private void sendPlain(String text) {
        client.send(client.producer(1), stream, text);
    }

    private ClientFrame.Read read(long offset, int waitMs) {
        return new ClientFrame.Read(2, client.nextRequest(), stream, 1, offset, 1_000, waitMs, "");
    }

    private long find(long timestampMs, boolean uncommitted) {
        return client.ask(
                        new ClientFrame.FindOffset(2, client.nextRequest(), stream, timestampMs, uncommitted),
                        ServerFrame.OffsetFound.class)
                .offset();
    }

    @Test
    void theOldestOpenTransactionHoldsBackEverythingAfterIt() {
        client.subscribe(1, stream, AUDIT, "");
        sendPlain("before");
        producer.begin("aborted 1");
        TransactionalClient other =
                new TransactionalClient(logs, "other").init().begin("committed");
        producer.send("aborted 2");
        other.commit();
        sendPlain("after");
        assertThat(client.takeTexts()).containsExactly("before");
        assertThat(TransactionalClient.read(client, stream, false)).containsExactly("before");
        assertThat(TransactionalClient.read(client, stream, true)).hasSize(5);

        producer.abort();

        assertThat(client.takeTexts()).containsExactly("committed", "after");
        assertThat(TransactionalClient.read(client, stream, true)).containsExactly("before", "committed", "after");
    }

    @Test
    void searchesEndAtTheStableOffset() {
        producer.begin("open");

        assertThat(List.of(find(Streams.LATEST, false), find(0, false))).containsExactly(0L, Streams.NOT_FOUND);
        assertThat(List.of(find(Streams.LATEST, true), find(0, true))).containsExactly(1L, 0L);
    }

    @Test
    void aReadBeyondTheStableOffsetIsInRangeAndWaitsForTheCommit() {
        producer.begin("a", "b");
        assertThat(client.ask(read(1, 0), ServerFrame.Fetched.class).isOutOfRange())
                .isFalse();
        assertThat(client.ask(read(3, 0), ServerFrame.Fetched.class).isOutOfRange())
                .isTrue();
        client.tell(read(1, 30_000));
        logs.settle();
        assertThat(client.all(ServerFrame.Fetched.class)).isEmpty();

        producer.commit();

        assertThat(client.take(ServerFrame.Fetched.class).count()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "true"})
    void aBrowserEndsAtTheStableOffset(String newestFirst) {
        sendPlain("a");
        producer.begin("open");

        client.done(new ClientFrame.OpenConsumer(
                2,
                client.nextRequest(),
                1,
                1,
                stream,
                new SubscriptionSpec(SubscriptionSpec.Kind.UNSHARED, "", "", false),
                "",
                10,
                Mode.BROWSE_RETAINED,
                List.of(),
                Map.of("browse.newest-first", newestFirst)));

        assertThat(client.takeTexts()).containsExactly("a");
    }

    @Test
    void aRewindDoesNotRevealUndecidedRecords() {
        sendPlain("a");
        producer.begin("aborted");
        sendPlain("b");
        client.done(client.admin(
                "subscription.create", Map.of("topic", "news", "subscription", "audit", "shared", "true")));
        client.rows(
                "subscription.rewind",
                Map.of("topic", "news", "subscription", "audit", "shared", "true", "to", "earliest"));
        client.subscribe(1, stream, AUDIT, "");
        assertThat(client.takeTexts()).containsExactly("a");

        producer.abort();

        assertThat(client.takeTexts()).containsExactly("b");
    }

    @Test
    void aWildcardSubscriberGetsRecordsWithTheirCommit() {
        client.subscribe(1, client.open(topic(TopicPattern.PREFIX + "#")), AUDIT, "");
        producer.begin("aborted").abort();
        producer.begin("a", "b");
        assertThat(client.takeTexts()).isEmpty();

        producer.commit();

        assertThat(client.takeTexts()).containsExactly("a", "b");
        logs.data.assertRebuilt();
    }

    @Test
    void aStreamIsNotDeletedWhileAWildcardSubscriberMayGetItsRecords() {
        client.subscribe(1, client.open(topic(TopicPattern.PREFIX + "#")), AUDIT, "");
        producer.begin("a");

        assertThat(client.failed(client.admin("topic.delete", Map.of("name", "news")))
                        .text())
                .contains("open transaction");
    }

    @Test
    void undecidedRecordsDoNotDisplaceOthersAtALimit() {
        client.done(
                client.admin("topic.alter", Map.of("name", "news", "max-messages", "2", "overflow", "drop-oldest")));
        client.done(client.admin(
                "subscription.create", Map.of("topic", "news", "subscription", "audit", "shared", "true")));
        sendPlain("a");

        producer.begin("1", "2", "3").abort();

        client.subscribe(1, stream, AUDIT, "");
        assertThat(client.takeTexts()).containsExactly("a");
    }

    @Test
    void retentionStopsAtTheStableOffset() {
        client.done(client.admin("topic.alter", Map.of("name", "news", "retention-time", "1s")));
        sendPlain("old");
        producer.begin("open");

        logs.advance(10_000);
        logs.advance(10_000);

        assertThat(news().startOffset()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLargeTransactionIsSettledInPortionsThatSurviveACrash(boolean commit) {
        logs.data.checking = false;
        int wildcard = client.open(topic(TopicPattern.PREFIX + "#"));
        client.done(client.consumer(1, 1, wildcard, AUDIT, "", 0, List.of()));
        producer.begin();
        for (int i = 0; i < 10; i++) {
            producer.send(Collections.nCopies(2_000, "x").toArray(String[]::new));
        }
        producer.tell(new TransactionRequest.End(producer.caller(), commit));

        logs.data.engine.onPartitionMessage(logs.inTransit.remove(), logs.data.nowMs);
        while (news().stableOffset() == 0) {
            logs.data.turn();
            logs.data.runOneTask();
        }
        assertThat(news().stableOffset()).isBetween(1L, 10_000L);
        logs.data.engine.checkpoint();
        logs.data.settle();
        assertThat(logs.data.rebuilt(logs.data.disk.copy(1)).stateHash())
                .isEqualTo(logs.data.engine.state().stateHash());
        logs.data.crash();

        assertThat(news().stableOffset()).isEqualTo(20_000);
        assertThat(logs.data.depth(wildcard)).isEqualTo(commit ? 20_000 : 0);
        assertThat(news().retainedCount()).isEqualTo(commit ? 20_000 : 0);
        logs.data.engine.assertInvariants();
    }

    @Test
    void anUndecidedRecordCannotBeClaimedAndSoBecomesNoDeadLetter() {
        client.done(client.admin("topic.alter", Map.of("name", "news", "max-deliveries", "1")));
        client.subscribe(1, stream, AUDIT, "");
        producer.begin("aborted");
        List<LaneRange> undecided = List.of(new LaneRange(Streams.LANE, 0, 0));

        client.done(client.consumer(2, 1, stream, AUDIT, "", 0, undecided));
        client.done(new ClientFrame.Release(2, client.nextRequest(), 1, 2, true, undecided));
        producer.abort();

        assertThat(news().traffic().deadLettered()).isZero();
        assertThat(logs.data.liveRecords()).isZero();
    }

    @Test
    void anUndecidedRecordCannotBeAcknowledged() {
        client.subscribe(1, stream, AUDIT, "");
        producer.begin("a");

        client.done(
                TestFrames.acknowledge(2, client.nextRequest(), 1, 1, 0, List.of(new LaneRange(Streams.LANE, 0, 0))));
        producer.commit();

        assertThat(client.takeTexts()).containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theWithheldBacklogOfAnEndedSubscriptionIsReleasedInSlices(boolean durable) {
        logs.data.checking = false;
        client.subscribe(
                1, stream, durable ? AUDIT : new SubscriptionSpec(SubscriptionSpec.Kind.UNSHARED, "", "", false), "");
        producer.begin();
        for (int i = 0; i < 10; i++) {
            producer.send(Collections.nCopies(2_000, "x").toArray(String[]::new));
        }

        client.tell(new ClientFrame.CloseConsumer(2, client.nextRequest(), 1, List.of()));
        if (durable) {
            deleteAuditInAStep();
        }
        while (news().waitingCount() == 20_000) {
            logs.data.engine.onTurnEnd(logs.data.nowMs);
            if (logs.data.waitingTasks() > 0) {
                logs.data.runOneTask();
            }
        }

        assertThat(news().waitingCount()).isPositive();
        producer.commit();
        assertThat(news().subscriptions()).isEmpty();
        assertThat(news().retainedCount()).isEqualTo(20_000);
    }

    private void deleteAuditInAStep() {
        logs.data.forwarder = Optional.of((Forwarder) Proxy.newProxyInstance( // the other partitions never respond
                getClass().getClassLoader(), new Class<?>[] {Forwarder.class}, (proxy, method, arguments) -> null));
        TestClient service = new TestClient(logs.data, ClientInstanceId.internal(1), "", false);
        service.attach();
        Map<String, String> step = Map.of(OperationCall.ID, "op", OperationCall.STEP, "0");
        Map<String, String> deletion = new HashMap<>(step);
        deletion.putAll(Map.of("topic", "news", "subscription", "audit", "shared", "true", OperationCall.HOME, "1"));
        service.ask(service.admin("subscription.delete", deletion), ServerFrame.Rows.class);
        service.tell(service.admin(OperationCall.COMMIT.key(), step));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void offsetsOfATransactionCountTowardTheirGroupBeforeTheyAreApplied(boolean replaceDeletedOnes) {
        GroupClient group = new GroupClient(logs.data, "");
        GroupRequest first = largeCommit(group, 0);
        if (replaceDeletedOnes) {
            group.ask(first);
        }
        producer.begin();

        client.tell(new ClientFrame.TransactionCall(
                2,
                client.nextRequest(),
                TransactionCodec.encode(new TransactionRequest.CommitOffsets(producer.caller(), first))));
        group.tell(group.request(GroupRequest.Operation.DELETE));
        group.tell(largeCommit(group, 1));
        List<GroupError> errors = List.of(group.await().error(), group.await().error());
        producer.sendOffsets(largeCommit(group, 1));
        producer.commit(); // one record must hold all its offsets

        assertThat(errors).contains(GroupError.INVALID_COMMIT_OFFSET_SIZE);
        assertThat(group.committed()).containsExactly(1L);
    }

    private static GroupRequest largeCommit(GroupClient group, int partition) {
        return group.request(GroupRequest.Operation.COMMIT)
                .withOffsets(List.of(new GroupOffset("news", partition, "1", 1, "x".repeat(150_000), 0)));
    }
}

package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.broker.state.destination.Destination;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.frame.ServerFrame.Deliver;
import io.corduroy.protocol.frame.ServerFrame.Fetched;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.stream.StreamCursor;
import io.corduroy.protocol.stream.StreamStart;
import io.corduroy.protocol.stream.Streams;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.MessageIdentity;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stream whose messages are their offsets, and from which DISCARDED records remove some. */
class GapsTest extends ReplayFixture {
    private static final DestinationName EVENTS = new DestinationName(DestinationName.Kind.TOPIC, "events");
    private static final SubscriptionSpec AUDIT =
            new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "audit", false);
    private static final SubscriptionSpec LIVE = new SubscriptionSpec(SubscriptionSpec.Kind.UNSHARED, "", "", false);

    private final int stream;
    private final TreeSet<Long> live = new TreeSet<>();
    private long end;

    GapsTest() {
        client.done(admin("topic.create", "name=events", "stream=true", "retention-time=1h"));
        stream = client.open(EVENTS);
    }

    private Destination events() {
        return Objects.requireNonNull(partition.engine.state().destination(stream));
    }

    private void send(int count) {
        client.send(
                producer,
                stream,
                LongStream.range(end, end + count).mapToObj(Long::toString).toArray(String[]::new));
        LongStream.range(end, end + count).forEach(live::add);
        end += count;
    }

    private void discard(long first, long last) {
        partition.discard(stream, new LaneRange(Streams.LANE, first, last));
        live.subSet(first, true, last, true).clear();
    }

    private Fetched read(long offset, int maxBytes, String selector, boolean inPlace) {
        return client.ask(
                TestFrames.read(1, client.nextRequest(), stream, 0, offset, maxBytes, 0, selector, inPlace, false),
                Fetched.class);
    }

    private List<Long> readFrom(long first, int maxBytes, String selector, boolean inPlace) {
        List<Long> offsets = new ArrayList<>();
        for (long next = first; next < end; ) {
            Fetched fetched = read(next, maxBytes, selector, inPlace);
            fetched.stored()
                    .ifPresent(stored -> stored.forEach((offset, timestampMs, bytes, at, length) ->
                            offsets.add(checked(offset, ByteBuffer.wrap(bytes, at, length)))));
            for (StreamCursor cursor = new StreamCursor(fetched.messages(), next); cursor.next(); ) {
                offsets.add(checked(cursor.offset(), cursor.message()));
            }
            assertThat(fetched.count()).isPositive();
            next += fetched.count();
            assertThat(next).isLessThanOrEqualTo(end);
        }
        return offsets;
    }

    private static long checked(long offset, ByteBuffer message) {
        assertThat(EncodedMessage.of(message).text()).contains(Long.toString(offset));
        return offset;
    }

    private static List<Long> offsetsOf(List<Deliver> deliveries) {
        return deliveries.stream()
                .map(each -> checked(each.sequence(), each.message()))
                .toList();
    }

    private long find(long timestampMs) {
        return client.ask(
                        new ClientFrame.FindOffset(1, client.nextRequest(), stream, timestampMs, false),
                        ServerFrame.OffsetFound.class)
                .offset();
    }

    private void rewind(String to) {
        run("subscription.rewind", "topic=events", "subscription=audit", "shared=true", "to=" + to);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void readsAndRecoveryAgreeWithTheLiveOffsets(int seed) {
        Random random = new Random(seed);
        drain(stream, AUDIT, "");
        for (int round = 0; round < 12; round++) {
            send(1 + random.nextInt(40));
            for (int n = random.nextInt(12); n > 0; n--) {
                long first = random.nextLong(end);
                discard(first, first + random.nextInt(random.nextBoolean() ? 2 : 20));
            }
            assertCheckpointMatches();
            if (random.nextInt(3) == 0) {
                restart();
                client.open(EVENTS);
            }
            long from = random.nextLong(end);
            int maxBytes = 1 + random.nextInt(2_000);
            assertThat(readFrom(from, maxBytes, "", true)).containsExactlyElementsOf(live.tailSet(from));
            assertThat(readFrom(from, maxBytes, "", false)).containsExactlyElementsOf(live.tailSet(from));
            assertThat(readFrom(from, maxBytes, "a IS NULL", false)).containsExactlyElementsOf(live.tailSet(from));
            assertThat(readFrom(from, maxBytes, "a = 1", false)).isEmpty();
            assertThat(partition.liveRecords()).isEqualTo(live.size());
        }
        assertThat(offsetsOf(drain(stream, AUDIT, ""))).containsExactlyElementsOf(live);
        assertThat(events().retainedCount()).isEqualTo(live.size());
    }

    @Test
    void aStreamOfOnlyGapsKeepsItsOffsets() {
        send(10);
        discard(0, Long.MAX_VALUE - 1);
        partition.assertRebuilt();

        Fetched fetched = read(3, 100, "", true);

        assertThat(List.of(fetched.startOffset(), fetched.endOffset(), (long) fetched.count()))
                .containsExactly(0L, 10L, 7L);
        assertThat(events().retainedBytes()).isZero();
        assertThat(find(0)).isEqualTo(Streams.NOT_FOUND);
        send(1);
        assertThat(readFrom(0, 100, "", false)).containsExactly(10L);
    }

    @Test
    void aTransactionThatAcknowledgesADiscardedMessageIsRolledBack() {
        client.subscribe(1, stream, AUDIT, "");
        send(2);
        List<Deliver> held = client.takeDeliveries();
        discard(0, 0);

        client.done(client.acknowledgment(1, 1, held));

        assertThat(client.failed(client.commit(1, 0, 2)).text()).contains("rolled back");
        client.closeSession(1);
        assertThat(offsetsOf(drain(stream, AUDIT, ""))).containsExactly(1L);
    }

    @Test
    void messagesInFlightCountedOrInATransactionLeaveEverySubscription() {
        client.subscribe(1, stream, AUDIT, "");
        send(6);
        List<Deliver> held = client.takeDeliveries();
        client.subscribe(2, stream, LIVE, "");
        client.release(1, true, held.subList(4, 6));
        client.done(client.acknowledgment(1, 1, held.subList(0, 2)));
        send(2);
        client.takeDeliveries();

        discard(1, 2);
        discard(4, 4);
        discard(6, 6);
        partition.assertRebuilt();
        client.acknowledge(1, held.subList(2, 3));
        client.done(client.rollback(1));
        client.closeSession(1);

        assertThat(offsetsOf(drain(stream, AUDIT, ""))).containsExactly(0L, 3L, 5L, 7L);
        assertThat(events().waitingCount()).isZero();
        assertThat(events().retainedCount()).isEqualTo(4);
    }

    @Test
    void aMessageThatAwaitsRedeliveryNeverComesAgain() {
        client.done(admin("topic.alter", "name=events", "redelivery-delay=10s"));
        client.subscribe(1, stream, AUDIT, "");
        send(2);
        client.release(1, true, client.takeDeliveries());

        discard(0, 0);
        partition.assertRebuilt();
        partition.advance(60_000);

        assertThat(offsetsOf(client.takeDeliveries())).containsExactly(1L);
    }

    @Test
    void theChunksOfALargeMessageAreFreed() {
        int queue = create("large", "retention-time=1h");
        LargeBody body = new LargeBody(1, 2);
        long sequence = client.nextSequence(producer);
        body.chunks(producer, sequence, true).forEach(client::tell);
        client.tell(body.send(producer, sequence, queue, 0, true));
        partition.settle();
        assertThat(partition.liveRecords()).isGreaterThan(1);

        partition.discard(queue, new LaneRange(4, 0, 0));

        assertThat(partition.liveRecords()).isZero();
        partition.assertRebuilt();
    }

    @Test
    void searchesAndRewindsStartAtTheNextMessage() {
        drain(stream, AUDIT, "");
        send(20);
        partition.advance(5_000);
        long secondMs = partition.nowMs;
        partition.advance(5_000);
        send(20);
        drain(stream, AUDIT, "");
        discard(0, 4);
        discard(8, 30);
        discard(35, 39);

        assertThat(find(0)).isEqualTo(5);
        assertThat(find(secondMs)).isEqualTo(31);
        assertThat(find(Streams.EARLIEST)).isZero();
        assertThat(find(Streams.HIGHEST_TIMESTAMP)).isEqualTo(31);
        rewind((partition.nowMs - secondMs) + "ms");
        assertThat(offsetsOf(drain(stream, AUDIT, ""))).containsExactly(31L, 32L, 33L, 34L);
        rewind("earliest");
        assertThat(offsetsOf(drain(stream, AUDIT, ""))).containsExactlyElementsOf(live);
    }

    @Test
    void theHighestTimestampIsThatOfARemainingMessage() {
        assertThat(find(Streams.HIGHEST_TIMESTAMP)).isEqualTo(Streams.NOT_FOUND);
        partition.checking = false;
        for (int i = 0; i < 3; i++) { // each fills more than a block of the index
            partition.advance(5_000);
            send(4_200);
        }
        assertThat(find(Streams.HIGHEST_TIMESTAMP)).isEqualTo(8_400);

        discard(8_400, 12_599);
        discard(4_200, 4_204);

        assertThat(find(Streams.HIGHEST_TIMESTAMP)).isEqualTo(4_205);
    }

    @Test
    void aSubscriptionThatStartsInThePastSkipsWhatIsDiscardedMeanwhile() {
        send(100);
        discard(0, 9);
        client.tell(new ClientFrame.OpenConsumer(
                1,
                client.nextRequest(),
                1,
                1,
                stream,
                AUDIT,
                "",
                0,
                ClientFrame.OpenConsumer.Mode.SHARED,
                List.of(),
                Map.of(StreamStart.OPTION, "earliest")));
        while (events().subscriptions().isEmpty() || partition.depth(stream) == 0) {
            partition.turn();
            partition.runOneTask();
        }
        assertThat(partition.depth(stream)).isLessThan(50);

        discard(12, 80);
        partition.assertRebuilt();
        client.credit(1, 1_000);

        assertThat(offsetsOf(client.takeDeliveries())).containsExactlyElementsOf(live);
    }

    @Test
    void aForkSkipsGaps() {
        client.send(producer, orders, "a", "b", "c", "d", "e", "f");
        partition.discard(orders, new LaneRange(4, 0, 0), new LaneRange(4, 2, 4));
        int copy = create("copy");

        run("queue.fork", "name=orders", "new=copy");

        assertThat(texts(copy)).containsExactly("b", "f");
    }

    private List<Long> browse(int consumer, Map<String, String> options) {
        client.done(new ClientFrame.OpenConsumer(
                1,
                client.nextRequest(),
                consumer,
                1,
                stream,
                LIVE,
                "",
                1_000,
                ClientFrame.OpenConsumer.Mode.BROWSE_RETAINED,
                List.of(),
                options));
        return offsetsOf(client.takeDeliveries());
    }

    @Test
    void browsersSkipGapsInBothDirections() {
        send(60);
        for (long first = 0; first < 60; first += 7) {
            discard(first, first + 4);
        }
        assertCheckpointMatches();

        assertThat(browse(1, Map.of())).containsExactlyElementsOf(live);
        assertThat(browse(2, Map.of("browse.newest-first", "true"))).containsExactlyElementsOf(live.descendingSet());
        assertThat(browse(3, Map.of("browse.only", "4:8"))).isEmpty();
    }

    @Test
    void aTraceSaysThatAMessageWasDiscarded() {
        send(2);
        discard(0, 0);

        assertThat(client.rows(
                        "message.trace",
                        Map.of("id", new MessageIdentity(TestPartition.LOG_ID, producer, 1).toString())))
                .map(row -> row.get("event"))
                .containsExactly("sent", "discarded");
    }

    @Test
    void retentionAdvancesAcrossGaps() {
        send(20);
        partition.advance(1_800_000);
        send(5);
        discard(0, 2);
        discard(6, 12);
        discard(18, 21);

        partition.advance(1_900_000);

        assertThat(events().startOffset()).isEqualTo(18);
        assertThat(readFrom(18, 1_000, "", false)).containsExactly(22L, 23L, 24L);
        assertThat(partition.liveRecords()).isEqualTo(3);
        partition.assertRebuilt();
    }

    @Test
    void aFollowerHasTheSameGaps() {
        TestPartition leader = new TestPartition();
        StreamAppender appender = new StreamAppender(leader);
        appender.append(-1, -1, -1, "a", "b", "c");
        leader.discard(appender.stream, new LaneRange(Streams.LANE, 1, 1));
        TestPartition follower = TestPartition.following(2);

        follower.copy(leader);

        assertThat(follower.engine.state().stateHash())
                .isEqualTo(leader.engine.state().stateHash());
        assertThat(follower.liveRecords()).isEqualTo(2);
    }

    @Test
    void theRecordNeedsClusterLevel3() {
        assertThatThrownBy(() -> TestPartition.atLevel(2).discard(1, new LaneRange(4, 0, 0)))
                .hasMessageContaining("requires cluster level 3");
    }
}

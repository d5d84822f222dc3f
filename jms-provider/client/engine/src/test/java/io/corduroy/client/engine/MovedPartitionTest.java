package io.corduroy.client.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** One of two partitions moves or loses its leader: its requests pause, and the other is unaffected. */
class MovedPartitionTest {
    /** On partition 1, which moves. */
    private static final DestinationName MOVING = new DestinationName(DestinationName.Kind.QUEUE, "queue 1");
    /** On partition 2. */
    private static final DestinationName STAYING = new DestinationName(DestinationName.Kind.QUEUE, "queue 3");

    private static final int FRAMES = 60;

    private ClusterTwin cluster = new ClusterTwin(2);
    private long sequence;

    private void connect() {
        cluster.engine.open(cluster.nowMs, Completion.ignored());
        cluster.settle();
        cluster.engine.openSession(1);
        cluster.engine.start();
    }

    private Outcome<Nothing> send(DestinationName queue, String text) {
        return send(queue, text, false);
    }

    private Outcome<Nothing> send(DestinationName queue, String text, boolean transacted) {
        Outcome<Nothing> outcome = new Outcome<>();
        int partition = queue.equals(MOVING) ? 1 : 2;
        cluster.engine.send(
                TestMessages.sendRequest(
                        1, queue, partition, ++sequence, transacted, true, 4, 0, 0, 0, "", 0, Texts.encode(text)),
                outcome);
        return outcome;
    }

    private void openConsumer(int consumerId, DestinationName queue) {
        cluster.engine.openConsumer(
                new ConsumerSpec(consumerId, 1, queue, SubscriptionSpec.OF_QUEUE, "", Mode.SHARED, 10, 1_000_000),
                Completion.ignored());
    }

    @Test
    void anInterruptionLastsUntilTheLastPartitionHasResumed() {
        connect();
        openConsumer(1, MOVING);
        openConsumer(2, STAYING);
        cluster.settle();

        cluster.resign(1);
        cluster.resign(2);
        cluster.pass(300);
        cluster.elect(1, 2);
        cluster.pass(300);
        assertThat(cluster.interruptions).containsExactly("interrupted");

        cluster.elect(2, 2);
        cluster.pass(300);
        assertThat(cluster.interruptions).containsExactly("interrupted", "resumed");
    }

    @Test
    void onlyTheMovedPartitionWaitsForItsLeader() {
        connect();
        send(MOVING, "a");
        send(STAYING, "b");
        cluster.settle();

        cluster.resign(1);
        Outcome<Nothing> waiting = send(MOVING, "c");
        Outcome<Nothing> passing = send(STAYING, "d");
        cluster.pass(300);
        assertThat(passing.isDone()).isTrue();
        assertThat(waiting.isOver()).isFalse();

        cluster.elect(1, 2);
        cluster.settle();
        assertThat(waiting.isDone()).isTrue(); // without any time passing
        assertThat(cluster.partition(1).texts()).containsExactly("a", "c");
        assertThat(cluster.partition(2).texts()).containsExactly("b", "d");
        assertThat(cluster.heard).containsOnlyOnce("1: Attach 2").containsOnlyOnce("2: Attach 1");
        assertThat(cluster.events).isEmpty();
    }

    @Test
    void aKilledNodeTakesOnlyWhatItLed() {
        connect();
        cluster.elect(1, 3);
        send(MOVING, "a");
        send(STAYING, "b");
        openConsumer(1, MOVING);
        cluster.settle();

        cluster.kill(3);
        Outcome<Nothing> waiting = send(MOVING, "c");
        Outcome<Nothing> passing = send(STAYING, "d");
        cluster.pass(1_000);
        assertThat(passing.isDone()).isTrue();
        assertThat(waiting.isOver()).isFalse();
        cluster.elect(1, 1);
        cluster.settle();

        assertThat(waiting.isDone()).isTrue();
        assertThat(cluster.unseen)
                .extracting(delivery -> Texts.decode(delivery.message()))
                .containsExactly("a", "c");
        assertThat(cluster.heard).containsOnlyOnce("1: Attach 2");
        assertThat(cluster.events).isEmpty();
    }

    @Test
    void theNodeThatWasAskedFirstMayGoToo() {
        connect();
        cluster.elect(2, 2);
        send(MOVING, "a");
        send(STAYING, "b");
        cluster.settle();

        cluster.kill(1);
        Outcome<Nothing> passing = send(STAYING, "c");
        Outcome<Nothing> waiting = send(MOVING, "d");
        cluster.elect(1, 2);
        cluster.settle();

        assertThat(passing.isDone()).isTrue();
        assertThat(waiting.isDone()).isTrue();
        assertThat(cluster.heard).containsOnlyOnce("2: Attach 2");
        assertThat(cluster.events).isEmpty();
    }

    @Test
    void anAdministrativeRequestToALostPartitionFailsAndOthersDoNot() {
        connect();
        send(MOVING, "a");
        send(STAYING, "b");
        cluster.settle();
        Outcome<List<Map<String, String>>> lost = new Outcome<>();
        Outcome<List<Map<String, String>>> responded = new Outcome<>();

        cluster.engine.admin(1, "queue.purge", Map.of(), lost);
        cluster.engine.admin(2, "queue.purge", Map.of(), responded);
        cluster.resign(1);
        cluster.elect(1, 2);
        cluster.settle();

        assertThat(lost.failure().kind()).isEqualTo(Failure.Kind.OUTCOME_UNKNOWN);
        assertThat(responded.isDone()).isTrue();
    }

    @Test
    void failsWhenAPartitionStaysWithoutALeaderForTooLong() {
        connect();
        send(MOVING, "a");
        send(STAYING, "b");
        cluster.settle();

        cluster.resign(1);
        Outcome<Nothing> waiting = send(MOVING, "c");
        cluster.pass(59_000);
        assertThat(waiting.isOver()).isFalse();
        cluster.pass(2_000);

        assertThat(waiting.failure().kind()).isEqualTo(Failure.Kind.CONNECTION_LOST);
        assertThat(cluster.events).hasSize(1).allMatch(event -> event.contains("partition 1"));
    }

    @Test
    void clientsNeverNoticeAMove() {
        for (int frame = 3; frame < FRAMES; frame++) {
            for (int pauseMs : new int[] {0, 200}) {
                cluster = new ClusterTwin(2);
                sequence = 0;
                moveAt(frame, pauseMs);

                sendAndConsume();
                forwardInTransactions();

                assertThat(cluster.events).isEmpty();
            }
        }
    }

    /** Before some frame is heard partition 1 loses its leader, and gets another one at once or while the engine waits. */
    private void moveAt(int frame, int pauseMs) {
        int[] count = {0};
        cluster.beforeFrame = () -> {
            count[0]++;
            if (count[0] == frame) {
                cluster.resign(1);
                if (pauseMs == 0) {
                    cluster.elect(1, 2);
                }
            }
        };
        whenStuck = () -> {
            if (pauseMs > 0 && count[0] >= frame && !elected) {
                elected = true;
                cluster.pass(pauseMs);
                cluster.elect(1, 2);
            }
        };
        elected = false;
    }

    private Runnable whenStuck = () -> {};
    private boolean elected;

    private void run() {
        cluster.settle();
        whenStuck.run();
        cluster.pass(100);
    }

    private void sendAndConsume() {
        connect();
        List<Outcome<Nothing>> sent = new ArrayList<>();
        for (int i = 1; i <= 4; i++) {
            sent.add(send(MOVING, "m" + i));
            sent.add(send(STAYING, "s" + i));
            if (i % 2 == 0) {
                run();
            }
        }
        openConsumer(1, MOVING);
        openConsumer(2, STAYING);
        run();

        assertThat(sent).allMatch(Outcome::isDone);
        assertThat(consume(1)).containsExactly("m1", "m2", "m3", "m4");
        assertThat(consume(2)).containsExactly("s1", "s2", "s3", "s4");
        assertThat(cluster.partition(1).unacknowledged()).isEmpty();
        assertThat(cluster.partition(2).unacknowledged()).isEmpty();
    }

    private List<String> consume(int consumerId) {
        List<String> consumed = new ArrayList<>();
        for (Delivery delivery = next(consumerId); delivery != null; delivery = next(consumerId)) {
            consumed.add(Texts.decode(delivery.message()));
            cluster.engine.taken(consumerId, 1);
            cluster.engine.acknowledge(consumerId, false, List.of(delivery.range()), Completion.ignored());
            run();
        }
        return consumed;
    }

    private @Nullable Delivery next(int consumerId) {
        int first = IntStream.range(0, cluster.unseen.size())
                .filter(i -> cluster.unseen.get(i).consumerId() == consumerId)
                .findFirst()
                .orElse(-1);
        return first < 0 ? null : cluster.unseen.remove(first);
    }

    /** Each transaction takes from one partition and sends to both. */
    private void forwardInTransactions() {
        for (int i = 1; i <= 2; i++) {
            send(MOVING, "work " + i);
            run();
            Delivery work = Objects.requireNonNull(next(1));
            cluster.engine.taken(1, 1);
            cluster.engine.acknowledge(1, true, List.of(work.range()), Completion.ignored());
            send(STAYING, "done " + i, true);
            send(MOVING, "log " + i, true);
            Outcome<Nothing> committed = new Outcome<>();
            cluster.engine.commit(1, committed);
            run();
            assertThat(committed.isDone()).isTrue();
            assertThat(consume(1)).containsExactly("log " + i);
            assertThat(consume(2)).containsExactly("done " + i);
        }
        assertThat(cluster.partition(1).unacknowledged()).isEmpty();
    }
}

package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.MessageFields;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A commit that waits for its sends to a topic with many selectors holds back only its own session. */
class ConcurrentCommitsTest {
    private static final int SHOPS = 40;
    private static final int SESSIONS = 16;

    private final TestPartition partition = new TestPartition();
    private final TestClient client = TestClient.attached(partition);
    private final int topic = client.open(TestClient.NEWS);
    private final long[] producers = new long[SESSIONS + 1];

    @BeforeEach
    void subscribe() {
        partition.checking = false;
        for (int i = 0; i < SHOPS; i++) {
            client.done(client.consumer(i, 1, topic, OfflineSubscribers.spec(i), "shop = " + i, 0, List.of()));
            client.closeConsumer(i, List.of());
        }
        for (int session = 1; session <= SESSIONS; session++) {
            producers[session] = client.producer(session);
        }
    }

    private void send(int session, long transaction, int bytes) {
        client.tell(client.draft(producers[session], topic, "")
                .message(new MessageFields().property("shop", session).text("x".repeat(bytes)))
                .transaction(transaction)
                .frame());
    }

    private void commit(int session, long transaction, int sends) {
        client.tell(new ClientFrame.Commit(1, client.nextRequest(), session, transaction, sends, 0));
    }

    private List<Subscription> subscriptions() {
        return Objects.requireNonNull(partition.engine.state().destination(topic))
                .subscriptions();
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 4_000, 20_000})
    void theCommitsOfOneConnectionShareFsyncs(int bytes) {
        int sends = bytes == 4_000 ? 20 : 1; // those fill a log batch
        long before = partition.disk.fsyncCount();

        for (int session = 1; session <= SESSIONS; session++) {
            for (int i = 0; i < sends; i++) {
                send(session, 1, bytes);
            }
            partition.engine.journal.sealForFollowers();
            commit(session, 1, sends);
        }
        partition.settle();

        assertThat(client.all(ServerFrame.Done.class)).hasSize(SESSIONS);
        assertThat(subscriptions().stream().mapToLong(Subscription::depth).sum())
                .isEqualTo((long) SESSIONS * sends);
        assertThat(partition.disk.fsyncCount() - before).isLessThanOrEqualTo(bytes == 4_000 ? 12 : 2);
    }

    @Test
    void aCommitDoesNotWaitForMessagesThatAreTooLongToCopy() {
        send(1, 1, 20_000);
        partition.engine.journal.sealForFollowers();
        long before = partition.engine.journal.appendedRecords();

        commit(1, 1, 1);

        assertThat(partition.engine.journal.appendedRecords()).isEqualTo(before + 1);
    }

    @Test
    void theNextCommandsOfItsOwnSessionStayBehindIt() {
        send(1, 1, 1);
        partition.engine.journal.sealForFollowers();
        commit(1, 1, 1);

        send(1, 3, 2);
        partition.engine.journal.sealForFollowers();
        commit(1, 3, 1);
        client.tell(new ClientFrame.CloseSession(1, client.nextRequest(), 1));
        partition.settle();

        assertThat(client.all(ServerFrame.Done.class)).hasSize(3);
        assertThat(subscriptions().get(1).depth()).isEqualTo(2);
        assertThat(subscriptions()).noneMatch(Subscription::hasUnfiltered);
    }

    @Test
    void itTakesEffectIfItsLinkEndsMeanwhile() {
        send(1, 1, 1);
        partition.engine.journal.sealForFollowers();
        commit(1, 1, 1);

        partition.disconnect(client, true);

        assertThat(subscriptions().get(1).depth()).isEqualTo(1);
    }
}

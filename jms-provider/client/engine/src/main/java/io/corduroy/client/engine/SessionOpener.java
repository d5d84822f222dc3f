package io.corduroy.client.engine;

import io.corduroy.client.engine.PendingRequest.Repetition;
import io.corduroy.protocol.frame.ClientFrame;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Opens and closes sessions. */
final class SessionOpener {

    /** Two, because the application may open the next session before the broker has responded. */
    private static final int MAX_AHEAD = 2;

    private final EngineOutbox outbox;
    private final PendingRequests requests;
    private final ResourceRegistry registry;
    private final ResourceOpener opener;
    private final AcknowledgmentBatcher acknowledgments;
    private int unawaited;

    /** Sessions whose producers are open although the application has not asked for them yet. */
    private final Set<Integer> ahead = new HashSet<>();

    private int highestId;
    private int highestIdAtFirstClose = Integer.MAX_VALUE;

    SessionOpener(
            EngineOutbox outbox,
            PendingRequests requests,
            ResourceRegistry registry,
            ResourceOpener opener,
            AcknowledgmentBatcher acknowledgments) {
        this.outbox = outbox;
        this.requests = requests;
        this.registry = registry;
        this.opener = opener;
        this.acknowledgments = acknowledgments;
    }

    void open(int sessionId) {
        highestId = Math.max(highestId, sessionId);
        if (!ahead.remove(sessionId)) {
            registry.add(new SessionState(sessionId));
        }
    }

    /** If sessions that send follow each other, opens the producers of the next ones, which saves each a round trip. */
    private void openAheadOf(SessionState closed) {
        highestIdAtFirstClose = Math.min(highestIdAtFirstClose, highestId);
        if (closed.id <= highestIdAtFirstClose) {
            return;
        }
        for (ProducerState producer : closed.producers.values()) {
            for (int id = highestId + 1; producer.hasSent && id <= highestId + MAX_AHEAD; id++) {
                if (ahead.size() < MAX_AHEAD && ahead.add(id)) {
                    registry.add(new SessionState(id));
                }
                if (ahead.contains(id)) {
                    opener.open(registry.session(id).producer(producer.partition));
                }
            }
        }
    }

    /** An idle session does not wait for its record, only until the broker has closed its consumers. */
    void close(int sessionId, Completion<Nothing> completion) {
        acknowledgments.sendOf(sessionId);
        SessionState session = registry.session(sessionId);
        List<ConsumerState> consumers = registry.consumersOf(sessionId);
        if (unawaited >= registry.tuning.maxUnawaitedCloses()
                || !session.isIdle()
                || !consumers.stream().allMatch(each -> each.closedEmpty)
                || !requests.attachments().stream().allMatch(each -> requests.isLive(each.partition))) {
            closeDurably(session, completion);
            return;
        }
        unawaited++;
        closeDurably(session, Completion.of(done -> unawaited--, failure -> unawaited--));
        openAheadOf(session);
        List<Integer> partitions =
                consumers.stream().map(ConsumerState::partition).distinct().toList();
        Countdown executed = new Countdown(partitions.size() + 1, completion);
        partitions.forEach(partition -> opener.whenExecuted(partition, executed));
        executed.onDone(Nothing.NOTHING);
    }

    private void closeDurably(SessionState session, Completion<Nothing> completion) {
        session.onClosing();
        session.endTransaction().ifPresent(TransactionState::onRolledBack);
        List<Integer> partitions = new ArrayList<>();
        for (PartitionAttachment attachment : requests.attachments()) {
            partitions.add(attachment.partition);
        }
        Completion<Nothing> closed = Completion.of(
                done -> session.whenAcknowledged(() -> {
                    remove(session);
                    completion.onDone(Nothing.NOTHING);
                }),
                failure -> {
                    remove(session);
                    completion.onFailed(failure);
                });
        if (partitions.isEmpty()) {
            closed.onDone(Nothing.NOTHING);
            return;
        }
        Countdown countdown = new Countdown(partitions.size(), closed);
        for (int partition : partitions) {
            opener.submit(
                    partition,
                    Repetition.REPEATED_UNLESS_EXPIRED,
                    id -> new ClientFrame.CloseSession(partition, id, session.id),
                    Completion.of(
                            done -> {
                                removeConsumers(session, partition);
                                countdown.onDone(done);
                            },
                            countdown::onFailed));
        }
    }

    /** While another partition has yet to respond, a reconnect must not open them again: nothing would close them. */
    private void removeConsumers(SessionState session, int partition) {
        for (ConsumerState consumer : registry.consumersOf(session.id)) {
            if (consumer.partition() == partition) {
                registry.remove(consumer);
                outbox.onConsumerClosed(consumer.id(), Failure.sessionClosed());
            }
        }
    }

    /** Browsers, and consumers that were opened while the session was being closed, end with it. */
    private void remove(SessionState session) {
        List<ConsumerState> ending = registry.consumersOf(session.id);
        registry.removeSession(session);
        ending.forEach(consumer -> outbox.onConsumerClosed(consumer.id(), Failure.sessionClosed()));
    }
}

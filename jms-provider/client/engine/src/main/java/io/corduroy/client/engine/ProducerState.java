package io.corduroy.client.engine;

import io.corduroy.protocol.frame.ServerFrame.ChunkConfirmed;
import io.corduroy.protocol.frame.ServerFrame.SendConfirmed;
import io.corduroy.protocol.frame.ServerFrame.SendRejected;
import io.corduroy.protocol.value.ErrorCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A session's producer on one partition: its queued and unconfirmed sends.
 *
 * <p>Completions run in send order, whatever the order of the confirmations.
 */
final class ProducerState {

    enum State {
        CLOSED,
        OPENING,
        OPEN
    }

    private static final ProducerIdentity UNKNOWN = new ProducerIdentity(0, 0);

    final int sessionId;
    final int partition;
    State state = State.CLOSED;
    boolean hasSent;

    /** Whether the broker may have forgotten it while it was idle. Its next send then waits until it has been opened again. */
    boolean doubted;

    private ProducerIdentity identity = UNKNOWN;
    private boolean everOpen;
    private final ArrayDeque<OutgoingSend> waiting = new ArrayDeque<>();
    private final ArrayDeque<OutgoingSend> unconfirmed = new ArrayDeque<>();
    /**
     * Sequences of the NON_PERSISTENT message whose chunk was sent last, and of one whose chunks are lost; 0 for none.
     */
    private long transientChunkSequence;

    private long lostChunkSequence;
    /** The first queued send, while the broker has no room for it. */
    private @Nullable OutgoingSend blocked;

    /** How many sends may be unconfirmed. It is 1 after a block and grows with each response, so that few are sent in vain. */
    private int allowance = Integer.MAX_VALUE;

    private final List<Behind> behind = new ArrayList<>();

    /** What waits for room after messages were stored beyond a limit, and the requests that ask for that room. */
    private final List<Runnable> afterExcess = new ArrayList<>(0);

    private int excessRequests;

    final List<Completion<ProducerIdentity>> opening = new ArrayList<>();

    ProducerState(int sessionId, int partition) {
        this.sessionId = sessionId;
        this.partition = partition;
    }

    ProducerIdentity identity() {
        return identity;
    }

    boolean isIdle() {
        return waiting.isEmpty() && unconfirmed.isEmpty() && opening.isEmpty();
    }

    boolean isOpen() {
        return state == State.OPEN;
    }

    /**
     * Stores the identity that the partition has assigned.
     *
     * @return whether it has changed
     */
    boolean onOpened(ProducerIdentity waiters) {
        boolean changed = !waiters.equals(identity);
        if (everOpen && changed) {
            failUncertainSends();
        }
        identity = waiters;
        everOpen = true;
        doubted = false;
        state = State.OPEN;
        return changed;
    }

    /**
     * Fails the sends that may have arrived under the old producer number. The broker cannot deduplicate them under the
     * new one, and a provider must never produce duplicates (Jakarta Messaging 3.1, 6.2.13).
     */
    private void failUncertainSends() {
        for (OutgoingSend send : unconfirmed) {
            if (!send.isMoot() && !send.isDone()) {
                send.onFailed(Failure.outcomeUnknown("the connection was lost for so long that the broker no longer "
                        + "knows this session; whether " + send.describe() + " was stored is not known"));
            }
        }
        completeInOrder();
    }

    /**
     * Completes unconfirmed transient sends as lost. They may have reached consumers, and a NON_PERSISTENT message is
     * delivered at most once (Jakarta Messaging 3.1, 3.4.10). A large message is lost if any chunk was sent. Persistent
     * messages are resent and flagged as repeated.
     */
    void onEpochChanged() {
        lostChunkSequence = transientChunkSequence;
        for (OutgoingSend send : unconfirmed) {
            if (send.isTransient() && !send.isDone() && !send.isMoot()) {
                send.onLost();
            } else {
                send.onEpochOver();
            }
        }
        completeInOrder();
    }

    void add(OutgoingSend send) {
        hasSent = true;
        waiting.add(send);
    }

    /**
     * Sends the queued messages that are ready, in order, and drops those of ended transactions.
     *
     * @param live whether the partition is attached
     */
    void pump(BootstrapLink uplink, boolean live) {
        while (true) {
            OutgoingSend next = waiting.peek();
            if (next == null) {
                if (!behind.isEmpty()) {
                    takeBehind().forEach(each -> each.action.run());
                }
                return;
            }
            if (next.isTransient() && next.sequence() == lostChunkSequence && !next.isDone() && !next.isMoot()) {
                next.onLost();
            }
            if (next.isDone() || next.isMoot()) {
                blocked = null;
                unconfirmed.add(waiting.remove());
                completeInOrder();
            } else if (live && isOpen() && next.isReady() && !next.equals(blocked) && unconfirmed.size() < allowance) {
                uplink.send(next.frame(identity.number()));
                next.onTransmitted();
                transientChunkSequence = next.isTransient() && next instanceof PendingChunk ? next.sequence() : 0;
                unconfirmed.add(waiting.remove());
            } else {
                if (live && next instanceof PendingSend message) {
                    message.openDestination(); // it may have become unknown since the send was queued
                }
                return;
            }
        }
    }

    /** A request that waits for the queued sends. */
    private record Behind(TransactionState tx, Runnable action, Consumer<Failure> failed) {}

    /** Makes a request once all queued sends have been sent. Repeats it if the broker responds with SEND_BLOCKED. */
    void afterSends(TransactionState tx, Consumer<Completion<Nothing>> request, Completion<Nothing> completion) {
        Runnable action = () -> request.accept(Completion.of(completion::onDone, failure -> {
            if (failure.code() == ErrorCode.SEND_BLOCKED) {
                afterSends(tx, request, completion);
            } else {
                completion.onFailed(failure);
            }
        }));
        if (waiting.isEmpty()) {
            action.run();
        } else {
            behind.add(new Behind(tx, action, completion::onFailed));
        }
    }

    /** Fails a transaction's queued sends, and if asked its unconfirmed ones. */
    void failSendsOf(TransactionState tx, boolean evenIfSent, Failure why) {
        Stream.concat(evenIfSent ? unconfirmed.stream() : Stream.empty(), waiting.stream())
                .filter(send -> !send.isDone()
                        && send instanceof PendingSend message
                        && message.transaction.equals(Optional.of(tx)))
                .forEach(send -> send.onFailed(why));
        completeInOrder();
    }

    /** Fails a transaction's requests that wait for the queued sends. */
    void failRequestsOf(TransactionState tx, Failure why) {
        List<Behind> failed = behind.stream().filter(each -> each.tx.equals(tx)).toList();
        behind.removeAll(failed);
        failed.forEach(each -> each.failed.accept(why));
    }

    /** Queues a blocked message and all later ones again, because the broker has skipped them. */
    void onBlocked(long sequence) {
        allowance = 1;
        transientChunkSequence = 0;
        for (OutgoingSend last = unconfirmed.peekLast();
                last != null
                        && (last.sequence() > sequence || (last.sequence() == sequence && last instanceof PendingSend));
                last = unconfirmed.peekLast()) {
            waiting.addFirst(unconfirmed.removeLast());
        }
        if (waiting.peek() instanceof PendingSend first && first.sequence() == sequence) {
            blocked = first;
            transientChunkSequence = first.isTransient() && first.request.chunks() > 0 ? sequence : 0;
        }
    }

    /** The message for which the broker has no room; null if there is none. */
    @Nullable
    OutgoingSend blocked() {
        return blocked;
    }

    void onRoomFor(@Nullable OutgoingSend send) {
        if (Objects.equals(blocked, send)) {
            blocked = null;
        }
    }

    /**
     * Runs an action when all requests to exceed a limit have ended, because the broker lets only the first wait for a destination.
     *
     * @return what to run when this request ends
     */
    Runnable beginExcess(Runnable action) {
        afterExcess.add(action);
        excessRequests++;
        return () -> {
            if (--excessRequests == 0) {
                onRoomAfterExcess();
            }
        };
    }

    void onRoomAfterExcess() {
        List<Runnable> due = List.copyOf(afterExcess);
        afterExcess.clear();
        due.forEach(Runnable::run);
    }

    /** Whether it has been blocked since it was attached, so that responses may let it send more. */
    boolean isThrottled() {
        return allowance != Integer.MAX_VALUE;
    }

    private List<Behind> takeBehind() {
        List<Behind> taken = List.copyOf(behind);
        behind.clear();
        return taken;
    }

    /** Resends the sends that were unconfirmed on the previous link. */
    void repeat(BootstrapLink uplink) {
        blocked = null;
        allowance = Integer.MAX_VALUE;
        for (OutgoingSend send : unconfirmed) {
            if (!send.isDone() && !send.isMoot()) {
                uplink.send(send.frame(identity.number()));
            }
        }
        completeInOrder();
    }

    void onConfirmed(SendConfirmed frame) {
        for (OutgoingSend send : unconfirmed) {
            if (send.sequence() > frame.lastSequence()) {
                break;
            }
            if (send.sequence() >= frame.firstSequence() && send instanceof PendingSend) {
                send.onConfirmed();
            }
        }
        completeInOrder();
    }

    void onConfirmed(ChunkConfirmed frame) {
        for (OutgoingSend send : unconfirmed) {
            if (send.sequence() > frame.sequence()) {
                break;
            }
            if (send instanceof PendingChunk chunk
                    && chunk.sequence() == frame.sequence()
                    && chunk.chunk.chunk() <= frame.chunk()) {
                chunk.onConfirmed();
            }
        }
        completeInOrder();
    }

    void onNearLimit(long sequence) {
        for (OutgoingSend send : unconfirmed) {
            if (send.sequence() == sequence && send instanceof PendingSend message) {
                message.completion.onNearLimit();
                return;
            }
        }
    }

    /** Fails the rejected send or its chunks. */
    void onRejected(SendRejected frame, Failure failure) {
        for (OutgoingSend send : unconfirmed) {
            if (send.sequence() > frame.sequence()) {
                break;
            }
            if (send.sequence() == frame.sequence()) {
                if (frame.code() == ErrorCode.DESTINATION_UNKNOWN && send instanceof PendingSend message) {
                    send.onFailed(failure.naming(message.destination.name));
                    message.destination.onUnknown(); // the next send resolves it again
                } else {
                    send.onFailed(failure);
                }
            }
        }
        completeInOrder();
    }

    /** Fails the queued sends to a destination that cannot be opened. */
    void onDestinationFailed(DestinationState destination, Failure failure) {
        for (OutgoingSend send : waiting) {
            if (send instanceof PendingSend message && message.destination == destination) {
                send.onFailed(failure);
            }
        }
    }

    void failAll(Failure failure) {
        if (failure.kind()
                == Failure.Kind.CLOSED) { // unlike the other kinds, it does not say that the outcome is unknown
            Failure unknown = new Failure(
                    failure.kind(), failure.code(), failure.text() + "; the message may have been delivered");
            unconfirmed.stream().filter(send -> !send.isDone()).forEach(send -> send.onFailed(unknown));
        }
        unconfirmed.addAll(waiting);
        waiting.clear();
        blocked = null;
        for (OutgoingSend send : unconfirmed) {
            if (!send.isDone()) {
                send.onFailed(failure);
            }
        }
        completeInOrder();
        takeBehind().forEach(each -> each.failed.accept(failure));
        List<Completion<ProducerIdentity>> waiters = List.copyOf(opening);
        opening.clear();
        waiters.forEach(completion -> completion.onFailed(failure));
    }

    /** Destinations of the queued and unconfirmed sends. */
    List<DestinationState> destinationsInUse() {
        List<DestinationState> used = new ArrayList<>();
        unconfirmed.forEach(send -> addDestination(send, used));
        waiting.forEach(send -> addDestination(send, used));
        return used;
    }

    private static void addDestination(OutgoingSend send, List<DestinationState> used) {
        if (send instanceof PendingSend message) {
            used.add(message.destination);
        }
    }

    private void completeInOrder() {
        for (OutgoingSend head = unconfirmed.peek();
                head != null && (head.isDone() || head.isMoot());
                head = unconfirmed.peek()) {
            unconfirmed.remove();
            allowance += isThrottled() ? 1 : 0;
            head.complete(identity);
        }
    }
}

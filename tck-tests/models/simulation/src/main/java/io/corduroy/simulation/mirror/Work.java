package io.corduroy.simulation.mirror;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.BranchId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** What must take effect whole or not at all: a transaction, an XA branch, or one plain send or acknowledgment. */
final class Work {

    static final long NEVER = Long.MAX_VALUE;

    /** The kinds of work. */
    enum Kind {
        PLAIN,
        TRANSACTION,
        BRANCH
    }

    /** A message. Numbers rise in send order. */
    static final class Message {
        final int number;
        final Work sentIn;
        final DestinationName queue;

        /** Names the session and the queue, within which order is kept. */
        final String route;

        /** All attempts to acknowledge it. */
        final List<Work> consumers = new ArrayList<>();

        Message(int number, Work sentIn, DestinationName queue, String session) {
            this.number = number;
            this.sentIn = sentIn;
            this.queue = queue;
            route = session + " to " + queue.name();
        }

        @Override
        public String toString() {
            return "message " + number + " of " + route;
        }
    }

    final int number;
    final Kind kind;
    final List<Message> sends = new ArrayList<>();
    final List<Message> acknowledgments = new ArrayList<>();

    /** When the client sent it, or asked to commit or prepare it. */
    long requestedUs = NEVER;

    /** When a client first learned that it has taken effect: by a response, or by a delivery. */
    long knownUs = NEVER;

    /** Whether it was rolled back or rejected. */
    boolean aborted;

    // Of branches only

    long preparedUs = NEVER;

    /** When the transaction manager decided, which it remembers. */
    long decidedUs = NEVER;

    /** When the broker confirmed the decision. */
    long endedUs = NEVER;

    /** Whether its session has died and left it to recovery. */
    boolean abandoned;

    Work(int number, Kind kind) {
        this.number = number;
        this.kind = kind;
    }

    BranchId branch() {
        return new BranchId(number, new byte[] {1}, new byte[0]);
    }

    boolean isToCommit() {
        return decidedUs != NEVER && !aborted;
    }

    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT) + " work " + number;
    }
}

package io.corduroy.broker.command;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.state.Destination;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ClientFrame.Command;

/**
 * Admits sends to topics by messages times subscriptions. A batch is applied without interruption, on every replica, so the leader
 * has to keep it cheap. Sends to queues and to topics with few subscriptions never wait here.
 */
final class FanOutPacing {

    /** Up to this many, the size of a batch limits its cost. */
    private static final int FEW_SUBSCRIPTIONS = 8;

    private final PartitionState state;
    private final Journal journal;

    /** The visits that the admitted sends will cost when they are applied. */
    private long unapplied;

    private long untilRecord;
    private boolean refused;

    FanOutPacing(PartitionState state, Journal journal) {
        this.state = state;
        this.journal = journal;
    }

    /** Whether a command may run now. A commit is applied whole, so the sends of a transaction do not count. */
    boolean admits(Command command) {
        Destination topic = command instanceof ClientFrame.Send send && send.transaction() == 0
                ? state.destination(send.destinationId())
                : null;
        if (topic == null || topic.isQueue()) {
            return true;
        }
        long visits = topic.fanOut();
        for (Destination wildcard : state.routes().wildcardsOf(topic)) {
            visits += wildcard.fanOut();
        }
        if (visits <= FEW_SUBSCRIPTIONS) {
            return true;
        }
        if (unapplied >= PartitionState.VISITS_PER_TURN) {
            refused = true;
            journal.requestFlush();
            return false;
        }
        unapplied += visits;
        untilRecord = -1;
        return true;
    }

    /** Call it at the end of each turn. Returns whether a refused send may run now. */
    boolean onTurnEnd() {
        untilRecord = untilRecord < 0 ? journal.appendedRecords() : untilRecord;
        if (!journal.isApplied(untilRecord)) {
            return false;
        }
        boolean waits = refused;
        unapplied = 0;
        refused = false;
        return waits;
    }
}

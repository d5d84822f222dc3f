package io.corduroy.broker.command;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.attachment.TransactionDraft;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ClientFrame.Command;
import io.corduroy.protocol.message.BatchSummary;
import org.jspecify.annotations.Nullable;

/**
 * Admits sends, batches and commits to topics by messages times subscriptions. A batch is applied without interruption, on every replica, so the leader
 * has to keep it cheap. Sends to queues and to topics with few subscriptions never wait here.
 */
final class FanOutPacing {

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

    /** Whether a command may run now. The sends of a transaction count with its commit. */
    boolean admits(AttachedClient client, Command command) {
        if (command instanceof ClientFrame.Send send) {
            return send.transaction() != 0 || admitsTo(send.destinationId(), 1);
        } else if (command instanceof ClientFrame.Append append) {
            return admitsTo(
                    append.destinationId(),
                    append.summary().map(BatchSummary::count).orElse(1));
        }
        TransactionDraft draft = committedBy(client, command);
        return draft == null || admits(draft.sends, draft.fanOut);
    }

    /** Whether a destination is a queue, or a topic with few subscriptions. */
    boolean isNeverPaced(int destination) {
        Destination topic = state.destination(destination);
        return topic == null || topic.isQueue() || isCheap(1, state.routes().fanOut(topic));
    }

    private boolean isCheap(long messages, long visits) {
        return visits <= state.tuning().get(Threshold.FEW_SUBSCRIPTIONS) * messages;
    }

    private boolean admitsTo(int destination, long messages) {
        Destination topic = state.destination(destination);
        return topic == null
                || topic.isQueue()
                || admits(messages, messages * state.routes().fanOut(topic));
    }

    /**
     * Whether a command is a commit that has to wait until its sends are applied. Messages for many selectors must share the commit's
     * batch: they are in it already, or are copied then.
     */
    boolean awaitsSends(AttachedClient client, Command command) {
        TransactionDraft draft = committedBy(client, command);
        if (draft == null
                || journal.isApplied(draft.lastSelectiveRecord)
                || (draft.firstSelectiveBatch >= 0 && draft.firstSelectiveBatch == journal.copies.openBatch())) {
            return false;
        }
        journal.requestFlush();
        return true;
    }

    private static @Nullable TransactionDraft committedBy(AttachedClient client, Command command) {
        if (command instanceof ClientFrame.Commit commit) {
            return draftOf(client, commit.sessionId(), commit.transaction());
        }
        return command instanceof ClientFrame.PrepareBranch prepare && prepare.onePhase()
                ? draftOf(client, prepare.sessionId(), prepare.transaction())
                : null;
    }

    private static @Nullable TransactionDraft draftOf(AttachedClient client, int sessionId, long number) {
        AttachedClient.SessionSide session = client.sessions.get(sessionId);
        if (session == null) {
            return null;
        }
        return session.draft != null && session.draft.number == number ? session.draft : session.ofBranches.get(number);
    }

    private boolean admits(long messages, long visits) {
        if (isCheap(messages, visits)) {
            return true;
        }
        if (unapplied >= state.tuning().get(Threshold.VISITS_PER_TURN)) {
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

package io.corduroy.broker.attachment;

import io.corduroy.broker.delivery.RedeliveryPolicy;
import io.corduroy.broker.delivery.SessionName;
import io.corduroy.broker.delivery.UndecidedSession;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.duplicate.SentId;
import io.corduroy.broker.state.transaction.PreparedTransaction;
import io.corduroy.broker.state.transaction.Transaction;
import io.corduroy.broker.state.transaction.TransactionName;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import io.corduroy.protocol.value.TransactionNumber;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The leader's view of a transaction, including records that are not applied yet. */
public final class TransactionDraft {
    public final long id;
    public final TransactionName name;
    public final long number;
    public long sends;
    public long acknowledgments;
    public final List<HeldBefore> acknowledged = new ArrayList<>();
    /** The application's duplicate IDs. A duplicate among the server's own sends fails no transaction. */
    public final List<SentId> duplicateIds = new ArrayList<>(0);
    /** The holder of its acknowledged messages. */
    public final UndecidedSession holder;
    /** It may have work on a destination that requires fsync, so its prepare and commit require it too. */
    public boolean needsFsync;
    /** How many subscriptions its commit will visit at least. */
    public long fanOut;
    /** The number of its last record that holds a message for many selectors; 0 if there is none. */
    public long lastSelectiveRecord;
    /** The position of the log batch that holds the first such record; −1 if that batch was full. */
    public long firstSelectiveBatch;
    /** Its counts are verified, and it accepts no more work. */
    public boolean prepared;
    /** The coordinator's partition, or 0 if it is decided here. */
    public int coordinator;
    /** The XA branch that it is prepared under, or null. */
    public @Nullable BranchId branch;
    /** The branch's other participants. */
    public List<Integer> others = List.of();

    /** The first entries of {@link #acknowledged}, which only grows. Filled when a client resumes. */
    private final Map<Subscription, LaneRangeSet> index = new HashMap<>(0);

    private int indexedCount;

    /** Acknowledged messages and their consumer, which gets them back on rollback. */
    public record HeldBefore(Subscription subscription, int consumerId, RedeliveryPolicy redelivery, LaneRange range) {
        public boolean isTransient() {
            return !subscription.isDurable(range.lane());
        }
    }

    public TransactionDraft(long id, TransactionName name) {
        this.id = id;
        this.name = name;
        this.number = name.number();
        this.holder = new UndecidedSession(new SessionName(name.instance(), name.session()));
    }

    /** Creates the draft of a transaction that an earlier epoch left open. */
    public static TransactionDraft of(Transaction open) {
        TransactionDraft draft = new TransactionDraft(open.id(), open.name());
        draft.needsFsync = true;
        draft.sends = open.sendCount();
        draft.acknowledgments = open.acknowledgmentCount();
        if (!open.name().instance().isInternal()) {
            draft.duplicateIds.addAll(open.duplicateIds());
        }
        PreparedTransaction prepared = open.prepared();
        if (prepared != null) {
            draft.prepared = true;
            draft.coordinator = prepared.coordinator();
            draft.branch = prepared.branch();
            draft.others = prepared.others();
        }
        return draft;
    }

    /** Whether it has acknowledged something that a consumer held. */
    public boolean hasAcknowledgedFrom(int consumerId) {
        return acknowledged.stream().anyMatch(held -> held.consumerId() == consumerId);
    }

    /** Whether it is known to have acknowledged a message. For an earlier epoch's transaction, also check the state. */
    public boolean hasAcknowledged(Subscription subscription, int lane, long sequence) {
        for (; indexedCount < acknowledged.size(); indexedCount++) {
            HeldBefore held = acknowledged.get(indexedCount);
            index.computeIfAbsent(held.subscription(), missing -> new LaneRangeSet())
                    .add(held.range());
        }
        LaneRangeSet found = index.get(subscription);
        return found != null && found.contains(lane, sequence);
    }

    /** Whether only a remote coordinator or a transaction manager may roll it back. */
    public boolean isDecidedElsewhere() {
        return prepared && (coordinator != 0 || branch != null);
    }

    /** Whether it stays open when its session begins another transaction. */
    public boolean isXaBranch() {
        return TransactionNumber.isOfBranch(number);
    }
}

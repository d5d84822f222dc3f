package io.corduroy.broker.transaction;

import io.corduroy.broker.attachment.TransactionDraft;
import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.duplicate.SentId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The duplicate IDs of the transactions that are prepared or committing. A destination remembers an ID only from the commit on, and
 * would then drop the message from a second transaction that commits its other work.
 */
final class DuplicateIdClaims {
    private final PartitionState state;

    /** The claiming transaction's ID. For look-ups only. */
    private final Map<SentId, Long> owners = new HashMap<>();

    private final NumberMap<List<SentId>> byTransaction = new NumberMap<>();

    DuplicateIdClaims(PartitionState state) {
        this.state = state;
    }

    /** Why a transaction that has claimed nothing yet must not commit. */
    Optional<String> conflictOf(TransactionDraft draft) {
        for (SentId each : draft.duplicateIds) {
            Destination destination = state.destination(each.destination());
            if (destination == null) {
                continue;
            }
            if (state.isDuplicate(destination, each.id())) {
                return Optional.of("a message with the duplicate id of one of its messages was sent to "
                        + destination.name() + " before");
            }
            if (owners.containsKey(each)) {
                return Optional.of(
                        "another transaction, which is not decided yet, has sent a message with the same duplicate id to "
                                + destination.name() + "; retry the transaction");
            }
        }
        return Optional.empty();
    }

    void claim(TransactionDraft draft) {
        if (!draft.duplicateIds.isEmpty()) {
            byTransaction.put(draft.id, draft.duplicateIds);
            draft.duplicateIds.forEach(each -> owners.putIfAbsent(each, draft.id));
        }
    }

    /** The commit or rollback of a transaction is applied. */
    void release(long transaction) {
        List<SentId> claimed = byTransaction.remove(transaction);
        if (claimed != null) {
            claimed.forEach(each -> owners.remove(each, transaction));
        }
    }
}

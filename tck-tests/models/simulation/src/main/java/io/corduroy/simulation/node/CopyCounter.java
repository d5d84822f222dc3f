package io.corduroy.simulation.node;

import io.corduroy.broker.record.RecordType;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.RecordBatch;
import io.corduroy.simulation.history.Totals;
import java.nio.ByteBuffer;

/** Counts the commits and releases of delayed messages that follow a copy of a message in its batch. */
final class CopyCounter {
    private final Totals totals;
    private long seenPosition;

    CopyCounter(Totals totals) {
        this.totals = totals;
    }

    /** Call it after each turn. It looks at the sealed batches that are not yet applied, since those are in memory. */
    void look(PartitionLog log) {
        RecordBatch batch = log.reader().peek(Math.max(seenPosition, log.appliedPosition()));
        while (batch != null && batch.endPosition() <= log.sealedPosition()) {
            for (int i = 1; i < batch.recordCount(); i++) {
                int before = typeOf(batch.record(i - 1));
                if (before == RecordType.RELOCATED || before == RecordType.HEADER_COPIED) {
                    count(typeOf(batch.record(i)));
                }
            }
            seenPosition = batch.endPosition();
            batch = log.reader().peek(seenPosition);
        }
    }

    private static int typeOf(ByteBuffer record) {
        return record.hasRemaining() ? record.get(record.position()) : 0;
    }

    private void count(int type) {
        switch (type) {
            case RecordType.TRANSACTION_COMMITTED -> totals.count("commits with copies");
            case RecordType.BRANCH_DECIDED -> totals.count("branches with copies");
            case RecordType.DUE -> totals.count("due messages with copies");
            default -> {}
        }
    }
}

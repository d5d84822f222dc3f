package io.corduroy.broker.state.offline;

import io.corduroy.broker.collection.RangesByKey;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.state.ClientTable;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.transaction.Transaction;
import io.corduroy.protocol.field.FieldInput;
import io.corduroy.protocol.field.FieldOutput;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.MessageIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * Says which of its source's messages a promoted mirror has got. Positions cannot: relocation copies old messages to the end
 * of a log, and a transaction may commit after the cut what it sent before. Producer sequences survive both.
 *
 * <pre>
 *  4  format version, 1     .  the list of logs, in FieldOutput's format     4  CRC32C of all that
 * </pre>
 */
public final class PromotedCut {
    /** Its name in the promoted directory. */
    public static final String FILE = "promoted-cut";

    private static final int VERSION = 1;

    /**
     * One log.
     *
     * @param promotedNumber the restore number that the promotion gives it
     * @param completeBelow the mirror has all messages below this position, apart from {@code missingOffsets}
     * @param nextProducer it has no message of this or a later producer
     * @param missingSequences what it lacks of earlier producers
     * @param missingOffsets the records of the Kafka transactions that it has aborted
     */
    record Log(
            long logId,
            long promotedNumber,
            long completeBelow,
            long nextProducer,
            RangesByKey missingSequences,
            RangesByKey missingOffsets) {
        /** The logs of a split share their ID. Each stands for the numbers from before the split. */
        boolean hasAssigned(long id, long number) {
            int partition = ClientTable.splitPartitionOf(number);
            return id == logId && (partition == 0 || partition == ClientTable.splitPartitionOf(promotedNumber));
        }

        boolean lacks(long producer, long sequence) {
            return producer >= nextProducer || missingSequences.contains(producer, sequence);
        }
    }

    private final List<Log> logs;

    private PromotedCut(List<Log> logs) {
        this.logs = logs;
    }

    /**
     * Describes a mirror's logs at their cut.
     *
     * @param rolledBack the prepared XA branches that the promotion ends; it keeps the others with their messages
     */
    public static PromotedCut of(List<OfflineLog> site, Set<BranchId> rolledBack, long nowMs) throws IOException {
        List<Log> logs = new ArrayList<>();
        for (OfflineLog log : site) {
            logs.add(describe(log, new DecidedOutcomes(site), rolledBack, nowMs));
        }
        return new PromotedCut(logs);
    }

    private static Log describe(OfflineLog log, DecidedOutcomes outcomes, Set<BranchId> rolledBack, long nowMs)
            throws IOException {
        PartitionState state = log.state;
        long completeBelow = log.endPosition();
        RangesByKey missing = new RangesByKey();
        missing.add(state.batchProducer(), log.endPosition(), Long.MAX_VALUE); // its sequences are positions
        state.attachments.producerNumbers.skipped().forEach(number -> missing.add(number, 1, Long.MAX_VALUE));
        state.attachments.producers.forEach(producer -> {
            long[] gaps = producer.gaps();
            for (int i = 0; i < gaps.length; i += 2) {
                missing.add(producer.number(), gaps[i], gaps[i + 1]);
            }
            missing.add(producer.number(), producer.lastSequence() + 1, Long.MAX_VALUE);
        });
        for (Transaction undone : state.transactions()
                .select(open -> !outcomes.isCommitted(open)
                        && outcomes.branchOf(open).map(rolledBack::contains).orElse(true))) {
            Transaction.Sends sends = undone.durableSends();
            for (int i = 0; i < sends.count; i++) {
                MessageRecord message = log.message(sends.positions[i], sends.recordIndexes[i]);
                missing.add(message.producer(), message.sequence(), message.sequence());
                completeBelow = Math.min(completeBelow, sends.positions[i]);
            }
        }
        return new Log(
                state.logId(),
                state.attachments.restoreNumberAt(nowMs),
                completeBelow,
                state.attachments.producerNumbers.next,
                missing,
                outcomes.uncommittedOffsets(state));
    }

    /** Whether a site has the logs that were mirrored, and is not the promoted one. */
    public boolean isOf(List<OfflineLog> site) {
        return logs.stream()
                .allMatch(log -> site.stream()
                        .anyMatch(each -> each.state.logId() == log.logId
                                && each.state.split().partition() == ClientTable.splitPartitionOf(log.promotedNumber)
                                && each.state.attachments.restoreNumber != log.promotedNumber));
    }

    /** The mirror has nothing of a log that was added after the cut. */
    Log log(long logId, long producer) {
        return logs.stream()
                .filter(log -> log.hasAssigned(logId, producer))
                .findFirst()
                .orElseGet(() -> new Log(logId, 0, 0, 0, new RangesByKey(), new RangesByKey()));
    }

    /** A message that the source has forwarded since the cut still waits at the mirror where it came from. */
    boolean lacks(Log log, MessageRecord message) {
        MessageIdentity first = message.identity(log.logId);
        return log.lacks(message.producer(), message.sequence())
                && (!message.origin().isElsewhere()
                        || log(first.logId(), first.producer()).lacks(first.producer(), first.sequence()));
    }

    public ByteBuffer encode() {
        ByteBuffer body = new FieldOutput()
                .list(logs, (out, log) -> {
                    out.longNumber(log.logId)
                            .longNumber(log.promotedNumber)
                            .longNumber(log.completeBelow)
                            .longNumber(log.nextProducer);
                    log.missingSequences.write(out);
                    log.missingOffsets.write(out);
                })
                .finish();
        ByteBuffer file = ByteBuffer.allocate(body.remaining() + 2 * Integer.BYTES)
                .putInt(VERSION)
                .put(body);
        return file.putInt(checksum(file.slice(0, file.position()))).flip();
    }

    /**
     * Reads a file.
     *
     * @throws IllegalArgumentException if it is damaged, of a later release, or another kind of file
     */
    public static PromotedCut decode(ByteBuffer file) {
        int end = file.limit() - Integer.BYTES;
        if (end < Integer.BYTES || file.getInt(end) != checksum(file.slice(0, end))) {
            throw new IllegalArgumentException("it is damaged, or is not a copy of the file " + FILE);
        } else if (file.getInt(0) != VERSION) {
            throw new IllegalArgumentException("it has format " + file.getInt(0) + "; use the release that wrote it");
        }
        FieldInput in = new FieldInput(file.slice(Integer.BYTES, end - Integer.BYTES), FILE);
        return new PromotedCut(in.list(() -> new Log(
                in.longNumber(),
                in.longNumber(),
                in.longNumber(),
                in.longNumber(),
                RangesByKey.read(in),
                RangesByKey.read(in))));
    }

    private static int checksum(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }
}

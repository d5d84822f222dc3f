package io.corduroy.broker.send;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.destination.AdmissionControl;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.limit.MemoryLimits;
import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.log.Durability;
import io.corduroy.log.LogFullException;
import io.corduroy.protocol.frame.ClientFrame.Send;
import io.corduroy.protocol.message.ForeignHeader;
import java.util.List;

/**
 * Appends the rest of a run of sends together, after its first send was stored in the usual way. The sends of a run differ only in
 * their messages, so what was decided about the producer, the destination and the log holds for all of them. This class never
 * refuses a send: it stops before one that needs a decision of its own.
 */
record RunAppender(Journal journal, SendChecks checks, SendRules rules, AdmissionControl quotas, MemoryLimits limits) {

    /**
     * Appends as many of the sends after the first as it can.
     *
     * @param progress of a producer whose latest decision stored the first send in the durable log, outside a transaction
     * @return how many it has appended
     */
    int appendRest(AttachedClient client, ProducerProgress progress, Destination destination, List<Send> sends) {
        Send first = sends.get(0);
        if (first.deliveryDelayMs() > 0 || quotas.isLimited(destination) || journal.isFull(LogKind.DURABLE)) {
            return 0;
        }

        int count = countOrdinary(client, progress, destination, sends);
        int lane = LogChoice.laneOf(first, destination, LogKind.DURABLE);
        if (count == 0 || limits.admitBatch(destination, lane, count) != null) {
            return 0;
        }

        boolean repeated = first.repeated() && !destination.isQueue();
        Durability durability = quotas.durabilityOf(destination);
        int appended = 0;
        try {
            for (; appended < count; appended++) {
                journal.appendMessage(sends.get(appended + 1), 0, repeated, false, durability);
            }
        } catch (LogFullException e) {
            // The remaining sends wait for the next segment, or are refused, one by one.
        }
        progress.highestDecided += appended;
        return appended;
    }

    /** How many sends after the first are valid and have no ID to look up. Together they are no longer than one record may be. */
    private int countOrdinary(
            AttachedClient client, ProducerProgress progress, Destination destination, List<Send> sends) {
        long bytesLeft = journal.maxRecordBytes();
        int next = 1;
        for (; next < sends.size(); next++) {
            Send send = sends.get(next);
            bytesLeft -= MessageRecord.headBound(send) + send.message().remaining();
            if (bytesLeft < 0
                    || ForeignHeader.of(send.message()).isPresent()
                    || DuplicateChecks.duplicateIdOf(send, SendKind.OWN, destination) != null
                    || checks.refusalOf(rules.offerOf(client, progress, send, SendKind.OWN, destination), destination)
                            != null) {
                break;
            }
        }
        return next - 1;
    }
}

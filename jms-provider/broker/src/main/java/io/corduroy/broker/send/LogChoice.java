package io.corduroy.broker.send;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.protocol.frame.ClientFrame.Send;
import io.corduroy.protocol.value.LaneRange;

/** Chooses the log and the lane of a send. */
record LogChoice(PartitionState state, Journal journal, PatternGroups patternGroups) {
    /**
     * Selects the log. A persistent message uses the durable log if its destination keeps persistent messages, if it
     * has chunks, or if its session's earlier messages may still be there. So does one in a transaction, which must
     * survive or fail as a whole, and a grouped message that a pattern collects from several topics, because the two
     * logs have no common order.
     */
    LogKind logFor(ProducerProgress progress, Send send, Destination destination) {
        boolean durable = isStored(send, destination)
                && (destination.isQueue()
                        || state.routes().any(destination, Destination::keepsPersistentMessages)
                        || send.chunks() > 0
                        || send.transaction() != 0
                        || patternGroups.includes(send, destination)
                        || staysInLog(progress, destination, send.transaction()));
        return durable ? LogKind.DURABLE : LogKind.TRANSIENT;
    }

    /**
     * A session's messages to one topic keep their order (Jakarta Messaging 3.1, 6.2.9), but the two logs have no
     * common order. The session therefore stays on the durable log until none of its messages can be left there.
     */
    private boolean staysInLog(ProducerProgress progress, Destination topic, long transaction) {
        if (!progress.hasUsedLogFor(topic.id())) {
            return progress.continuesSession && state.routes().any(topic, Destination::hasMessagesInLog);
        }
        if (transaction != 0 || !journal.isAllApplied() || state.routes().any(topic, Destination::hasMessagesInLog)) {
            return true;
        }
        progress.usesLogNoMoreFor(topic.id());
        return false;
    }

    /** A stream stores NON_PERSISTENT messages too, because their offsets must survive a restart. */
    static boolean isStored(Send send, Destination destination) {
        return send.persistent() || destination.settings().stream();
    }

    static int laneOf(Send send, Destination destination, LogKind log) {
        int lane = destination.durableLane(send.priority());
        if (log == LogKind.TRANSIENT) {
            lane += send.persistent() ? LaneRange.FIRST_PERSISTENT_FOR_NOBODY : LaneRange.FIRST_TRANSIENT;
        }
        return lane;
    }
}

package io.corduroy.broker.connection;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LogPoint;
import java.util.Optional;

/**
 * Refuses clients that were attached to another history of the log, such as the one before a restore, because their
 * sequences would name other messages here (decisions/0041). A client can claim any number, so a refusal affects only
 * that client.
 */
final class OtherHistories {
    private static final String RESTORED = "the broker's data was restored to an earlier state, so this connection"
            + " cannot resume: its recent sends and acknowledgments may be undone; open a new connection";
    private static final String REPLACED =
            "this server has an older history than the connection: a promoted mirror or a"
                    + " restore has replaced it; see \"corduroy mirror fence\"";

    private static final String COPIED =
            "the broker runs on an earlier copy of its data, such as a disk snapshot, so this connection"
                    + " cannot resume: its recent sends and acknowledgments may be undone; open a new connection";

    private OtherHistories() {}

    /** Recognizes a copy that was not marked as restored. */
    static Optional<ServerFrame.Refused> refusal(PartitionState state, Journal journal, LogPoint seen) {
        if (!state.epochs().lacks(seen, journal.appliedPosition())) {
            return Optional.empty();
        }
        boolean mayBeDeposed = seen.epoch() > state.epoch() && !journal.isStandalone();
        return Optional.of(new ServerFrame.Refused(mayBeDeposed ? ErrorCode.NOT_LEADER : ErrorCode.RESTORED, COPIED));
    }

    static Optional<ServerFrame.Refused> refusal(PartitionState state, long client) {
        if (state.isFromLaterRestore(client)
                && !state.mirrors().positions().isEmpty()) { // retriable, so that it finds the other site again
            return Optional.of(new ServerFrame.Refused(ErrorCode.NOT_LEADER, REPLACED));
        } else if (state.isFromBeforeRestore(client)) {
            return Optional.of(new ServerFrame.Refused(ErrorCode.RESTORED, RESTORED));
        }
        return Optional.empty(); // a client notices a log that began in an empty directory itself
    }
}

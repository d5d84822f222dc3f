package io.corduroy.broker.command;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.journal.Journal;
import io.corduroy.log.PartitionLog;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ClientFrame.Command;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Limits what a large message or a large transaction adds to one flush while another client sends, because that client's next send
 * waits for the whole flush. Alone, a client has no limit.
 */
final class FlushShares {
    /** How long a client counts as sending. */
    private static final int RECENT_MS = 1_000;

    private final PartitionLog log;
    private final Journal journal;
    private final int shareBytes;

    /** What each client has added since the log was stored up to {@link #storedPosition}. */
    private final Map<AttachedClient, Long> added = new HashMap<>();

    private long storedPosition;
    private @Nullable AttachedClient latest;
    private long latestUntilMs = Long.MIN_VALUE;
    private long otherUntilMs = Long.MIN_VALUE;

    FlushShares(PartitionLog log, Journal journal, int shareBytes) {
        this.log = log;
        this.journal = journal;
        this.shareBytes = shareBytes;
    }

    /** Whether a command may run now. If not, it may after the next flush. */
    boolean admits(AttachedClient client, Command command) {
        if (command instanceof ClientFrame.SendPiece chunk) {
            return !chunk.persistent() || takes(client, chunk.bytes().remaining());
        } else if (command instanceof ClientFrame.Send send && send.persistent() && send.pieces() == 0) {
            otherUntilMs = client == latest ? otherUntilMs : latestUntilMs;
            latest = client;
            latestUntilMs = journal.nowMs() + RECENT_MS;
            return send.transaction() == 0 || takes(client, send.message().remaining());
        }
        return true;
    }

    private boolean takes(AttachedClient client, long bytes) {
        long stored = Math.max(log.writtenPosition(), log.appliedPosition());
        if (stored != storedPosition || log.endPosition() == storedPosition) {
            storedPosition = stored;
            added.clear();
        }
        if (journal.nowMs() >= (client == latest ? otherUntilMs : latestUntilMs)
                || added.merge(client, bytes, Long::sum) - bytes < shareBytes) {
            return true;
        }
        journal.requestFlush();
        return false;
    }
}

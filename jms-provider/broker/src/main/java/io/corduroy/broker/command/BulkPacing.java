package io.corduroy.broker.command;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ClientFrame.Command;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Paces a session's large message or large transaction while another client sends small ones, whose sends would otherwise queue
 * behind it for the loop and the disk. The pace is a rate and not a share of each flush, so that a slow fsync does not lower it.
 */
final class BulkPacing {
    /** How long a client counts as sending. */
    private static final int RECENT_MS = 1_000;

    private static final int BYTES_PER_MS = 128 << 10;

    /** The work for one message, as the body bytes that cost as much. */
    private static final int MESSAGE_BYTES = 1 << 10;

    private final int burstBytes;

    /** By producer number. */
    private final Map<Long, Session> sessions = new HashMap<>();

    private long sweptMs;
    private @Nullable AttachedClient latest;
    private long latestUntilMs = Long.MIN_VALUE;
    private long otherUntilMs = Long.MIN_VALUE;
    private long resumeMs = Long.MIN_VALUE;

    private static final class Session {
        long transaction;
        long transactionBytes;
        long aheadBytes;
        long seenMs;
    }

    BulkPacing(int burstBytes) {
        this.burstBytes = burstBytes;
    }

    /** Whether a command may run now. If not, ask again at {@link #nextDueMs}. */
    boolean admits(AttachedClient client, Command command, long nowMs) {
        if (command instanceof ClientFrame.SendChunk chunk && chunk.persistent()) {
            return takes(client, session(chunk.producer(), nowMs), chunk.bytes().remaining(), nowMs);
        } else if (command instanceof ClientFrame.Send send && send.persistent() && send.chunks() == 0) {
            if (send.transaction() != 0) {
                return admitsInTransaction(client, send, nowMs);
            }
            onSmallSend(client, nowMs);
        }
        return true;
    }

    /** When a refused command should be offered again; {@link Long#MAX_VALUE} if none waits. */
    long nextDueMs(long nowMs) {
        return resumeMs > nowMs ? resumeMs : Long.MAX_VALUE;
    }

    private boolean admitsInTransaction(AttachedClient client, ClientFrame.Send send, long nowMs) {
        Session session = session(send.producer(), nowMs);
        if (send.transaction() != session.transaction) {
            // Every transaction begins small, so the previous one decides.
            if (session.transactionBytes <= burstBytes) {
                onSmallSend(client, nowMs);
            }
            session.transaction = send.transaction();
            session.transactionBytes = 0;
        }
        int bytes = MESSAGE_BYTES + send.message().remaining();
        session.transactionBytes += bytes;
        return session.transactionBytes <= burstBytes || takes(client, session, bytes, nowMs);
    }

    private void onSmallSend(AttachedClient client, long nowMs) {
        otherUntilMs = client == latest ? otherUntilMs : latestUntilMs;
        latest = client;
        latestUntilMs = nowMs + RECENT_MS;
    }

    private boolean takes(AttachedClient client, Session session, int bytes, long nowMs) {
        if (nowMs >= (client == latest ? otherUntilMs : latestUntilMs)) {
            return true;
        } else if (session.aheadBytes >= burstBytes) {
            resumeMs = nowMs + 1;
            return false;
        }
        session.aheadBytes += bytes;
        return true;
    }

    private Session session(long producer, long nowMs) {
        if (nowMs - sweptMs >= RECENT_MS) {
            sweptMs = nowMs;
            sessions.values().removeIf(each -> nowMs - each.seenMs > RECENT_MS);
        }
        Session session = sessions.computeIfAbsent(producer, any -> new Session());
        session.aheadBytes -= Math.min(session.aheadBytes, Math.max(0, nowMs - session.seenMs) * BYTES_PER_MS);
        session.seenMs = nowMs;
        return session;
    }
}

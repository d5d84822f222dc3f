package io.corduroy.broker.state.client;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import org.jspecify.annotations.Nullable;

/** A client instance that is attached to the partition: connected, or expected to reconnect. */
public final class ClientState {
    private final long number;
    private final ClientInstanceId instance;
    private final boolean resumable;
    private final String clientId;
    public String user = "";
    /** Stands in on the leader until the record of the user is applied, which transient messages do not wait for. */
    private String earlyUser = "";

    public final NumberMap<ProducerSequences> producersBySession = new NumberMap<>();
    final NumberMap<ProducerSequences> earlyBySession = new NumberMap<>();
    public final NumberMap<Outcome> outcomesBySession = new NumberMap<>();

    /**
     * Number of closed sessions whose outcomes are kept: a client that loses its link while closing a session asks
     * again about the last commit.
     */
    private static final int CLOSED_SESSIONS = 64;

    /** The outcome of a session's latest transaction. */
    public record Outcome(int session, long number, boolean committed, boolean closed) {}

    public ClientState(long number, ClientInstanceId instance, boolean resumable, String clientId) {
        this.number = number;
        this.instance = instance;
        this.resumable = resumable;
        this.clientId = clientId;
    }

    /** Records a transaction's outcome, unless the session has a newer one. */
    public void remember(int session, long transaction, boolean committed) {
        Outcome latest = outcomesBySession.get(session);
        if (latest == null || latest.number() <= transaction) {
            outcomesBySession.put(session, new Outcome(session, transaction, committed, false));
        }
    }

    /** Marks a session closed and evicts the oldest closed one: a connection may open a session per message. */
    public void closeSession(int session) {
        Outcome latest = outcomesBySession.get(session);
        if (latest == null || latest.closed()) {
            return;
        }
        outcomesBySession.put(session, new Outcome(session, latest.number(), latest.committed(), true));
        int closed = 0;
        Outcome lowest = null;
        for (long key : outcomesBySession.sortedKeys()) {
            Outcome each = outcomesBySession.get(key);
            if (each != null && each.closed()) {
                closed++;
                lowest = lowest == null ? each : lowest;
            }
        }
        if (closed > CLOSED_SESSIONS && lowest != null) {
            outcomesBySession.remove(lowest.session());
        }
    }

    /** The producer of a session, null if it has not opened one. */
    public @Nullable ProducerSequences producer(int session) {
        ProducerSequences producer = producersBySession.get(session);
        return producer != null ? producer : earlyBySession.get(session);
    }

    /**
     * The outcome of a session's transaction.
     *
     * @return {@link ErrorCode#TRANSACTION_ROLLED_BACK} or, if it is not remembered, TRANSACTION_UNKNOWN; null if it
     *     was committed
     */
    public @Nullable ErrorCode outcome(int session, long transaction) {
        Outcome outcome = outcomesBySession.get(session);
        if (outcome == null || outcome.number() != transaction) {
            return ErrorCode.TRANSACTION_UNKNOWN;
        }
        return outcome.committed() ? null : ErrorCode.TRANSACTION_ROLLED_BACK;
    }

    /** The number of the latest transaction of a session that was decided, 0 if none is remembered. */
    public long lastDecided(int session) {
        Outcome outcome = outcomesBySession.get(session);
        return outcome == null ? 0 : outcome.number();
    }

    /** Whether a session has a producer, or an outcome and is not closed. */
    public boolean knowsSession(int session) {
        Outcome latest = outcomesBySession.get(session);
        return producer(session) != null || (latest != null && !latest.closed());
    }

    public long number() {
        return number;
    }

    public ClientInstanceId instance() {
        return instance;
    }

    public boolean resumable() {
        return resumable;
    }

    public String clientId() {
        return clientId;
    }

    /** How many of its sessions have a producer. */
    public int producerCount() {
        return producersBySession.size() + earlyBySession.size();
    }

    /** Heap that its producers take to remember skipped sequences. */
    public long gapBytes() {
        long[] bytes = {0};
        producersBySession.forEach(producer -> bytes[0] += 2L * Long.BYTES * producer.gapCount());
        return bytes[0];
    }

    /** The user who owns it; empty if none is recorded. */
    public String user() {
        return user;
    }

    public void registerUserEarly(String name) {
        earlyUser = name;
    }

    public String sendingUser() {
        return user.isEmpty() ? earlyUser : user;
    }
}

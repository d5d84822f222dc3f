package io.corduroy.simulation.history;

import io.corduroy.protocol.DestinationName;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;

/** A message as its sender knows it. */
public final class SentMessage {

    /**
     * The attributes that are fixed at the send.
     *
     * @param session the scope of ordering: the session, or its unit of work in an XA branch
     * @param colour a property that selectors test
     */
    public record Attributes(
            DestinationName destination,
            String session,
            boolean persistent,
            int priority,
            int colour,
            String group,
            long timeToLiveMs,
            long deliveryDelayMs) {
        /** Separates the session from the branch in {@link #session}. */
        public static final String IN_BRANCH = " in ";

        String sender() {
            int end = session.indexOf(IN_BRANCH);
            return end < 0 ? session : session.substring(0, end);
        }
    }

    final long number;
    final Attributes attributes;
    final Optional<UnitOfWork> unit;
    final long sentTick;
    final long sentAtMs;
    final int partition;

    private int queuePartition;
    final long sentInLife;

    /** The partitions that it was forwarded to, each with its incarnation at the time. */
    final TreeMap<Integer, Long> forwardedInLives = new TreeMap<>();

    /** The queue entries under which it was dispatched as a dead letter. */
    final Set<String> deadLetters = new HashSet<>();

    boolean dispatched;
    /** An application has received it at the destination that it was sent to. */
    boolean seen;

    private Outcome outcome = Outcome.PENDING;
    private long endedTick = Long.MAX_VALUE;

    SentMessage(
            long number,
            Attributes attributes,
            Optional<UnitOfWork> unit,
            long tick,
            long nowMs,
            int partition,
            long life) {
        this.number = number;
        this.attributes = attributes;
        this.unit = unit;
        this.sentTick = tick;
        this.sentAtMs = nowMs;
        this.partition = partition;
        this.sentInLife = life;
    }

    /** Its unique number in the run, from which the body is derived. */
    public long number() {
        return number;
    }

    public Attributes attributes() {
        return attributes;
    }

    public long sentAtMs() {
        return sentAtMs;
    }

    public boolean isTransacted() {
        return unit.isPresent();
    }

    void end(Outcome how, long tick) {
        outcome = how;
        endedTick = tick;
    }

    /** How the send ended, the transaction around it included. */
    Outcome outcome() {
        if (outcome == Outcome.VOID || unit.isEmpty()) {
            return outcome;
        }
        return unit.get().outcome();
    }

    /** Which of its destination's shares on the partition it was sent to. */
    public int queuePartition() {
        return queuePartition;
    }

    public void sentToQueuePartition(int number) {
        queuePartition = number;
    }

    /** Whether no partition that held it has crashed since; otherwise it may be lost unless it is persistent (3.4.10). */
    boolean sawNoCrash(IntToLongFunction life) {
        return sentInLife == life.applyAsLong(partition)
                && forwardedInLives.entrySet().stream().allMatch(to -> to.getValue() == life.applyAsLong(to.getKey()));
    }

    boolean wasConfirmedBefore(long tick) {
        return outcome() == Outcome.CONFIRMED && unit.map(UnitOfWork::endedTick).orElse(endedTick) < tick;
    }

    @Override
    public String toString() {
        return "message " + number + " of " + attributes.session + " (" + attributes.destination + ", priority "
                + attributes.priority
                + (attributes.persistent ? "" : ", non-persistent")
                + (attributes.group.isEmpty() ? "" : ", group " + attributes.group)
                + unit.map(u -> ", " + u).orElse("") + ", " + outcome() + ")";
    }
}

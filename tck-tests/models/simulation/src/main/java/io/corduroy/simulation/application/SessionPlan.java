package io.corduroy.simulation.application;

import io.corduroy.protocol.DestinationName;
import java.util.List;

/**
 * What a session does.
 *
 * @param acknowledges how it acknowledges; {@link Mode#TRANSACTED} also transacts its sends
 * @param sendsTo its destinations; empty if it does not send
 * @param window how many sends may be unconfirmed; 1 for a session that waits for each
 * @param unit how many steps make a transaction, or an acknowledgment in CLIENT mode
 * @param thinkUs how long the application usually takes for one step
 * @param delays whether it sends some messages with a delivery delay or a time to live
 * @param groups whether it sends messages in groups
 * @param mischief one in this many steps is recover, rollback, close of a consumer …
 * @param startUs how long it waits before its first step
 * @param burst whether it sends a fixed number of messages, and how many
 */
public record SessionPlan(
        Mode acknowledges,
        List<DestinationName> sendsTo,
        int window,
        int unit,
        long thinkUs,
        boolean delays,
        boolean groups,
        int mischief,
        long startUs,
        Burst burst) {

    /** Acknowledgment modes. */
    public enum Mode {
        AUTO,
        CLIENT,
        TRANSACTED
    }

    /**
     * A number of messages that a session sends before it stops.
     *
     * @param oneLane whether all are persistent and of one priority
     * @param anyLength whether they may be long or large
     */
    public record Burst(int messages, boolean oneLane, boolean anyLength) {
        /** The session sends messages of any length for as long as the faults last. */
        public static final Burst NONE = new Burst(Integer.MAX_VALUE, false, true);
    }

    /** A session that starts at once and sends no burst. */
    public SessionPlan(
            Mode acknowledges,
            List<DestinationName> sendsTo,
            int window,
            int unit,
            long thinkUs,
            boolean delays,
            boolean groups,
            int mischief) {
        this(acknowledges, sendsTo, window, unit, thinkUs, delays, groups, mischief, 0, Burst.NONE);
    }

    public SessionPlan {
        sendsTo = List.copyOf(sendsTo);
    }
}

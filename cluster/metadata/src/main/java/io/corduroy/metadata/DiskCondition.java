package io.corduroy.metadata;

/**
 * How well a node's disk works, as that node sees it.
 *
 * @param slowestCallMs the longest disk call of the last ten seconds, including one that still runs
 */
public record DiskCondition(State state, int slowestCallMs) {
    /** Also assumed of a node that does not report its disk. */
    public static final DiskCondition HEALTHY = new DiskCondition(State.OK, 0);

    private static final long FAR_FASTER = 4;

    /** What is wrong with a disk. */
    public enum State {
        OK(0),
        /** It was impaired or has failed a call lately, or has no room for another segment. */
        PROBATION(1),
        /** Calls of a second or more take half of the time. */
        SLOW(2),
        /** A call has been running for five seconds. */
        STALLED(3),
        /** Writes keep failing for lack of space. */
        FULL(4),
        /** Writes keep failing for another reason, such as a read-only file system. */
        FAILING(5);

        final int code;

        State(int code) {
            this.code = code;
        }

        static State of(int code) {
            for (State state : values()) {
                if (state.code == code) {
                    return state;
                }
            }
            throw new IllegalArgumentException("unknown disk state " + code);
        }
    }

    /** Whether a leader on this disk serves badly or not at all. */
    public boolean isImpaired() {
        return state != State.OK && state != State.PROBATION;
    }

    /**
     * Whether the difference is worth a change of leader. Slowness and lack of space may be caused by the load, and follow
     * it to the next leader, so a disk on probation is no cure for them.
     */
    boolean isFarBetterThan(DiskCondition other) {
        boolean isFarFaster = slowestCallMs * FAR_FASTER <= other.slowestCallMs;
        return switch (other.state) {
            case OK, PROBATION -> false;
            case SLOW -> state == State.OK && isFarFaster;
            case STALLED -> !isImpaired() && isFarFaster;
            case FULL -> state == State.OK;
            case FAILING -> !isImpaired();
        };
    }
}

package io.corduroy.broker.destination;

import io.corduroy.protocol.destination.OverflowPolicy;

/**
 * The ways in which a message asks for room, and what each does at a limit.
 *
 * <p>Some messages enter a backlog without asking. Those of a commit, of a binding and those that become due have asked when
 * they were sent. Dead letters, expired messages and rewound ones may exceed a limit, because refusing them would lose them.
 */
public enum ArrivalKind {
    /** A send, also one of a transaction or an import, from a client that can wait for room. */
    SEND,

    /** A send that needs its response now: from a Kafka producer or the server's own client. */
    IMMEDIATE_SEND,

    /** A dead letter, or a message of a binding, a move or a relay, from another log partition. It was admitted there. */
    FORWARD,

    /** An operator's move or retry. */
    MOVE;

    /** What happens to a message for which there is no room. */
    enum AtLimit {
        REFUSED,
        WAITS,
        DROPS_OLDEST,
        EXCEEDS
    }

    AtLimit atLimit(OverflowPolicy policy) {
        return switch (this) {
            case SEND, IMMEDIATE_SEND ->
                switch (policy) {
                    case REJECT -> AtLimit.REFUSED;
                    case BLOCK -> AtLimit.WAITS;
                    case DROP_OLDEST -> AtLimit.DROPS_OLDEST;
                };
            case FORWARD -> policy == OverflowPolicy.DROP_OLDEST ? AtLimit.DROPS_OLDEST : AtLimit.EXCEEDS;
            case MOVE -> AtLimit.REFUSED;
        };
    }

    /** Whether a limit with this policy keeps the message out. */
    boolean isStoppedBy(OverflowPolicy policy) {
        AtLimit outcome = atLimit(policy);
        return outcome == AtLimit.REFUSED || outcome == AtLimit.WAITS;
    }
}

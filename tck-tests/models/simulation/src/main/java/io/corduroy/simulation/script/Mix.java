package io.corduroy.simulation.script;

/** Which applications a run has. */
public enum Mix {
    /** JMS applications, and the {@linkplain Feature workloads} that the seed draws. */
    ORDINARY,
    /** The Kafka workload, and in one run of eight a JMS producer and a consumer of other destinations. */
    KAFKA,
    /** Like {@link #ORDINARY}, on a cluster whose nodes are in three zones. */
    ZONES,
    /** A cluster with one partial fault that lasts, and a sender and a receiver for each partition. */
    LASTING,
    /** A group of Kafka's consumer protocol; other applications as in {@link #KAFKA}. */
    CONSUMERS,
    /** A mirror, and transactions of a workload of its own. */
    MIRROR,
    /** OpenWire clients on two gateways. */
    GATEWAY,
    /** Slow OpenWire, AMQP and STOMP workers on a gateway with tiny budgets. */
    OVERLOAD,
    /** Like {@link #ORDINARY}, with so many selective subscriptions that committed and due messages are copied. */
    SELECTORS,
    /** Bindings, and destinations that are deleted after milliseconds; other applications as in {@link #KAFKA}. */
    RULES,

    /** Queues with {@code max-bytes} and messages of mixed sizes, always on a cluster; other applications as in {@link #KAFKA}. */
    LIMITS,

    /** Transactions with shared duplicate IDs and non-persistent sends; other applications as in {@link #KAFKA}. */
    BOOKINGS;

    /** Whether a workload takes the place of most JMS applications. */
    public boolean isOfOneWorkload() {
        return this == KAFKA || this == RULES || this == LIMITS || this == BOOKINGS || this == CONSUMERS;
    }

    /** How much longer than usual faults go on. Compaction leaves records alone for five seconds. */
    public long extraTroubleUs() {
        return this == KAFKA || this == CONSUMERS ? 6_000_000 : 0;
    }

    public boolean has(Feature feature, long seed) {
        return this == KAFKA ? feature == Feature.KAFKA : !isOfOneWorkload() && feature.isIn(seed);
    }
}

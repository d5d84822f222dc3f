package io.corduroy.model;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A rule of the model that a provider does not keep; see tck-tests/model.md. */
enum Deviation {
    /** A rollback or recovery passes the session's prefetched messages to its competitors, out of order. */
    ROLLBACK_RELEASES_PREFETCH,
    /** A group moves on while its earlier messages are prefetched, unacknowledged or waiting for redelivery. */
    GROUP_MOVES_EARLY,
    /** A consumer keeps prefetching while its connection is stopped. */
    PREFETCH_WHILE_STOPPED,
    /** A recovery counts the oldest prefetched message as failed. With priorities, and so beside a sentinel, automatic listeners do not fail. */
    RECOVER_COUNTS_PREFETCH,
    /** Messages that come back from individual acknowledgment are not counted as delivered. */
    INDIVIDUAL_UNCOUNTED,
    /**
     * A recovery in individual mode does not say which messages were seen, so a broker either has {@link #DELAY_HOLDS_PREFETCH} or
     * takes all but one for unseen. Those come back at once, and their groups may move, in order.
     */
    INDIVIDUAL_UNSEEN,
    /** A redelivery delay applies to prefetched messages too, so later ones pass them. */
    DELAY_HOLDS_PREFETCH,
    /** Among competing consumers, a group passes earlier messages outside it. */
    GROUP_PASSES_OTHERS,
    /** A group whose consumer is busy or stopped holds up the messages behind it. */
    GROUP_BLOCKS_OTHERS,
    /** A shared non-durable subscription is deleted after its last close has returned. The driver takes a new name. */
    SHARED_ENDS_LATE,
    /** What a closed consumer leaves behind loses its order and its delivery count. */
    CLOSE_FORGETS,
    /**
     * The part of that which Classic's client causes. It counts and delays its rollbacks itself, so a close forgets them. A
     * closing session names only one consumer's last message, so what the others hold unacknowledged may not count.
     */
    CLOSE_FORGETS_ROLLBACKS,
    /** A listener's rollback races with the connection's stop and start. The driver keeps the two apart. */
    ROLLBACK_RACES_STOP,
    /** Without a window, a listener asks for no further message after a rollback while it was stopped. The driver avoids that. */
    STOPPED_ROLLBACK_STALLS,
    /** A listener's rollback blocks a session that has other consumers. Such listeners do not fail. */
    ROLLBACK_BLOCKS_SESSION,
    /** A DUPS_OK_ACKNOWLEDGE listener that fails does not get its message again. Such listeners do not fail. */
    DUPS_OK_DROPS_FAILED,
    /** Starting a connection ends a blocking redelivery delay, out of order. The driver does not stop then. */
    START_ENDS_DELAY,
    /** Closing a consumer returns what its session holds. The driver closes the connection with it. */
    CONSUMER_CLOSE_RECOVERS,
    /** The client recovers from its own buffer, so the broker neither delays nor counts that. */
    RECOVERS_LOCALLY,
    /** A listener's exception returns its message as unseen, behind the prefetch. In individual mode it returns nothing. */
    EXCEPTION_RELEASES,
    /** A closed consumer stays subscribed until its messages are settled. The driver settles them after the close. */
    CLOSE_DEFERRED,
    /** A rollback starts the consumers of a stopped connection. The driver stops receivers again, and spares listeners. */
    ROLLBACK_STARTS,
    /** A reordered batch with the count of a range is taken for that range. As many messages may be lost as were out of order. */
    RANGE_FITS_BY_CHANCE,
    /** With priorities, a close outside a transaction counts the messages that an unacknowledged one has passed. */
    CLOSE_CHARGES_PASSED,
    /**
     * With individual acknowledgments in a transaction, the next transaction may take what a rollback during a failover returns. Its
     * start also cancels the closes that waited for that rollback, so the driver closes the session.
     */
    FAILOVER_ROLLBACK_CONSUMES,
    /**
     * After a recovery the client leaves deliveries unreported, which can use up a small prefetch. Such individually acknowledging
     * listeners do not fail, and after a failover an idle session acknowledges.
     */
    RECOVER_HIDES_DELIVERIES,
    /** Without prefetch, a consumer's first {@code receive} can hang if the connection fails just then. The driver waits with it. */
    FIRST_PULL_RACES_FAILOVER,
    /**
     * With failover, what arrives during a listener's redelivery delay is taken for a duplicate and rejected, if a close or a reconnect
     * drops it from the session's buffer.
     */
    DELAY_BURIES_PREFETCH,
    /** Without the duplicate check, a message that was on its way to a listener or receiver at a failover arrives from both sockets. */
    UNCHECKED_COPY_REPEATS,
    /** The timer for lazy acknowledgments also acknowledges the message that a listener is about to fail on. */
    TIMER_ACKNOWLEDGES_CURRENT,
    /**
     * When a transaction that a failover has interrupted rolls back, the client drops its prefetch without releasing it, or releases
     * it without dropping it. A stalled session is then reopened, and its commits may consume nothing.
     */
    FAILOVER_SPLITS_PREFETCH,
    /** A failover fails every call that awaits a response. The driver replaces the connection, and repeats what it was opening. */
    FAILOVER_FAILS_CALLS;

    /** The given deviations, without those that {@code model.strict} names, which shows that a provider needs them. */
    static Set<Deviation> unlessStrict(Deviation... deviations) {
        String strict = System.getProperty("model.strict");
        List<Deviation> judged = strict == null
                ? List.of()
                : Stream.of(strict.split(",")).map(Deviation::valueOf).toList();
        return Stream.of(deviations)
                .filter(deviation -> !judged.contains(deviation))
                .collect(Collectors.toSet());
    }
}

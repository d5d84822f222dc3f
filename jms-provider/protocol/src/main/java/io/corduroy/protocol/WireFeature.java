package io.corduroy.protocol;

/** What a peer of each {@link ProtocolVersion} supports. Code asks for a feature instead of comparing versions. */
public enum WireFeature {
    LAYOUTS(2),
    ADDED_PARTITIONS(2),
    ROUTING(2),
    OPAQUE_FIELDS(2),
    MARKED_RELEASES(2),
    PROCESSING_REPORTS(2),
    SUSPENSION(2),
    ADMIN_SERVICE(2),
    CHANNELS(2),
    CLOCK(2),
    SEND_WINDOW(2),
    KEPT_TOPICS(2),
    WIDE_STREAMS(3),
    GATHERING(3),
    RESTORES(3),
    AWAITING_ROOM(3),
    RECEIPTS(3),
    ORDERED_REDELIVERY(3),
    REOPENED_SUBSCRIPTIONS(3),
    SEND_RUNS(3),
    SHARED_MESSAGE_IDS(3),
    TOKEN_RENEWAL(3),
    BROWSE_OPTIONS(3),
    ROW_PAGES(3),
    SERVER_HEARTBEAT(3),
    HISTORIES(4),
    /** The client removes the foreign header from a message that it forwards. */
    FOREIGN_HEADERS(4),
    /** The server checks who owns a temporary destination, whose name a client may therefore choose. */
    CHOSEN_TEMPORARIES(4),
    /** Opens and closes are answered before their records are committed. */
    EARLY_RESPONSES(4),
    /** The server keeps a socket without channels on request. */
    KEPT_SOCKETS(4),
    OWN_USER_IDS(4),
    /** A credit of 0 asks the leader to announce the next message. */
    WATCHES(5),
    /** A consumer limits the bytes that it is sent, and can withdraw credit. */
    BYTE_LIMITS(5),
    /** A delivery says whether its count includes one that may not have happened. */
    PRESUMED_DELIVERIES(5),
    /** The client says when it binds a consumer queue for a reader, and not for a send. */
    BINDING_PURPOSE(5),
    /** The client gives up the IDs of idle destinations on request. */
    IDLE_DELETION(5),
    /** The client reconnects with the proof of its login, and asks again while its password waits for the check. */
    LOGIN_PROOFS(5),
    /** A browser can ask for the delayed messages. */
    DELAYED_BROWSING(6),
    /** The client expects a purge to remove the delayed messages too. */
    DELAYED_PURGES(6),
    /** The client knows that the result of a move can say that it stopped at the target's limit. */
    PARTIAL_MOVES(7),
    /** A client that cannot keep a blocked message has it stored beyond the limit, and waits afterwards. */
    EXCEEDED_LIMITS(7),
    /** The server announces the pauses of a rate limit. A gateway applies that limit itself. */
    ANNOUNCED_THROTTLING(7),
    /** The server takes receipts on a second socket. */
    BYPASSES(8),
    /** A resuming client names how far it has seen the log. */
    LOG_POINTS(9),
    /** The server says whether it keeps its data in memory. */
    IN_MEMORY_FLAG(9),
    /** A gateway can ask whether a destination has room, before it grants credit. */
    ROOM_CHECKS(9);

    private final int since;

    WireFeature(int since) {
        this.since = since;
    }

    public boolean isIn(int version) {
        return version >= since;
    }
}

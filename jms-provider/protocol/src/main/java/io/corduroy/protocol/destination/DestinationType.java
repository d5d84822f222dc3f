package io.corduroy.protocol.destination;

/** The kinds of destination that {@link SettingTable} distinguishes. */
public enum DestinationType {
    /** A queue that is not temporary. */
    QUEUE("queue"),

    /** A topic of none of the other types. */
    TOPIC("topic"),

    /** A topic with the setting {@code stream}. */
    STREAM("stream"),

    /** The topic that holds the subscriptions to a pattern. */
    WILDCARD("wildcard"),

    /** A temporary queue. */
    TEMPORARY_QUEUE("temporary queue"),

    /** A temporary topic. */
    TEMPORARY_TOPIC("temporary topic");

    private final String noun;

    DestinationType(String noun) {
        this.noun = noun;
    }

    /** Its name in messages and in the manual. */
    public String noun() {
        return noun;
    }
}

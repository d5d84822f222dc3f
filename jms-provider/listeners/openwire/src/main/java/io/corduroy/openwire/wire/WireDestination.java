package io.corduroy.openwire.wire;

import java.util.Arrays;
import java.util.List;

/** A destination as a client names it. The name is not validated, and may be a comma-separated list. */
public record WireDestination(Kind kind, String name) {
    private static final String ADVISORY = "ActiveMQ.Advisory.";
    private static final String TEMP_QUEUES = ADVISORY + "TempQueue";
    private static final String TEMP_TOPICS = ADVISORY + "TempTopic";

    /** In the order of their type numbers. */
    public enum Kind {
        QUEUE,
        TOPIC,
        TEMPORARY_QUEUE,
        TEMPORARY_TOPIC
    }

    public boolean isTemporary() {
        return kind == Kind.TEMPORARY_QUEUE || kind == Kind.TEMPORARY_TOPIC;
    }

    /** Whether this is an advisory topic, or a list with one. */
    public boolean isAdvisory() {
        return kind == Kind.TOPIC
                && name.contains(ADVISORY)
                && members().stream().anyMatch(member -> member.startsWith(ADVISORY));
    }

    /** Whether this names only the advisory topics of temporary destinations, which clients watch by default. */
    public boolean isTemporariesAdvisory() {
        return isAdvisory() && List.of(TEMP_QUEUES, TEMP_TOPICS).containsAll(members());
    }

    /** The topic on which this temporary destination is announced. */
    WireDestination advisoryTopic() {
        return new WireDestination(Kind.TOPIC, kind == Kind.TEMPORARY_QUEUE ? TEMP_QUEUES : TEMP_TOPICS);
    }

    private List<String> members() {
        return Arrays.stream(name.split(",", -1))
                .map(member -> member.trim().replace("topic://", ""))
                .toList();
    }
}

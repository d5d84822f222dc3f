package io.corduroy.protocol;

import java.util.regex.Pattern;

/** Arguments of administrative commands; those of one name mean the same in all commands of a group. */
public enum AdminArgument {
    /** A queue or topic. */
    NAME("name", Type.DESTINATION, "Name of the queue or topic."),
    /** Deleting in spite of everything. */
    FORCE("force", Type.FLAG, "Delete it with its messages and subscriptions, and close its consumers."),
    /** Which ones to list. */
    PATTERN("pattern", Type.TEXT, "Only names that match, where * matches any characters."),
    /** The topic of a subscription. */
    TOPIC("topic", Type.DESTINATION, "Name of the topic."),
    /** A subscription. */
    SUBSCRIPTION("subscription", Type.TEXT, "Name of the subscription."),
    /** Part of the identity of a subscription. */
    CLIENT_ID("client-id", Type.TEXT, "Client ID of the subscription, if it has one."),
    /** Kind of a subscription. */
    SHARED("shared", Type.FLAG, "A shared subscription, which allows several consumers."),
    /** Kind of a subscription. */
    NO_LOCAL("no-local", Type.FLAG, "Exclude messages sent with the same client ID."),
    /** Which messages. */
    SELECTOR("selector", Type.RESTRICTION, "Only messages that match this JMS selector."),
    /** How many messages. */
    LIMIT("limit", Type.COUNT, "Maximum number of rows or messages."),
    /** Where messages come from. */
    FROM("from", Type.DESTINATION, "Source queue."),
    /** Where messages go. */
    TO("to", Type.DESTINATION, "Target queue; messages are appended to it."),
    /** Which branch. */
    BRANCH("branch", Type.BRANCH, "XA branch ID, as shown by \"transaction list\"."),
    /** Which node. */
    NODE("node", Type.COUNT, "Node ID."),
    /** The other way round. */
    UNDO("undo", Type.FLAG, "Cancel the drain or the decommissioning."),
    /** Which partition. */
    PARTITION("partition", Type.COUNT, "Partition number."),
    /** Where copies go. */
    NODES("to", Type.NODES, "IDs of the nodes that hold the replicas, preferred leader first: 4,2,3."),
    /** Fewer copies. */
    FEWER("force", Type.FLAG, "Proceed even if this lowers the replication factor."),
    /** What a backup is called. */
    LABEL("label", Type.FILE_NAME, "Name of the backup directory to create under node.backups."),
    /** Whom an access rule applies to. */
    PRINCIPAL(
            "principal",
            Type.TEXT,
            "user:NAME, group:NAME, role:NAME, user:* (every authenticated user) or anonymous."),
    /** What is granted. */
    RIGHTS(
            "rights",
            Type.TEXT,
            "Comma-separated: send, consume, browse, create, manage (with --on), or monitor, recover, admin."),
    /** Where it is granted. */
    ON("on", Type.TEXT, "queue:NAME, topic:NAME, NAME (both) or temporary:*, where * matches any characters."),
    /** A role. */
    ROLE("role", Type.TEXT, "Name of the role."),
    /** A user's limit. */
    MAX_CONNECTIONS("connections", Type.TEXT, "Connections per user and node; none removes the limit."),
    /** A user's limit. */
    MAX_RATE("rate", Type.TEXT, "Messages sent per second, user and node; none removes the limit."),
    /** Which connection. */
    CONNECTION("connection", Type.TEXT, "Connection ID, as shown by \"connection list\"."),
    /** A consumer group. */
    GROUP("group", Type.TEXT, "ID of the consumer group."),
    /** Where a group continues. */
    POSITION("position", Type.RESTRICTION, "earliest, latest, an offset or an ISO-8601 time."),
    /** Which offsets. */
    ONLY_TOPIC("topic", Type.DESTINATION, "Only this stream. In a reset, it may be new to the group."),
    /** Which offsets. */
    ONLY_STREAM_PARTITION("stream-partition", Type.RESTRICTION, "Only this partition of each stream, from 0."),
    /** Which connections to list. */
    CLIENT("client", Type.TEXT, "Only connections whose ID, client ID, user or address contains this text."),
    /** Count only. */
    DRY_RUN("dry-run", Type.FLAG, "Show what would be done and change nothing."),
    /** How many log partitions. */
    PARTITION_COUNT("partition-count", Type.COUNT, "Total number of log partitions, including the existing ones."),
    /** How many replicas. */
    FACTOR("factor", Type.COUNT, "Number of replicas of each partition."),
    /** A position in a stream. */
    AT(
            "at",
            Type.TEXT,
            "Also show the offset of this position: earliest, latest, or a time such as 2026-03-01T08:00:00Z."),
    /** Which dead letters. */
    ONLY_TO("only-to", Type.DESTINATION, "Only messages that were originally sent to this queue."),
    /** Where a rewind goes back to. */
    REWIND_TO("to", Type.POINT, "Required: " + ReplayPoint.FORMS + "."),
    /** Which partition of a stream is rewound. */
    REWIND_PARTITION("stream-partition", Type.RESTRICTION, "Only this partition of the stream, counted from 0."),
    /** What a fork is called. */
    FORK_NAME("new", Type.DESTINATION, "Name of the queue to create."),
    /** Where a fork starts. */
    FORK_FROM(
            "from",
            Type.POINT,
            "Take all messages, consumed or not, from earliest, a time, an age or a JMSMessageID. Default: the unconsumed ones."),
    /** Validate only. */
    CHECK("check", Type.FLAG, "Only check that the source allows it now; count and change nothing."),
    /** Which message. */
    MESSAGE_ID("id", Type.MESSAGE_ID, "JMSMessageID.");

    private enum Type {
        POINT,
        MESSAGE_ID,
        TEXT,
        /** Text that limits a change. A blank one, as from an unset shell variable, must not mean "all". */
        RESTRICTION,
        DESTINATION,
        FLAG,
        COUNT,
        BRANCH,
        FILE_NAME,
        NODES
    }

    private static final Pattern NODE_LIST = Pattern.compile("[1-9][0-9]{0,4}(,[1-9][0-9]{0,4}){0,255}");
    private static final Pattern FILE_NAME = Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9._-]{0,99}");

    private final String key;
    private final Type type;
    private final String description;

    AdminArgument(String key, Type type, String description) {
        this.key = key;
        this.type = type;
        this.description = description;
    }

    /** The name in commands. */
    public String key() {
        return key;
    }

    /** What it is for, in a sentence. */
    public String description() {
        return description;
    }

    /** Whether it is true or false. */
    public boolean isFlag() {
        return type == Type.FLAG;
    }

    /** Whether it names a queue or topic, and with it a partition. */
    boolean isDestination() {
        return type == Type.DESTINATION;
    }

    void check(String value) throws InvalidArgumentException {
        switch (type) {
            case TEXT -> {}
            case RESTRICTION -> {
                if (value.isBlank()) {
                    throw new InvalidArgumentException("argument \"" + key + "\" is empty; give it a value or omit it");
                }
            }
            case POINT -> require(ReplayPoint.parse(value).isPresent(), value, ReplayPoint.FORMS);
            case MESSAGE_ID ->
                require(
                        MessageIdentity.parse(value).isPresent(),
                        value,
                        "a JMSMessageID such as ID:5f3a91c0d2e4b687-12-340");
            case DESTINATION ->
                require(
                        !value.isEmpty() && value.length() <= DestinationName.MAX_NAME_LENGTH,
                        value,
                        "a name of 1 to " + DestinationName.MAX_NAME_LENGTH + " characters");
            case FLAG -> require(value.equals("true") || value.equals("false"), value, "true or false");
            case BRANCH -> BranchId.parse(value);
            case FILE_NAME ->
                require(
                        FILE_NAME.matcher(value).matches(),
                        value,
                        "up to 100 letters, digits, dots, dashes and underscores, not starting with a dot");
            case NODES -> require(NODE_LIST.matcher(value).matches(), value, "up to 256 node IDs, separated by commas");
            case COUNT -> require(SettingText.parseNumber(value).orElse(0) > 0, value, "a number from 1");
        }
    }

    private void require(boolean allowed, String value, String what) throws InvalidArgumentException {
        if (!allowed) {
            throw new InvalidArgumentException("argument \"" + key + "\" is \"" + value + "\"; allowed: " + what);
        }
    }
}

package io.corduroy.protocol.admin;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.protocol.value.MessageAddress;
import io.corduroy.protocol.value.MessageIdentity;
import io.corduroy.protocol.value.SettingText;
import io.corduroy.protocol.value.ZoneName;
import java.util.regex.Pattern;

/** Arguments of administrative commands. A name has the same meaning in all commands of a group. */
public enum AdminArgument {
    NAME("name", Type.DESTINATION, "Name of the queue or topic."),
    FORCE(
            "force",
            Type.FLAG,
            "Delete it even if it has consumers, and close them. A queue or topic with messages or subscriptions needs it too."),
    PATTERN("pattern", Type.TEXT, "Only names that match, where * matches any characters."),
    TOPIC("topic", Type.DESTINATION, "Name of the topic."),
    SUBSCRIPTION("subscription", Type.TEXT, "Name of the subscription."),
    CLIENT_ID("client-id", Type.TEXT, "Client ID of the subscription, if it has one."),
    SHARED("shared", Type.FLAG, "A shared subscription, which allows several consumers."),
    NO_LOCAL("no-local", Type.FLAG, "Exclude messages sent with the same client ID."),
    SELECTOR("selector", Type.RESTRICTION, "Only messages that match this JMS selector."),
    MESSAGES(
            "messages",
            Type.MESSAGES,
            "Only these messages: their addresses, as shown by \"message peek\", separated by commas."),
    LIMIT("limit", Type.COUNT, "Maximum number of rows or messages."),
    FROM("from", Type.DESTINATION, "Source queue, or " + SubscriptionAddress.FORM + "."),
    TO("to", Type.DESTINATION, "Target queue or subscription; messages are appended to it."),
    BRANCH(
            "branch",
            Type.BRANCH,
            "XA branch ID, as shown by \"transaction list\". A rollback also takes kafka:TRANSACTIONAL_ID."),
    NODE("node", Type.COUNT, "Node ID."),
    UNDO("undo", Type.FLAG, "Cancel the drain or the decommissioning."),
    PARTITION("partition", Type.COUNT, "Partition number."),
    HELD("held", Type.FLAG, "Also streams that have a partition, but not their home, on the log partition."),
    NODES("to", Type.NODES, "IDs of the nodes that hold the replicas, preferred leader first: 4,2,3."),
    FEWER(
            "force",
            Type.FLAG,
            "Proceed even if this lowers the replication factor or makes a quorum depend on one zone."),
    LABEL("label", Type.FILE_NAME, "Name of the backup directory to create under node.backups."),
    PRINCIPAL(
            "principal",
            Type.TEXT,
            "user:NAME, group:NAME, role:NAME, user:* (every authenticated user) or anonymous."),
    RIGHTS(
            "rights",
            Type.TEXT,
            "Comma-separated. With --on: send, consume, browse, create, manage, describe, use-group, describe-group, delete-group, use-transactional-id, describe-transactional-id. Without: monitor, recover, admin."),
    ON(
            "on",
            Type.TEXT,
            "queue:NAME, topic:NAME, NAME (both) or temporary:*, where * matches any characters. For groups and transactional IDs: NAME, PREFIX* or *."),
    ROLE("role", Type.TEXT, "Name of the role."),
    MAX_CONNECTIONS("connections", Type.TEXT, "Connections per user and node; none removes the limit."),
    MAX_RATE("rate", Type.TEXT, "Messages sent per second, user and node; none removes the limit."),
    CONNECTION("connection", Type.TEXT, "Connection ID, as shown by \"connection list\"."),
    GROUP("group", Type.TEXT, "ID of the consumer group."),
    POSITION("position", Type.RESTRICTION, "earliest, latest, an offset, a date or an ISO-8601 time."),
    ONLY_TOPIC("topic", Type.DESTINATION, "Only this stream. In a reset, it may be new to the group."),
    ONLY_STREAM_PARTITION("stream-partition", Type.RESTRICTION, "Only this partition of each stream, from 0."),
    CLIENT("client", Type.TEXT, "Only connections whose ID, client ID, user or address contains this text."),
    DRY_RUN("dry-run", Type.FLAG, "Show what would be done and change nothing."),
    PARTITION_COUNT("partition-count", Type.COUNT, "Total number of log partitions, including the existing ones."),
    FACTOR("factor", Type.COUNT, "Number of replicas of each partition."),
    AT(
            "at",
            Type.TEXT,
            "Also show the offset of this position: earliest, latest, a date, or a time such as 2026-03-01T08:00:00Z."),
    ONLY_TO("only-to", Type.DESTINATION, "Only messages that came from this queue or subscription."),
    REWIND_TO("to", Type.POINT, "Required: " + ReplayPoint.FORMS + "."),
    REWIND_PARTITION("stream-partition", Type.RESTRICTION, "Only this partition of the stream, counted from 0."),
    FORK_NAME("new", Type.DESTINATION, "Name of the queue to create."),
    FORK_FROM(
            "from",
            Type.POINT,
            "Take all messages, consumed or not, from earliest, a time, an age or a JMSMessageID. Default: the unconsumed ones."),
    CHECK("check", Type.FLAG, "Only check that the source allows it now; count and change nothing."),
    MESSAGE_ID("id", Type.MESSAGE_ID, "JMSMessageID."),
    BEFORE(
            "before",
            Type.RESTRICTION,
            "The first position to keep: an offset, a date, a time such as 2026-03-01T08:00:00Z, or latest to keep nothing."),
    ZONE("zone", Type.ZONE, "A zone, as in node.zone; none removes the preference."),
    MIRROR("mirror", Type.TEXT, "ID of the mirror, as shown by \"mirror list\"."),
    UNREAD("unread", Type.FLAG, "Delete a stream even if it has unread records, but not if it has subscriptions."),
    USER("name", Type.TEXT, "Name of the user."),
    PASSWORD("password", Type.SECRET, "The new password."),
    GENERATE("generate", Type.FLAG, "Make a random password and return it, once. Its logins need no slow hash."),
    HASH("hash", Type.SECRET, "Instead of a password: what follows the colon in a users file."),
    SCRAM("scram", Type.FLAG, "Also store keys for Kafka clients that use SCRAM. Default: only if the user has them."),
    KEEP_OLD("keep-old", Type.FLAG, "Let the present password work too, until \"user drop-old\"."),
    OF_USER("of-user", Type.RESTRICTION, "Only connections of this user."),
    ADDRESS("address", Type.RESTRICTION, "Only connections from this IP address, as shown by \"connection list\"."),
    MATCHING("pattern", Type.RESTRICTION, "Names to consider, where * matches any characters."),
    IDLE("idle", Type.DURATION, "How long each must have been unused, such as 30d."),
    IF_IDLE("if-idle", Type.DURATION, "Delete it only if it has been unused for this long, such as 30d."),
    WITH_MESSAGES("with-messages", Type.FLAG, "Delete an idle one even if it holds messages."),
    LOG_LEVEL("level", Type.LOG_LEVEL, "error, warn, info, debug or trace; reset restores the configured level."),
    LOGGER("logger", Type.RESTRICTION, "Only this package or class, such as io.corduroy.replication."),
    FOR("for", Type.DURATION, "How long the level lasts, up to 1d. Default: 15m. A restart also ends it."),
    ONLY_NODE("node", Type.COUNT, "Only this node. Default: all that are online."),
    QUEUE("queue", Type.DESTINATION, "Name of the queue."),
    DELAYED_ONLY("delayed", Type.FLAG, "Only messages that wait for a delivery or redelivery delay."),
    AVAILABLE_ONLY("available-only", Type.FLAG, "Leave delayed messages. A purge with a limit leaves them too."),
    UNSET(
            "unset",
            Type.RESTRICTION,
            "Settings that take their values from the configuration again, separated by commas."),
    REPLACE("replace", Type.FLAG, "If the binding exists, change its selector without missing a message."),
    OVERRIDE_UNKNOWN(
            "override-unknown",
            Type.FLAG,
            "Also change configured settings whose values date from before cluster level 7, and may come from a command.");

    private enum Type {
        POINT,
        MESSAGE_ID,
        MESSAGES,
        TEXT,
        /** Text that no log or error message may show. */
        SECRET,
        /** Text that limits a change. A blank one, as from an unset shell variable, must not mean "all". */
        RESTRICTION,
        DESTINATION,
        FLAG,
        COUNT,
        BRANCH,
        FILE_NAME,
        NODES,
        ZONE,
        DURATION,
        LOG_LEVEL
    }

    private static final long MAX_DURATION_MS = 36_500 * 86_400_000L;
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

    /** The argument's name in commands. */
    public String key() {
        return key;
    }

    /** The help text. */
    public String description() {
        return description;
    }

    /** Whether the value is a boolean. */
    public boolean isFlag() {
        return type == Type.FLAG;
    }

    /** Whether the value must not be shown. */
    public boolean isSecret() {
        return type == Type.SECRET;
    }

    /** Whether the value names a queue or topic, which determines the partition. */
    boolean isDestination() {
        return type == Type.DESTINATION;
    }

    void check(String value) throws InvalidArgumentException {
        switch (type) {
            case TEXT, SECRET -> {}
            case RESTRICTION -> {
                if (value.isBlank()) {
                    throw new InvalidArgumentException("argument \"" + key + "\" is empty; give it a value or omit it");
                }
            }
            case POINT -> require(ReplayPoint.parse(value).isPresent(), value, ReplayPoint.FORMS);
            case MESSAGE_ID ->
                require(MessageIdentity.isMessageId(value), value, "a JMSMessageID such as ID:5f3a91c0d2e4b687-12-340");
            case MESSAGES ->
                require(
                        !MessageAddress.parseAll(value).isEmpty(),
                        value,
                        "1 to " + MessageAddress.MAX_PER_REQUEST
                                + " addresses such as 0:4:339:5f3a91c0, separated by commas");
            case DESTINATION ->
                require(
                        !value.isEmpty() && value.length() <= DestinationName.MAX_NAME_LENGTH,
                        value,
                        "a name of 1 to " + DestinationName.MAX_NAME_LENGTH + " characters");
            case FLAG -> require(value.equals("true") || value.equals("false"), value, "true or false");
            case BRANCH -> {
                if (KafkaTransactionName.idIn(value).isEmpty()) {
                    BranchId.parse(value);
                }
            }
            case FILE_NAME ->
                require(
                        FILE_NAME.matcher(value).matches(),
                        value,
                        "up to 100 letters, digits, dots, dashes and underscores, not starting with a dot");
            case NODES -> require(NODE_LIST.matcher(value).matches(), value, "up to 256 node IDs, separated by commas");
            case ZONE -> require(ZoneName.isValid(value) || value.equals(ZoneName.NONE), value, ZoneName.FORM);
            case DURATION -> {
                long ms = SettingText.parseDurationMs(value).orElse(0);
                require(ms >= 1_000 && ms <= MAX_DURATION_MS, value, "1s to 36500d (units: ms, s, m, h, d)");
            }
            case LOG_LEVEL ->
                require(
                        value.matches("error|warn|info|debug|trace|reset"),
                        value,
                        "error, warn, info, debug, trace or reset");
            case COUNT -> {
                long number = SettingText.parseNumber(value).orElse(0);
                boolean isId = this == NODE || this == ONLY_NODE || this == PARTITION;
                boolean isInt = number <= Integer.MAX_VALUE && value.equals(value.strip());
                require(number > 0 && (isInt || !isId), value, "a number from 1" + (isId ? " to 2147483647" : ""));
            }
        }
    }

    private void require(boolean allowed, String value, String what) throws InvalidArgumentException {
        if (!allowed) {
            throw new InvalidArgumentException("argument \"" + key + "\" is \"" + value + "\"; allowed: " + what);
        }
    }
}

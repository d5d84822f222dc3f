package io.corduroy.protocol.group;

import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.field.FieldInput;
import io.corduroy.protocol.field.FieldOutput;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * What a heartbeat of Kafka's consumer protocol has besides its member and epoch. An absent field is unchanged.
 *
 * @param owned {@linkplain MemberPartition#withoutName without names}
 * @param topics all topics of the subscription, if the coordinator has responded with {@link GroupError#TOPICS_REQUIRED}
 */
public record ConsumerHeartbeat(
        Optional<List<String>> names,
        Optional<String> pattern,
        Optional<String> assignor,
        Optional<List<MemberPartition>> owned,
        Optional<List<TopicSize>> topics) {
    public static final ConsumerHeartbeat UNCHANGED = new ConsumerHeartbeat(
            Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    /** The epoch with which a member joins. */
    public static final int JOIN = 0;

    public static final int LEAVE = -1;

    /** The epoch of a static member that has stopped, and keeps its partitions until its session times out. */
    public static final int AWAY = -2;

    /** Of a member ID or an instance ID. */
    public static final int MAX_ID_LENGTH = 255;

    public static final int MAX_SESSION_TIMEOUT_MS = 1_800_000;

    private static final Pattern TOPIC_NAME = Pattern.compile("[\\w.-]{1,249}");

    /** 16 bytes in Base64. */
    private static final Pattern TOPIC_ID = Pattern.compile("[\\w-]{21}[AQgw]");

    /**
     * The result of looking up a topic.
     *
     * @param partitions 0 if it does not exist, and negative if the look-up failed
     */
    public record TopicSize(String name, String id, int partitions) {
        public static TopicSize missing(String name) {
            return new TopicSize(name, "", 0);
        }

        public static TopicSize unknown(String name) {
            return new TopicSize(name, "", -1);
        }
    }

    public ConsumerHeartbeat withSubscription(MemberSubscription wanted) {
        return new ConsumerHeartbeat(
                Optional.of(wanted.names()),
                Optional.of(wanted.pattern()),
                Optional.of(wanted.assignor()),
                owned,
                topics);
    }

    public ConsumerHeartbeat withOwned(Collection<MemberPartition> partitions) {
        return new ConsumerHeartbeat(
                names,
                pattern,
                assignor,
                Optional.of(
                        partitions.stream().map(MemberPartition::withoutName).toList()),
                topics);
    }

    public ConsumerHeartbeat withTopics(List<TopicSize> found) {
        return new ConsumerHeartbeat(names, pattern, assignor, owned, Optional.of(found));
    }

    /** A member whose rebalance timeout is negative keeps its earlier one. An optional field is a list of at most one. */
    public GroupRequest request(String group, int epoch, GroupMember member) {
        ByteBuffer bytes = new FieldOutput()
                .list(names.stream().toList(), (out, all) -> out.list(all, FieldOutput::string))
                .list(pattern.stream().toList(), FieldOutput::string)
                .list(assignor.stream().toList(), FieldOutput::string)
                .list(owned.stream().toList(), MemberPartition::write)
                .list(
                        topics.stream().toList(),
                        (out, all) -> out.list(
                                all,
                                (same, each) ->
                                        out.string(each.name).string(each.id).number(each.partitions)))
                .finish();
        return GroupRequest.of(GroupRequest.Operation.CONSUMER_HEARTBEAT, group, epoch, member.withAssignment(bytes));
    }

    /**
     * Reads a {@link #request}.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static ConsumerHeartbeat of(GroupRequest request) {
        GroupMember member = request.member();
        if (Math.max(member.id().length(), member.instanceId().length()) > MAX_ID_LENGTH
                || member.sessionTimeoutMs() > MAX_SESSION_TIMEOUT_MS) {
            throw new IllegalArgumentException("a heartbeat's member has too long an ID or session timeout");
        }
        FieldInput in = new FieldInput(member.assignment().slice(), "a heartbeat");
        return new ConsumerHeartbeat(
                optional(in, () -> in.list(() -> topicName(in))),
                optional(in, in::string),
                optional(in, in::string),
                optional(in, () -> MemberPartition.read(in)),
                optional(in, () -> in.list(() -> topicSize(in))));
    }

    private static <T> Optional<T> optional(FieldInput in, Supplier<T> reader) {
        return in.number() == 0 ? Optional.empty() : Optional.of(reader.get());
    }

    private static String topicName(FieldInput in) {
        String name = in.string();
        if (!TOPIC_NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("a heartbeat has an invalid topic name");
        }
        return name;
    }

    private static TopicSize topicSize(FieldInput in) {
        TopicSize size = new TopicSize(topicName(in), in.string(), in.number());
        boolean hasId = size.partitions > 0 ? TOPIC_ID.matcher(size.id).matches() : size.id.isEmpty();
        if (!hasId || size.partitions > QueueLayout.MAX_QUEUE_PARTITIONS) {
            throw new IllegalArgumentException("a heartbeat has an invalid topic ID or partition count");
        }
        return size;
    }
}

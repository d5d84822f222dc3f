package io.corduroy.protocol.group;

import io.corduroy.protocol.field.FieldInput;
import io.corduroy.protocol.field.FieldOutput;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A member of Kafka's consumer protocol (KIP-848), as a {@link GroupMember} carries it. Its one protocol is named after the preferred
 * assignor. Both buffers begin in the classic encoding, so {@link ConsumerProtocol} reads members of either kind.
 *
 * <pre>
 * metadata    classic subscription (names, then matches), number of names, pattern
 * assignment  classic assignment (held), ID of each topic, epoch of each partition (negative under revocation),
 *             epoch, previous epoch, target
 * </pre>
 *
 * @param target what the coordinator wants it to have; only in the response to {@code DESCRIBE}
 */
public record ConsumerMember(
        MemberSubscription subscription, MemberAssignment assignment, List<MemberPartition> target) {

    /** Replaces the protocols and the assignment of a member. */
    public GroupMember into(GroupMember member) {
        ByteBuffer metadata = joined(
                ConsumerProtocol.encodeSubscription(subscription.topics()),
                new FieldOutput().number(subscription.names().size()).string(subscription.pattern()));
        return new GroupMember(
                member.id(),
                member.instanceId(),
                member.clientId(),
                member.host(),
                member.user(),
                member.sessionTimeoutMs(),
                member.rebalanceTimeoutMs(),
                List.of(new NamedBytes(subscription.assignor(), metadata)),
                encodeAssignment());
    }

    private ByteBuffer encodeAssignment() {
        Set<MemberPartition> held = assignment.held().keySet();
        Set<MemberPartition> revoking = new TreeSet<>(assignment.revoking());
        Map<String, String> ids = new TreeMap<>();
        held.forEach(each -> ids.put(each.topic(), each.topicId()));
        FieldOutput out = new FieldOutput();
        ids.values().forEach(out::string);
        assignment.held().forEach((each, since) -> out.number(revoking.contains(each) ? -since : since));
        out.number(assignment.epoch()).number(assignment.previousEpoch());
        return joined(
                ConsumerProtocol.encodeAssignment(
                        held.stream().map(MemberPartition::key).toList()),
                MemberPartition.write(out, target));
    }

    private static ByteBuffer joined(ByteBuffer classic, FieldOutput more) {
        ByteBuffer rest = more.finish();
        return ByteBuffer.allocate(classic.remaining() + rest.remaining())
                .put(classic)
                .put(rest)
                .flip();
    }

    /** Reads what {@link #into} has written. */
    public static ConsumerMember of(GroupMember member) {
        List<GroupOffset.Key> keys = new ArrayList<>();
        FieldInput in = new FieldInput(ConsumerProtocol.readAssignment(member.assignment(), keys), "an assignment");
        Map<String, String> ids = new HashMap<>();
        List<MemberPartition> partitions = new ArrayList<>();
        for (GroupOffset.Key key : keys) {
            partitions.add(new MemberPartition(
                    key.topic(), ids.computeIfAbsent(key.topic(), any -> in.string()), key.partition()));
        }
        NavigableMap<MemberPartition, Integer> held = new TreeMap<>();
        List<MemberPartition> revoking = new ArrayList<>();
        for (MemberPartition each : partitions) {
            int since = in.number();
            held.put(each, Math.abs(since));
            if (since < 0) {
                revoking.add(each);
            }
        }
        return new ConsumerMember(
                subscriptionOf(member.protocols().get(0)),
                new MemberAssignment(in.number(), in.number(), held, revoking),
                MemberPartition.read(in));
    }

    private static MemberSubscription subscriptionOf(NamedBytes protocol) {
        List<String> topics = new ArrayList<>();
        FieldInput in = new FieldInput(ConsumerProtocol.readSubscription(protocol.bytes(), topics), "a subscription");
        int named = in.number();
        return new MemberSubscription(
                topics.subList(0, named), in.string(), topics.subList(named, topics.size()), protocol.name());
    }
}

package io.corduroy.protocol.group;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** Reads and writes the leading fields of Kafka's consumer subscriptions and assignments, which all versions share. */
public final class ConsumerProtocol {
    /** The protocol type of consumers. The metadata of other types is opaque. */
    public static final String TYPE = "consumer";

    private ConsumerProtocol() {}

    /** The topics in a member's metadata, as far as it is well-formed. */
    public static Set<String> subscription(String protocolType, GroupMember member) {
        Set<String> topics = new TreeSet<>();
        if (protocolType.equals(TYPE)) {
            member.protocols().forEach(each -> readSubscription(each.bytes(), topics));
        }
        return topics;
    }

    /** The partitions in a member's assignment, as far as it is well-formed. */
    public static List<GroupOffset.Key> assignment(String protocolType, GroupMember member) {
        List<GroupOffset.Key> partitions = new ArrayList<>();
        if (protocolType.equals(TYPE)) {
            readAssignment(member.assignment(), partitions);
        }
        return partitions;
    }

    /** Returns what follows the topics. */
    static ByteBuffer readSubscription(ByteBuffer bytes, Collection<String> topics) {
        return forEachTopic(bytes, (topic, in) -> topics.add(topic));
    }

    /** Returns what follows the partitions. */
    static ByteBuffer readAssignment(ByteBuffer bytes, Collection<GroupOffset.Key> partitions) {
        return forEachTopic(bytes, (topic, in) -> {
            for (int left = in.getInt(); left > 0; left--) {
                partitions.add(new GroupOffset.Key(topic, in.getInt()));
            }
        });
    }

    private static ByteBuffer forEachTopic(ByteBuffer bytes, BiConsumer<String, ByteBuffer> action) {
        ByteBuffer in = bytes.slice();
        try {
            in.getShort(); // the version
            for (int left = in.getInt(); left > 0; left--) {
                byte[] name = new byte[Short.toUnsignedInt(in.getShort())];
                in.get(name);
                action.accept(new String(name, StandardCharsets.UTF_8), in);
            }
        } catch (BufferUnderflowException expected) {
            // As in Kafka, rejecting malformed metadata is left to the members.
        }
        return in;
    }

    /** The names are ASCII. */
    public static ByteBuffer encodeSubscription(Collection<String> topics) {
        return encode(topics, 0, (topic, out) -> {});
    }

    /** The names are ASCII. */
    public static ByteBuffer encodeAssignment(List<GroupOffset.Key> partitions) {
        Map<String, List<Integer>> byTopic = new TreeMap<>();
        partitions.forEach(each ->
                byTopic.computeIfAbsent(each.topic(), any -> new ArrayList<>()).add(each.partition()));
        return encode(byTopic.keySet(), Integer.BYTES * (byTopic.size() + partitions.size()), (topic, out) -> {
            List<Integer> indexes = Objects.requireNonNull(byTopic.get(topic));
            out.putInt(indexes.size());
            indexes.forEach(out::putInt);
        });
    }

    private static ByteBuffer encode(Collection<String> topics, int moreBytes, BiConsumer<String, ByteBuffer> more) {
        int nameBytes =
                topics.stream().mapToInt(each -> Short.BYTES + each.length()).sum();
        ByteBuffer out = ByteBuffer.allocate(Short.BYTES + Integer.BYTES + nameBytes + moreBytes)
                .putShort((short) 0)
                .putInt(topics.size());
        topics.forEach(each ->
                more.accept(each, out.putShort((short) each.length()).put(each.getBytes(StandardCharsets.US_ASCII))));
        return out.flip();
    }
}

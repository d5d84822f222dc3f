package io.corduroy.protocol.group;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/** Reads the leading fields of Kafka's consumer subscriptions and assignments, which all versions share. */
public final class ConsumerProtocol {
    /** The protocol type of consumers. The metadata of other types is opaque. */
    public static final String TYPE = "consumer";

    private ConsumerProtocol() {}

    /** The topics in a member's metadata, as far as it is well-formed. */
    public static Set<String> subscription(String protocolType, GroupMember member) {
        Set<String> topics = new TreeSet<>();
        member.protocols().forEach(each -> forEachTopic(protocolType, each.bytes(), (topic, in) -> topics.add(topic)));
        return topics;
    }

    /** The partitions in a member's assignment, as far as it is well-formed. */
    public static List<GroupOffset.Key> assignment(String protocolType, GroupMember member) {
        List<GroupOffset.Key> partitions = new ArrayList<>();
        forEachTopic(protocolType, member.assignment(), (topic, in) -> {
            for (int left = in.getInt(); left > 0; left--) {
                partitions.add(new GroupOffset.Key(topic, in.getInt()));
            }
        });
        return partitions;
    }

    private static void forEachTopic(String protocolType, ByteBuffer bytes, BiConsumer<String, ByteBuffer> action) {
        if (!protocolType.equals(TYPE) || bytes.remaining() < Short.BYTES) {
            return;
        }
        ByteBuffer in = bytes.slice().position(Short.BYTES); // after the version
        try {
            for (int left = in.getInt(); left > 0; left--) {
                byte[] name = new byte[Short.toUnsignedInt(in.getShort())];
                in.get(name);
                action.accept(new String(name, StandardCharsets.UTF_8), in);
            }
        } catch (BufferUnderflowException expected) {
            // As in Kafka, rejecting malformed metadata is left to the members.
        }
    }
}

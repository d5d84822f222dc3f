package io.corduroy.protocol.group;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * A member of a group. Buffers are never moved or changed.
 *
 * @param id empty before the coordinator has assigned one
 * @param instanceId empty unless the member is static (KIP-345)
 * @param user set by the coordinator
 * @param protocols the preferred one first
 */
public record GroupMember(
        String id,
        String instanceId,
        String clientId,
        String host,
        String user,
        int sessionTimeoutMs,
        int rebalanceTimeoutMs,
        List<NamedBytes> protocols,
        ByteBuffer assignment) {
    /** No assignment or metadata. */
    public static final ByteBuffer NO_BYTES = ByteBuffer.allocate(0);

    /** The sender of a request from outside the group. */
    public static final GroupMember NONE = named("", "");

    public GroupMember {
        protocols = List.copyOf(protocols);
    }

    /** A reference to a member. */
    public static GroupMember named(String id, String instanceId) {
        return new GroupMember(id, instanceId, "", "", "", 0, 0, List.of(), NO_BYTES);
    }

    public boolean isStatic() {
        return !instanceId.isEmpty();
    }

    /** Empty if the member does not support the protocol. */
    public Optional<ByteBuffer> metadata(String protocol) {
        return protocols.stream()
                .filter(each -> each.name().equals(protocol))
                .map(NamedBytes::bytes)
                .findFirst();
    }

    public GroupMember withIdentity(String newId, String newInstanceId, String newUser) {
        return new GroupMember(
                newId,
                newInstanceId,
                clientId,
                host,
                newUser,
                sessionTimeoutMs,
                rebalanceTimeoutMs,
                protocols,
                assignment);
    }

    public GroupMember withAssignment(ByteBuffer bytes) {
        return new GroupMember(
                id, instanceId, clientId, host, user, sessionTimeoutMs, rebalanceTimeoutMs, protocols, bytes);
    }
}

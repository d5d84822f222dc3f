package io.corduroy.broker.attachment;

import io.corduroy.broker.access.AccessPolicy;
import io.corduroy.broker.access.AuditLog;
import io.corduroy.broker.access.Permissions;
import io.corduroy.broker.access.Right;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Inboxes;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.ClientInstanceId;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One client's permissions on this partition, cached until the policy or the connection changes. */
public final class ClientAccess {
    private static final int CACHED_DESTINATIONS = 64;
    private static final int AUDITED_DENIALS_PER_SECOND = 10;

    private final AttachedClient client;
    private Permissions permissions = Permissions.ALL;
    private long version = -1;
    private AttachedClient.@Nullable LinkSide link;
    /** IDs of destinations that it may send to, each in the slot of its remainder. IDs are never reused. */
    private int @Nullable [] sendable;

    private long auditSecond;
    private int audited;
    private long omitted;

    ClientAccess(AttachedClient client) {
        this.client = client;
    }

    public Permissions permissions(PartitionState state) {
        AccessPolicy policy = state.access().policy();
        if (version != policy.version() || link != client.link) {
            version = policy.version();
            link = client.link;
            permissions = client.instance.isInternal() ? Permissions.ALL : policy.permissionsOf(client.info.subject());
            sendable = null;
        }
        return permissions;
    }

    /** Whether this connection created a temporary destination. */
    public boolean owns(@Nullable Destination destination) {
        return destination != null
                && client.client != null
                && destination.name().kind().isTemporary()
                && destination.owner() == client.client.number();
    }

    /** Whether this connection may give a temporary destination a name: never one with another connection's ID. */
    public boolean mayName(DestinationName name) {
        return hasOwnPrefix(name) || (!client.instance.isInternal() && !ClientInstanceId.isPrefixOf(name.name()));
    }

    /** Whether a destination is another connection's temporary one. */
    public boolean isOthersTemporary(Destination destination) {
        return destination.name().kind().isTemporary()
                && !client.instance.isInternal()
                && !owns(destination)
                && !hasOwnPrefix(destination.name());
    }

    private boolean hasOwnPrefix(DestinationName name) {
        return name.name().startsWith(client.instance.toString());
    }

    /** Whether the owner is this user or is unset. */
    public boolean isOwner(String owner) {
        return owner.isEmpty() || owner.equals(client.info.user());
    }

    public boolean mayDecide(PartitionState state, String branchOwner) {
        return isOwner(branchOwner) || permissions(state).has(Right.RECOVER);
    }

    /** Called for every message; audits a denial. */
    public Optional<String> sendDenial(PartitionState state, Destination destination, long nowMs) {
        Permissions user = permissions(state);
        int slot = Math.floorMod(destination.id(), CACHED_DESTINATIONS);
        if (user.has(Right.ADMIN) || (sendable != null && sendable[slot] == destination.id()) || owns(destination)) {
            return Optional.empty();
        }
        DestinationName name = destination.name();
        Optional<String> denial = name.isInbox() ? inboxDenial(state, name) : user.denial(Right.SEND, name);
        if (denial.isPresent()) {
            auditDenial("Send", denial.get(), nowMs);
            return denial;
        }
        if (sendable == null) {
            sendable = new int[CACHED_DESTINATIONS];
            Arrays.fill(sendable, -1);
        }
        sendable[slot] = destination.id();
        return denial;
    }

    /** A delivery to one subscription needs the manage right on its topic. */
    public Optional<String> inboxDenial(PartitionState state, DestinationName inbox) {
        Subscription recipient = state.subscription(Inboxes.subscriptionIdIn(inbox));
        Permissions user = permissions(state);
        // Anyone can guess the name of an inbox, so the denial does not name the topic.
        return recipient != null
                        && user.has(Right.MANAGE, recipient.destination().name())
                ? Optional.empty()
                : user.deny("the subscription does not exist, or the manage right on its topic is required");
    }

    public void auditDenial(String operation, String reason, long nowMs) {
        if (auditSecond != nowMs / 1_000) {
            auditSecond = nowMs / 1_000;
            audited = 0;
        }
        if (++audited > AUDITED_DENIALS_PER_SECOND) {
            omitted++;
            return;
        }
        audit(
                AuditLog.Outcome.DENIED,
                operation,
                omitted == 0 ? reason : reason + " (" + omitted + " earlier denials omitted)");
        omitted = 0;
    }

    public void audit(AuditLog.Outcome outcome, String operation, String detail) {
        AuditLog.record(outcome, client.info.user(), client.instance.toString(), operation, detail);
    }
}

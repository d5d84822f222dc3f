package io.corduroy.server.access;

import io.corduroy.broker.access.AccessPolicy;
import io.corduroy.broker.access.Subject;
import io.corduroy.server.login.Identity;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** The superusers of a node, the newest policy that its replicas have applied, and what each user consumes. Any thread. */
public final class NodeAccess {
    private final Map<String, Usage> usages = new HashMap<>();
    private volatile List<String> superusers = List.of();
    private volatile AccessPolicy policy = AccessPolicy.NONE;

    /** Shared by the connections of a user. */
    static final class Usage {
        /** When the messages sent so far would have been sent at the permitted rate. */
        final AtomicLong paidUntilNs = new AtomicLong(Long.MIN_VALUE);

        int connections;
    }

    /** Sets the users to whom the policy does not apply, separated by semicolons. */
    public void exempt(String users) {
        superusers = Arrays.stream(users.split(";", -1))
                .map(String::strip)
                .filter(user -> !user.isEmpty())
                .toList();
    }

    public List<String> superusers() {
        return superusers;
    }

    /** The subject that an identity is on this node. */
    public Subject subjectOf(Identity identity) {
        return new Subject(identity.user(), identity.groups(), superusers.contains(identity.user()));
    }

    /** May be out of date unless this node leads a partition. */
    public AccessPolicy policy() {
        return policy;
    }

    /** Keeps a policy if it is newer. */
    public void offer(AccessPolicy applied) {
        if (applied.version() > policy.version()) {
            synchronized (this) {
                policy = applied.version() > policy.version() ? applied : policy;
            }
        }
    }

    /** Counts a connection until its quota is released; empty if the user has reached the limit. */
    public synchronized Optional<UserQuota> connect(Identity identity) {
        Subject subject = subjectOf(identity);
        long limit = policy.permissionsOf(subject).maxConnections();
        Usage usage = usages.computeIfAbsent(subject.user(), user -> new Usage());
        if (limit > 0 && usage.connections >= limit) {
            return Optional.empty();
        }
        usage.connections++;
        return Optional.of(new UserQuota(this, subject, usage));
    }

    /** The usage of a rate-limited user is kept, so that reconnecting does not reset it. */
    synchronized void disconnect(String user, Usage usage) {
        usage.connections--;
        if (usage.connections == 0 && usage.paidUntilNs.get() == Long.MIN_VALUE) {
            usages.remove(user);
        }
    }
}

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
    /** The newest policy in the logs as they were opened. It may never be committed, so it counts only until a leader responds. */
    private volatile Optional<AccessPolicy> found = Optional.empty();

    private volatile boolean confirmed;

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

    /** Notes a policy that a replica has on its disk. */
    public synchronized void onFound(AccessPolicy stored) {
        found = found.filter(earlier -> earlier.version() >= stored.version()).or(() -> Optional.of(stored));
    }

    /** Notes the policy that a leader has supplied. */
    public void onConfirmed(AccessPolicy current) {
        offer(current);
        confirmed = true;
    }

    /** The best that this node has without a leader; empty if it has no replica and no leader has responded since its start. */
    public Optional<AccessPolicy> lastKnown() {
        return confirmed
                ? Optional.of(policy)
                : found.map(stored -> stored.version() > policy.version() ? stored : policy);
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

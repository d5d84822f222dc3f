package io.corduroy.broker.admin;

import io.corduroy.broker.access.AccessPolicy;
import io.corduroy.broker.access.LoginTable;
import io.corduroy.broker.access.PolicyEdits;
import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.port.LeaderTask;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps the same access policy in the log of every partition. Partition 1 orders the changes and confirms one when all
 * partitions have applied it. A new leader offers its version too, and the higher version wins.
 */
public final class PolicyReplication implements LeaderTask {
    private static final int ORIGIN = 1;
    private static final int RETRY_MS = 500;
    private static final int CONFIRM_TIMEOUT_MS = 10_000;

    private final int partition;
    private final int maxBytes;
    private final PartitionState state;
    private final Journal journal;
    private final PartitionEffects shell;
    private final Runnable onApplied;
    /** The highest version that each other partition has reported. */
    private final Map<Integer, Long> confirmed = new HashMap<>();

    private final List<Change> changes = new ArrayList<>();
    private AccessPolicy appended = AccessPolicy.NONE;
    private long offeredVersion;
    private int offeredPartitionCount;
    private long retryMs = Long.MAX_VALUE;

    private record Change(AccessPolicy policy, AttachedClient.LinkSide link, long requestId, long deadlineMs) {}

    public PolicyReplication(PartitionContext context, Runnable onApplied) {
        this.partition = context.partition();
        this.maxBytes = Math.min(AccessPolicy.MAX_BYTES, context.config().maxMessageBytes());
        this.state = context.state();
        this.journal = context.journal();
        this.shell = context.shell();
        this.onApplied = onApplied;
    }

    /** Runs an {@code acl} command, which the administration service has authorized. */
    void onRequest(AdminRequest request, AttachedClient.LinkSide link, long requestId) throws InvalidArgumentException {
        if (link.isInternal() && request.verb() == AdminVerb.ACL_LIST) {
            link.send(
                    new ServerFrame.Rows(partition, requestId, List.of(applied().toRow())));
            return;
        }
        if (!link.isInternal() || partition != ORIGIN) {
            throw new InvalidArgumentException("acl commands must be sent to the administration service");
        }
        AccessPolicy changed = PolicyEdits.apply(newest(), request, journal.wallClockMs());
        String text = changed.text();
        int bytes = text.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > maxBytes && changed.entries().size() > newest().entries().size()) {
            throw new InvalidArgumentException(
                    "the rules would exceed " + maxBytes + " bytes; combine them with roles and patterns");
        }
        append(changed, text);
        changes.add(new Change(changed, link, requestId, journal.nowMs() + CONFIRM_TIMEOUT_MS));
    }

    /** Runs a change of the logins, which only the administration service can send. */
    void onChange(LoginTable.Change change, AttachedClient.LinkSide link, long requestId)
            throws InvalidArgumentException {
        AccessPolicy changed = PolicyEdits.apply(newest(), change, maxBytes, journal.wallClockMs());
        append(changed, changed.text());
        changes.add(new Change(changed, link, requestId, journal.nowMs() + CONFIRM_TIMEOUT_MS));
    }

    public void onMessage(int from, long version, String text) {
        confirmed.merge(from, version, Math::max);
        if (text.isEmpty()) {
            return;
        }
        if (version > newest().version()) {
            append(AccessPolicy.parse(version, text), text);
        }
        journal.whenApplied(() -> shell.sendPolicy(partition, from, applied().version(), ""));
    }

    /** Offers the policy to the partitions that lack it, and responds to completed changes. */
    @Override
    public boolean run(Conditions conditions) {
        AccessPolicy policy = applied();
        int partitionCount = shell.createdPartitionCount();
        if (policy.version() != offeredVersion
                || partitionCount != offeredPartitionCount
                || retryMs <= journal.nowMs()) {
            offeredPartitionCount = partitionCount;
            offeredVersion = policy.version();
            List<Integer> behind = behind(policy);
            behind.forEach(other -> shell.sendPolicy(partition, other, policy.version(), policy.text()));
            retryMs = behind.isEmpty() ? Long.MAX_VALUE : journal.nowMs() + RETRY_MS;
        }
        if (!changes.isEmpty()) {
            changes.removeIf(this::respond);
        }
        return false;
    }

    /** On partition 1: the highest partition number up to which all added partitions have the current policy. */
    public int preparedPartitionCount() {
        int count = shell.partitionCount();
        while (count < shell.createdPartitionCount()
                && confirmed.getOrDefault(count + 1, 0L) >= applied().version()) {
            count++;
        }
        return count;
    }

    @Override
    public long nextDueMs() {
        return retryMs;
    }

    private boolean respond(Change change) {
        if (applied().version() < change.policy().version()) {
            return false;
        }
        List<Integer> behind = behind(change.policy());
        if (behind.isEmpty()) {
            change.link()
                    .send(new ServerFrame.Rows(
                            partition, change.requestId(), change.policy().status()));
            return true;
        }
        if (journal.nowMs() < change.deadlineMs()) {
            return false;
        }
        change.link()
                .failed(
                        change.requestId(),
                        ErrorCode.INTERNAL, // not a refusal
                        "the change is stored, but partitions " + behind
                                + " have not confirmed it; they apply it when they are available again");
        return true;
    }

    private List<Integer> behind(AccessPolicy policy) {
        List<Integer> behind = new ArrayList<>();
        int last = partition == ORIGIN ? shell.createdPartitionCount() : ORIGIN;
        for (int other = 1; other <= last; other++) {
            if (other != partition && confirmed.getOrDefault(other, 0L) < policy.version()) {
                behind.add(other);
            }
        }
        return behind;
    }

    private void append(AccessPolicy policy, String text) {
        journal.append(journal.write.accessPolicy(policy.version(), text));
        appended = policy;
        journal.whenApplied(onApplied);
    }

    private AccessPolicy applied() {
        return state.access().policy();
    }

    private AccessPolicy newest() {
        return appended.version() > applied().version() ? appended : applied();
    }
}

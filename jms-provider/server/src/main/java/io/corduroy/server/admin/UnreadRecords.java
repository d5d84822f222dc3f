package io.corduroy.server.admin;

import io.corduroy.broker.access.GroupRules;
import io.corduroy.broker.access.Permissions;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.group.GroupView;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.admin.GroupQueries.QueuePartition;
import io.corduroy.server.admin.GroupQueries.Rejected;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Refuses to delete a stream with records that may still be needed. Its partitions cannot tell, because the offsets of
 * groups are in other logs. A record counts as read when every group with an offset on its partition, and at least one, has
 * committed it.
 */
final class UnreadRecords {
    private final GroupQueries queries;
    private final AdminRequest request;
    private final Permissions user;
    private final String userName;
    private final String topic;
    private final Set<QueuePartition> read = new HashSet<>();

    UnreadRecords(GroupQueries queries, AdminRequest request, Permissions user, String userName) {
        this.queries = queries;
        this.request = request;
        this.user = user;
        this.userName = userName;
        this.topic = request.required(AdminArgument.NAME);
    }

    /** Completes with the request for the partitions. */
    CompletableFuture<AdminRequest> check() {
        Map<String, String> arguments = new LinkedHashMap<>(request.arguments());
        arguments.remove(AdminArgument.UNREAD.key());
        AdminRequest deletion = new AdminRequest(request.verb(), arguments);
        return request.flag(AdminArgument.FORCE) || request.flag(AdminArgument.UNREAD)
                ? CompletableFuture.completedFuture(deletion)
                : queuePartitionsWithRecords()
                        .thenCompose(this::checkQueuePartitions)
                        .thenApply(done -> deletion);
    }

    private CompletableFuture<List<QueuePartition>> queuePartitionsWithRecords() {
        return queries.queuePartitions(topic, "latest")
                .thenApply(all -> all.stream()
                        .filter(queuePartition -> queuePartition.startOffset() < queuePartition.endOffset())
                        .toList());
    }

    private CompletableFuture<Void> checkQueuePartitions(List<QueuePartition> queuePartitions) {
        if (queuePartitions.isEmpty()) {
            return CompletableFuture.allOf();
        }
        return queries.eachGroup(queries.partitions(), group -> {
                    checkGroup(group, queuePartitions);
                    return CompletableFuture.completedFuture(List.of());
                })
                .thenCompose(done -> queuePartitionsWithRecords()) // records may have arrived meanwhile
                .thenAccept(current -> {
                    long count = current.stream()
                            .filter(queuePartition -> !read.contains(queuePartition))
                            .mapToLong(queuePartition -> queuePartition.endOffset() - queuePartition.startOffset())
                            .sum();
                    if (count > 0) {
                        throw refusal(count + " records that no group has read");
                    }
                });
    }

    private void checkGroup(GroupView group, List<QueuePartition> queuePartitions) {
        if (!group.topics().contains(topic)) {
            return;
        }
        GroupProgress progress = GroupProgress.of(group, queuePartitions);
        long lag = progress.lagByTopic().getOrDefault(topic, 0L);
        if (lag > 0) {
            throw refusal(lag + " records that " + nameOf(group) + " has not read");
        }
        if (group.withOffsets(List.of()).topics().contains(topic)) {
            throw refusal("running consumers of " + nameOf(group));
        }
        progress.positions().forEach(each -> read.add(each.queuePartition()));
    }

    private String nameOf(GroupView group) {
        return GroupRules.denialToSee(user, group, userName).isEmpty() ? "group \"" + group.name() + "\"" : "a group";
    }

    private Rejected refusal(String what) {
        return new Rejected(
                ErrorCode.IN_USE, "topic \"" + topic + "\" has " + what + "; --unread and --force skip this check");
    }
}

package io.corduroy.server.admin;

import io.corduroy.broker.access.GroupRules;
import io.corduroy.broker.access.Permissions;
import io.corduroy.broker.group.GroupOwner;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.group.GroupMember;
import io.corduroy.protocol.group.GroupOffset;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupRequest.Operation;
import io.corduroy.protocol.group.GroupResponse;
import io.corduroy.protocol.group.GroupView;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.admin.GroupQueries.QueuePartition;
import io.corduroy.server.admin.GroupQueries.Rejected;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Lists, describes, deletes or resets consumer groups. The rights depend on the group, so they are checked here. */
record GroupCommand(GroupQueries queries, AdminRequest request, Permissions user, String userName) {

    /** Queries all that a list needs. Sorting its rows takes long, so that is left to the caller's choice of thread. */
    CompletableFuture<Supplier<List<Map<String, String>>>> list() {
        return queries.eachGroup(queries.partitions(), this::listed)
                .thenApply(found -> () -> found.stream()
                        .sorted(Map.Entry.comparingByKey())
                        .limit(request.limit())
                        .map(Map.Entry::getValue)
                        .toList());
    }

    /** Any verb but the list. */
    CompletableFuture<List<Map<String, String>>> run() {
        return switch (request.verb()) {
            case GROUP_DESCRIBE ->
                find().thenApply(found -> visible(found.group()))
                        .thenCompose(queries::progress)
                        .thenApply(all -> describe(visible(all)));
            case GROUP_DELETE -> find().thenCompose(this::delete);
            case GROUP_RESET -> find().thenCompose(this::reset);
            default -> throw new IllegalArgumentException(request.verb().key() + " is not a group command");
        };
    }

    private String name() {
        return request.required(AdminArgument.GROUP);
    }

    /** A reset for a named topic also creates a group, so that its first consumer starts there. */
    private CompletableFuture<GroupResponse> find() {
        return queries.ask(GroupRequest.of(Operation.DESCRIBE, name())).thenApply(response -> {
            if (response.error() == GroupError.GROUP_ID_NOT_FOUND
                    && request.text(AdminArgument.ONLY_TOPIC).isPresent()) {
                return GroupResponse.of("", GroupView.empty(name()));
            }
            check(response.error());
            return response;
        });
    }

    private GroupView visible(GroupView group) {
        deny(GroupRules.denialToSee(user, group, userName));
        return GroupRules.visiblePart(user, group);
    }

    /** Members may subscribe to topics that the user may not see. */
    private GroupProgress visible(GroupProgress progress) {
        return new GroupProgress(
                progress.group(),
                progress.positions().stream()
                        .filter(each -> user.sees(new DestinationName(
                                DestinationName.Kind.TOPIC,
                                each.queuePartition().key().topic())))
                        .toList());
    }

    /** A group's name and row, if the list shows it. */
    private CompletableFuture<List<Map.Entry<String, Map<String, String>>>> listed(GroupView group) {
        Optional<String> topic = request.text(AdminArgument.ONLY_TOPIC);
        return (topic.isEmpty() || group.topics().contains(topic.get()))
                        && GroupRules.denialToSee(user, group, userName).isEmpty()
                ? queries.progress(group).thenApply(progress -> List.of(Map.entry(group.name(), summary(progress))))
                : CompletableFuture.completedFuture(List.of());
    }

    private Map<String, String> summary(GroupProgress all) {
        GroupProgress progress = visible(all);
        GroupView group = progress.group();
        Optional<Long> lag = request.text(AdminArgument.ONLY_TOPIC)
                .map(topic -> Optional.ofNullable(progress.lagByTopic().get(topic)))
                .orElseGet(() -> progress.lagByTopic().values().stream().reduce(Long::sum));
        return row(
                group.name(),
                group.state().label(),
                group.members().size(),
                String.join(",", progress.topics()),
                text(lag),
                queries.homeOf(group.name()),
                group.type());
    }

    private List<Map<String, String>> describe(GroupProgress progress) {
        List<Map<String, String>> rows = new ArrayList<>();
        for (GroupProgress.Position each : progress.positions()) {
            QueuePartition queuePartition = each.queuePartition();
            GroupMember owner = each.owner().orElse(GroupMember.NONE);
            rows.add(row(
                    queuePartition.key().topic(),
                    queuePartition.key().partition(),
                    text(each.committed()),
                    queuePartition.endOffset(),
                    text(each.lag()),
                    owner.id(),
                    owner.clientId(),
                    owner.host()));
        }
        progress.idleMembers()
                .forEach(idle -> rows.add(row("", "", "", "", "", idle.id(), idle.clientId(), idle.host())));
        return rows;
    }

    private CompletableFuture<List<Map<String, String>>> delete(GroupResponse found) {
        GroupView group = found.group();
        deny(GroupRules.denialToDelete(user, group, GroupOwner.in(found, userName), userName, group.topics()));
        return change(GroupRequest.of(Operation.DELETE, name()), List.of());
    }

    private CompletableFuture<List<Map<String, String>>> reset(GroupResponse found) {
        GroupView group = found.group();
        Set<String> topics = request.text(AdminArgument.ONLY_TOPIC)
                .map(Set::of)
                .orElseGet(() -> visible(group).topics());
        deny(GroupRules.denialToUse(user, group, GroupOwner.in(found, userName), userName)
                .or(() -> GroupRules.denialToChange(user, topics)));
        return GroupQueries.concat(
                        topics, topic -> queries.queuePartitions(topic, request.required(AdminArgument.POSITION)))
                .thenCompose(queuePartitions -> commit(group, queuePartitions));
    }

    private CompletableFuture<List<Map<String, String>>> commit(GroupView group, List<QueuePartition> queuePartitions) {
        Map<QueuePartition, Optional<Long>> before = new HashMap<>();
        GroupProgress.of(group, queuePartitions)
                .positions()
                .forEach(each -> before.put(each.queuePartition(), each.committed()));
        List<GroupOffset> offsets = new ArrayList<>();
        List<Map<String, String>> rows = new ArrayList<>();
        for (QueuePartition queuePartition : queuePartitions) {
            GroupOffset.Key key = queuePartition.key();
            if (request.text(AdminArgument.ONLY_STREAM_PARTITION)
                    .map(String.valueOf(key.partition())::equals)
                    .orElse(true)) {
                long offset = Math.max(
                        queuePartition.startOffset(), Math.min(queuePartition.offset(), queuePartition.endOffset()));
                offsets.add(new GroupOffset(key.topic(), key.partition(), queuePartition.topicId(), offset, "", 0));
                rows.add(row(
                        key.topic(),
                        key.partition(),
                        text(before.getOrDefault(queuePartition, Optional.empty())),
                        offset,
                        queuePartition.endOffset() - offset));
            }
        }
        if (offsets.isEmpty()) {
            throw new Rejected(
                    ErrorCode.DESTINATION_UNKNOWN,
                    "no stream partition to reset; check --topic and --stream-partition");
        }
        return request.flag(AdminArgument.DRY_RUN)
                ? CompletableFuture.completedFuture(rows)
                : change(GroupRequest.of(Operation.COMMIT, name()).withOffsets(offsets), rows);
    }

    private CompletableFuture<List<Map<String, String>>> change(GroupRequest change, List<Map<String, String>> rows) {
        return queries.ask(change).thenApply(response -> {
            check(response.error());
            return rows;
        });
    }

    private void check(GroupError error) {
        String group = "group \"" + name() + "\"";
        switch (error) {
            case NONE -> {}
            case GROUP_ID_NOT_FOUND ->
                throw new Rejected(
                        ErrorCode.SUBSCRIPTION_UNKNOWN, group + " does not exist; see \"corduroy group list\"");
            case NON_EMPTY_GROUP, UNKNOWN_MEMBER_ID ->
                throw new Rejected(ErrorCode.IN_USE, group + " has members; stop its consumers first");
            case INVALID_GROUP_ID ->
                throw new Rejected(ErrorCode.INVALID_ARGUMENT, "a group ID has 1 to 1,024 characters");
            default ->
                throw new Rejected(
                        ErrorCode.RESOURCE_EXHAUSTED,
                        "the coordinator of " + group + " responded with " + error + "; see the server log");
        }
    }

    private static void deny(Optional<String> denial) {
        if (denial.isPresent()) {
            throw new Rejected(ErrorCode.NOT_AUTHORIZED, denial.get());
        }
    }

    /** The cells are in the order of the verb's columns. */
    private Map<String, String> row(Object... cells) {
        Map<String, String> row = new LinkedHashMap<>();
        request.spec().columns().forEach(column -> row.put(column, String.valueOf(cells[row.size()])));
        return row;
    }

    private static String text(Optional<Long> number) {
        return number.map(String::valueOf).orElse("");
    }
}

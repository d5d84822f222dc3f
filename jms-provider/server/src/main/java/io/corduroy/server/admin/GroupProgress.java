package io.corduroy.server.admin;

import io.corduroy.protocol.group.ConsumerProtocol;
import io.corduroy.protocol.group.GroupMember;
import io.corduroy.protocol.group.GroupOffset;
import io.corduroy.protocol.group.GroupView;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** How far a group has read each stream partition that it subscribes to or has an offset for. */
record GroupProgress(GroupView group, List<Position> positions) {

    record Position(GroupQueries.QueuePartition queuePartition, Optional<Long> committed, Optional<GroupMember> owner) {
        /** The retained messages from the committed offset on; unknown before the first commit. */
        Optional<Long> lag() {
            return committed.map(
                    offset -> Math.max(0, queuePartition.endOffset() - Math.max(offset, queuePartition.startOffset())));
        }
    }

    static GroupProgress of(GroupView group, List<GroupQueries.QueuePartition> queuePartitions) {
        Map<GroupOffset.Key, GroupOffset> offsets = new HashMap<>();
        group.offsets().forEach(offset -> offsets.put(offset.key(), offset));
        Map<GroupOffset.Key, GroupMember> owners = new HashMap<>();
        for (GroupMember member : group.members()) {
            ConsumerProtocol.assignment(group.protocolType(), member).forEach(key -> owners.put(key, member));
        }
        Set<String> subscribed = group.withOffsets(List.of()).topics();
        List<Position> positions = new ArrayList<>();
        for (GroupQueries.QueuePartition queuePartition : queuePartitions) {
            Optional<Long> committed = Optional.ofNullable(offsets.get(queuePartition.key()))
                    .filter(offset -> offset.topicId().equals(queuePartition.topicId()))
                    .map(GroupOffset::offset);
            if (committed.isPresent()
                    || subscribed.contains(queuePartition.key().topic())) {
                positions.add(
                        new Position(queuePartition, committed, Optional.ofNullable(owners.get(queuePartition.key()))));
            }
        }
        return new GroupProgress(group, positions);
    }

    List<String> topics() {
        return positions.stream()
                .map(each -> each.queuePartition().key().topic())
                .distinct()
                .toList();
    }

    /** The sum over the partitions with a committed offset, for each topic that has one. */
    Map<String, Long> lagByTopic() {
        Map<String, Long> lags = new TreeMap<>();
        positions.forEach(each -> each.lag()
                .ifPresent(lag -> lags.merge(each.queuePartition().key().topic(), lag, Long::sum)));
        return lags;
    }

    List<GroupMember> idleMembers() {
        Set<String> busy = positions.stream()
                .flatMap(each -> each.owner().stream())
                .map(GroupMember::id)
                .collect(Collectors.toSet());
        return group.members().stream()
                .filter(member -> !busy.contains(member.id()))
                .toList();
    }
}

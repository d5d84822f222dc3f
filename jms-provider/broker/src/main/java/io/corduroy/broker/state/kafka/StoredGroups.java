package io.corduroy.broker.state.kafka;

import io.corduroy.broker.record.GroupRecord;
import io.corduroy.broker.record.Varints;
import io.corduroy.protocol.group.GroupMember;
import io.corduroy.protocol.group.GroupState;
import io.corduroy.protocol.group.GroupView;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The replicated state of consumer groups: the last recorded generation and the committed offsets of each. */
public final class StoredGroups {
    private final Map<String, StoredGroup> groups = new TreeMap<>();

    public StoredGroups() {}

    /** All groups, by name. */
    public Collection<StoredGroup> all() {
        return Collections.unmodifiableCollection(groups.values());
    }

    /** An empty group if there is none of that name. */
    public StoredGroup get(String name) {
        StoredGroup group = groups.get(name);
        return group != null ? group : StoredGroup.empty(name);
    }

    public void retain(Predicate<String> names) {
        groups.keySet().removeIf(names.negate());
    }

    public void put(StoredGroup group) {
        groups.put(group.generation().name(), group);
    }

    /** Also reads a checkpoint item, which has the offsets too. */
    public void applyGeneration(ByteBuffer in) {
        GroupView view = GroupRecord.read(in);
        put(withOffsetsOf(view).with(view.withOffsets(List.of())));
    }

    public void applyMembers(ByteBuffer in) {
        GroupView changes = GroupRecord.read(in);
        StoredGroup group = get(changes.name());
        List<GroupMember> members = new ArrayList<>(group.generation().members());
        for (GroupMember changed : changes.members()) {
            members.removeIf(each -> each.id().equals(changed.id()));
            if (!changed.protocols().isEmpty()) {
                members.add(changed);
            }
        }
        put(group.with(changes.withMembers(members)));
    }

    public void applyOffsets(ByteBuffer in) {
        put(withOffsetsOf(GroupRecord.read(in)));
    }

    private StoredGroup withOffsetsOf(GroupView view) {
        StoredGroup group = get(view.name());
        return group.with(group.offsets().with(view.offsets()));
    }

    public void applyOffsetsDeleted(ByteBuffer in) {
        GroupView view = GroupRecord.read(in);
        groups.computeIfPresent(
                view.name(), (name, group) -> group.with(group.offsets().without(view.offsets())));
    }

    public void applyOwner(ByteBuffer in) {
        StoredGroup group = get(Varints.getString(in));
        put(new StoredGroup(group.generation(), in.getLong(), group.offsets()));
    }

    public void applyDeleted(ByteBuffer in) {
        groups.remove(GroupRecord.read(in).name());
    }

    /** Removes all members: the offsets that they would commit may be reused for other messages. */
    public void onRestored(long timeMs) {
        groups.replaceAll((name, group) -> {
            GroupView last = group.generation();
            return last.members().isEmpty()
                    ? group
                    : group.with(new GroupView(
                            name,
                            GroupState.EMPTY,
                            last.generation() + 1,
                            timeMs,
                            last.protocolType(),
                            "",
                            last.usesConsumerProtocol() ? GroupView.COORDINATOR : "",
                            List.of(),
                            List.of()));
        });
    }
}

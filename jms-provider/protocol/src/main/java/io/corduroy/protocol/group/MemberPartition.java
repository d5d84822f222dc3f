package io.corduroy.protocol.group;

import io.corduroy.protocol.field.FieldInput;
import io.corduroy.protocol.field.FieldOutput;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A partition that the coordinator assigns.
 *
 * @param topicId as Kafka clients see it
 */
public record MemberPartition(String topic, String topicId, int index) implements Comparable<MemberPartition> {
    private static final Comparator<MemberPartition> ORDER = Comparator.comparing(MemberPartition::topic)
            .thenComparing(MemberPartition::topicId)
            .thenComparingInt(MemberPartition::index);

    /** The same for a topic that was deleted and created again. */
    public GroupOffset.Key key() {
        return new GroupOffset.Key(topic, index);
    }

    /** As a member reports it. */
    public MemberPartition withoutName() {
        return new MemberPartition("", topicId, index);
    }

    @Override
    public int compareTo(MemberPartition other) {
        return ORDER.compare(this, other);
    }

    /** Writes each topic once, followed by its indexes. */
    static FieldOutput write(FieldOutput out, Collection<MemberPartition> partitions) {
        Map<MemberPartition, List<Integer>> byTopic = new TreeMap<>();
        partitions.forEach(each -> byTopic.computeIfAbsent(
                        new MemberPartition(each.topic, each.topicId, 0), any -> new ArrayList<>())
                .add(each.index));
        out.number(byTopic.size());
        byTopic.forEach((first, indexes) ->
                out.string(first.topic).string(first.topicId).list(indexes, FieldOutput::number));
        return out;
    }

    static List<MemberPartition> read(FieldInput in) {
        List<MemberPartition> all = new ArrayList<>();
        in.list(() -> {
            String topic = in.string();
            String id = in.string();
            return in.list(() -> all.add(new MemberPartition(topic, id, in.number())));
        });
        return all;
    }
}

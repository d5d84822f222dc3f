package io.corduroy.simulation.groups;

import io.corduroy.protocol.group.ConsumerHeartbeat.TopicSize;
import io.corduroy.protocol.group.MemberPartition;
import io.corduroy.simulation.script.Stage;
import io.corduroy.simulation.script.Workload;
import io.corduroy.simulation.world.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A group of Kafka's consumer protocol, on topics that grow and are created again. A partition may go to a second member only if the
 * first was removed, so that none of its requests succeeds any more. After the faults, each partition must get one owner.
 */
public final class ConsumerGroupWorkload implements Workload {
    static final List<String> TOPICS = List.of("a", "b");

    final Stage stage;
    final String name;

    private final Chance chance;
    private final Map<String, TopicSize> topics = new TreeMap<>();
    private final List<HeartbeatingMember> members = new ArrayList<>();
    private int starting;
    private int numbers;
    private boolean calm;
    private boolean settled;

    public ConsumerGroupWorkload(Stage stage) {
        this.stage = stage;
        chance = stage.world.chance("consumer group");
        name = "consumers " + chance.between(0, 99);
    }

    public ConsumerGroupWorkload start() {
        TOPICS.forEach(this::create);
        for (int i = chance.between(2, 4); i > 0; i--) {
            add(chance.oneIn(2) ? "" : "static " + i);
        }
        return this;
    }

    /** Starts a process soon; the instance ID is empty for a dynamic member. */
    void add(String instanceId) {
        starting++;
        Runnable join = () -> stage.connect("", connection -> {
            HeartbeatingMember member = new HeartbeatingMember(this, connection, "m" + ++numbers, instanceId);
            starting--;
            members.add(member);
            member.beat();
        });
        stage.world.after(chance.between(0L, 1_000_000L), join);
    }

    void onEnded(HeartbeatingMember member) {
        members.remove(member);
    }

    private void create(String topic) {
        topics.put(topic, new TopicSize(topic, (1_000_000 + ++numbers) + "A".repeat(15), chance.between(1, 5)));
    }

    void changeTopic() {
        TopicSize old = sizeOf(chance.pick(TOPICS));
        if (chance.oneIn(2) || old.partitions() > 6) {
            create(old.name());
        } else {
            topics.put(old.name(), new TopicSize(old.name(), old.id(), old.partitions() + 1));
        }
    }

    private TopicSize sizeOf(String topic) {
        return Objects.requireNonNull(topics.get(topic));
    }

    /** In place of the listener. */
    List<TopicSize> lookUp(List<String> names) {
        return names.stream()
                .map(each -> !calm && chance.oneIn(8) ? TopicSize.unknown(each) : sizeOf(each))
                .toList();
    }

    /** A response may arrive after its member was removed, so the one with the earlier epoch is the former owner. */
    void onGained(HeartbeatingMember member, MemberPartition gained, int epoch) {
        stage.totals.count("partitions assigned by the coordinator");
        for (HeartbeatingMember other : members) {
            other.owned.forEach((each, since) -> {
                if (other != member && each.key().equals(gained.key())) {
                    stage.totals.count("partitions taken from removed members");
                    (since < epoch ? other : member).displaced =
                            each.key() + " has the owners " + other + " and " + member;
                }
            });
        }
    }

    boolean isCalm() {
        return calm;
    }

    boolean isSettled() {
        if (!settled && calm && starting == 0 && members.stream().allMatch(HeartbeatingMember::isSteady)) {
            List<MemberPartition> wanted = members.stream()
                    .flatMap(each -> each.topics().stream())
                    .distinct()
                    .map(this::sizeOf)
                    .flatMap(topic -> IntStream.range(0, topic.partitions())
                            .mapToObj(index -> new MemberPartition(topic.name(), topic.id(), index)))
                    .sorted()
                    .toList();
            settled = members.stream()
                    .flatMap(each -> each.owned.keySet().stream())
                    .sorted()
                    .toList()
                    .equals(wanted);
        }
        return settled;
    }

    @Override
    public void calmDown() {
        calm = true;
    }

    @Override
    public boolean isIdle() {
        return settled && members.isEmpty();
    }

    @Override
    public String toString() {
        return "consumer group: " + members + " on " + topics.values() + ", settled: " + settled;
    }
}

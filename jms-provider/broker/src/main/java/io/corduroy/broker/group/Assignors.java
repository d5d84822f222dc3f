package io.corduroy.broker.group;

import io.corduroy.protocol.group.ConsumerHeartbeat.TopicSize;
import io.corduroy.protocol.group.MemberPartition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Divides the partitions of some topics among their subscribers. The result depends only on the input and its order. */
final class Assignors {
    /** Only members with different subscriptions need more than one. */
    private static final int MAX_PASSES = 8;

    /** A member, and the partitions that it would keep if it could. */
    record Claim(List<String> topics, List<MemberPartition> assigned) {}

    /** Subscribers and owners are indexes of claims. */
    private static final class Topic {
        final TopicSize size;
        final List<Integer> subscribers = new ArrayList<>();
        final int[] owners;

        Topic(TopicSize size) {
            this.size = size;
            owners = new int[size.partitions()];
            Arrays.fill(owners, -1);
        }
    }

    private final List<Claim> claims;
    private final Map<String, Topic> topics = new TreeMap<>();
    private final int[] loads;

    Assignors(List<Claim> claims, Function<String, TopicSize> sizes) {
        this.claims = claims;
        loads = new int[claims.size()];
        for (int member = 0; member < claims.size(); member++) {
            for (String name : claims.get(member).topics) {
                topics.computeIfAbsent(name, any -> new Topic(sizes.apply(name)))
                        .subscribers
                        .add(member);
            }
        }
        topics.values().removeIf(topic -> topic.owners.length == 0);
    }

    /** Consecutive partitions of each topic, so that equal numbers of equal topics go to the same member. */
    List<List<MemberPartition>> range() {
        for (Topic topic : topics.values()) {
            int count = topic.subscribers.size();
            for (int i = 0, from = 0; i < count; i++) {
                int to = from + topic.owners.length / count + (i < topic.owners.length % count ? 1 : 0);
                Arrays.fill(topic.owners, from, to, topic.subscribers.get(i));
                from = to;
            }
        }
        return result();
    }

    /** Equal totals. Among members with equal subscriptions, it moves as few partitions as that allows. */
    List<List<MemberPartition>> uniform() {
        keepAssigned();
        List<Topic> scarceFirst = topics.values().stream()
                .sorted(Comparator.comparingInt(topic -> topic.subscribers.size()))
                .toList();
        BitSet takers = new BitSet();
        for (Topic topic : scarceFirst) {
            topic.subscribers.forEach(takers::set);
            for (int index = 0; index < topic.owners.length; index++) {
                if (topic.owners[index] < 0) {
                    give(topic, index, leastLoaded(topic));
                }
            }
        }
        int average = Arrays.stream(loads).sum() / Math.max(1, takers.cardinality());
        balance(average + 1); // in this order, no member gives up a partition and later gets another
        balance(average);
        boolean moved = true;
        for (int pass = 0; moved && pass < MAX_PASSES; pass++) {
            moved = balance(0);
        }
        return result();
    }

    private void keepAssigned() {
        for (int member = 0; member < claims.size(); member++) {
            for (MemberPartition each : claims.get(member).assigned) {
                Topic topic = topics.get(each.topic());
                if (topic != null
                        && topic.size.id().equals(each.topicId())
                        && each.index() < topic.owners.length
                        && Collections.binarySearch(topic.subscribers, member) >= 0) {
                    give(topic, each.index(), member);
                }
            }
        }
    }

    /** Takes partitions from the members that have more than a number. Returns whether any moved. */
    private boolean balance(int kept) {
        boolean moved = false;
        for (Topic topic : topics.values()) {
            int least = leastLoaded(topic);
            for (int index = topic.owners.length - 1; index >= 0; index--) {
                int owner = topic.owners[index];
                if (loads[owner] > Math.max(kept, loads[least] + 1)) {
                    loads[owner]--;
                    give(topic, index, least);
                    least = leastLoaded(topic);
                    moved = true;
                }
            }
        }
        return moved;
    }

    private int leastLoaded(Topic topic) {
        int least = topic.subscribers.get(0);
        for (int member : topic.subscribers) {
            least = loads[member] < loads[least] ? member : least;
        }
        return least;
    }

    private void give(Topic topic, int index, int member) {
        topic.owners[index] = member;
        loads[member]++;
    }

    /** A sorted list for each claim. */
    private List<List<MemberPartition>> result() {
        List<List<MemberPartition>> targets = new ArrayList<>();
        claims.forEach(any -> targets.add(new ArrayList<>()));
        for (Topic topic : topics.values()) {
            for (int index = 0; index < topic.owners.length; index++) {
                targets.get(topic.owners[index]).add(new MemberPartition(topic.size.name(), topic.size.id(), index));
            }
        }
        return targets;
    }
}

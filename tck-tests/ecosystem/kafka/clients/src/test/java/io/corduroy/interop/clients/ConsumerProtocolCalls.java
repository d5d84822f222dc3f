package io.corduroy.interop.clients;

import io.corduroy.harness.Await;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;

/** The life of a group with {@code group.protocol=consumer}. */
record ConsumerProtocolCalls(Transcript transcript) {
    private static final String GROUP = "modern";
    private static final TopicPartition FIRST = new TopicPartition("modern-a", 0);

    void run() throws Exception {
        transcript.create("modern-a", 2);
        transcript.create("modern-b", 2);
        try (var one = member("one", Map.of("group.instance.id", "one", "group.remote.assignor", "range"));
                var two = member("two", Map.of())) {
            one.subscribe(new SubscriptionPattern("modern-[ab]"));
            await(4, List.of(one));
            inspect("with a pattern");
            ConsumerGroupMetadata earlier = one.groupMetadata();
            two.subscribe(List.of("modern-a", "modern-b"));
            await(2, List.of(one, two));
            inspect("of two");
            transcript.call(
                    "Range keeps equal numbers together",
                    () -> one.assignment().stream()
                            .map(TopicPartition::partition)
                            .distinct()
                            .count());
            transact("a kept partition with an earlier epoch", one.assignment(), earlier);
            transact("a moved partition with an earlier epoch", two.assignment(), earlier);
            transact("with the current epoch", two.assignment(), two.groupMetadata());
            transcript.call(
                    "Delete offsets of a matched topic",
                    transcript
                            .admin
                            .deleteConsumerGroupOffsets(GROUP, Set.of(FIRST))
                            .all()::get);
            transcript.call(
                    "Delete an active modern group",
                    transcript.admin.deleteConsumerGroups(List.of(GROUP)).all()::get);
            transcript.call(
                    "Alter an active modern group",
                    transcript
                            .admin
                            .alterConsumerGroupOffsets(GROUP, Map.of(FIRST, new OffsetAndMetadata(0)))
                            .all()::get);
            two.unsubscribe();
            await(4, List.of(one));
        }
        inspect("with a stopped static member");
        transcript.call(
                "Remove a stopped static member",
                transcript
                        .admin
                        .removeMembersFromConsumerGroup(GROUP, new RemoveMembersFromConsumerGroupOptions())
                        .all()::get);
        inspect("without members");
        for (String protocol : List.of("classic", "consumer")) {
            try (var later = member(protocol, Map.of("group.protocol", protocol))) {
                later.subscribe(List.of("modern-a"));
                await(2, List.of(later));
                inspect("after a change to " + protocol);
            }
        }
    }

    private KafkaConsumer<byte[], byte[]> member(String name, Map<String, Object> more) {
        Map<String, Object> settings =
                new HashMap<>(Map.of("group.id", GROUP, "group.protocol", "consumer", "client.id", name));
        settings.putAll(more);
        return transcript.consumer(settings);
    }

    private void await(int partitions, List<KafkaConsumer<byte[], byte[]>> members) throws Exception {
        Await.until("each member has " + partitions + " partitions", () -> {
            members.forEach(each -> each.poll(Duration.ofMillis(20)));
            return members.stream().allMatch(each -> each.assignment().size() == partitions)
                    && describe().groupState() == GroupState.STABLE;
        });
    }

    private void transact(String name, Set<TopicPartition> partitions, ConsumerGroupMetadata member) throws Exception {
        try (var producer = transcript.producer(Map.of("transactional.id", GROUP))) {
            producer.initTransactions();
            transcript.run("Transact " + name, () -> {
                producer.beginTransaction();
                producer.sendOffsetsToTransaction(
                        partitions.stream().collect(Collectors.toMap(each -> each, each -> new OffsetAndMetadata(0))),
                        member);
                producer.commitTransaction();
            });
        }
    }

    private ConsumerGroupDescription describe() throws Exception {
        return transcript
                .admin
                .describeConsumerGroups(List.of(GROUP))
                .all()
                .get()
                .values()
                .iterator()
                .next();
    }

    private void inspect(String name) throws Exception {
        ConsumerGroupDescription group = describe();
        transcript.call(
                "Describe a modern group " + name,
                () -> List.of(
                        group.type(),
                        group.groupState(),
                        group.partitionAssignor(),
                        group.members().stream()
                                .map(each -> List.of(
                                                each.clientId(),
                                                each.host(),
                                                each.groupInstanceId(),
                                                each.upgraded(),
                                                each.assignment()
                                                        .topicPartitions()
                                                        .size(),
                                                each.targetAssignment().map(each.assignment()::equals))
                                        .toString())
                                .sorted()
                                .toList()));
        transcript.call(
                "List a modern group " + name,
                () ->
                        transcript
                                .admin
                                .listGroups(new ListGroupsOptions().withTypes(Set.of(group.type())))
                                .all()
                                .get()
                                .stream()
                                .filter(each -> each.groupId().equals(GROUP))
                                .toList());
        transcript.call(
                "Offsets of a modern group " + name,
                transcript
                        .admin
                        .listConsumerGroupOffsets(GROUP, new ListConsumerGroupOffsetsOptions().requireStable(true))
                        .partitionsToOffsetAndMetadata()::get);
    }
}

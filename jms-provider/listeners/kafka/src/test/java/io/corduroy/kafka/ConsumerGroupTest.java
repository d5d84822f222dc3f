package io.corduroy.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.FencedInstanceIdException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.GroupSubscribedToTopicException;
import org.apache.kafka.common.errors.OffsetMetadataTooLarge;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each test uses one name for its topic and its group. */
@Tag("slow")
class ConsumerGroupTest extends SharedBroker {
    private static final int PARTITIONS = 6;

    private final Collection<String> received = new ConcurrentLinkedQueue<>();
    private final List<String> sent = new ArrayList<>();

    private PollingMember member(String name, String option) {
        String protocol = option.startsWith("group.remote") ? "group.protocol=consumer" : "heartbeat.interval.ms=20";
        return new PollingMember(broker.consumer("group.id=" + name, protocol, option), name, received::add);
    }

    private void exchange(String topic, PollingMember... members) throws Exception {
        PollingMember.awaitBalance(PARTITIONS, members);
        try (var producer = broker.producer()) {
            for (int i = 0; i < 60; i++) {
                String text = "m" + sent.size();
                sent.add(text);
                var unused = producer.send(new ProducerRecord<>(topic, i % PARTITIONS, null, Clients.utf8(text)));
            }
        }
        PollingMember.await(() -> received.containsAll(sent), members);
    }

    @ParameterizedTest
    @ValueSource(strings = {"RangeAssignor", "CooperativeStickyAssignor", "uniform", "range"})
    void membersJoinLeaveAndResumeWithoutLossOrDuplicates(String name) throws Exception {
        String strategy = name.endsWith("Assignor")
                ? "partition.assignment.strategy=org.apache.kafka.clients.consumer." + name
                : "group.remote.assignor=" + name;
        Clients.create(admin, name, PARTITIONS);

        PollingMember first = member(name, strategy);
        exchange(name, first);
        PollingMember second = member(name, strategy);
        PollingMember third = member(name, strategy);
        exchange(name, first, second, third);
        first.stop();
        exchange(name, second, third);
        second.stop();
        exchange(name, third);
        third.stop();
        PollingMember later = member(name, strategy);
        exchange(name, later);
        later.stop();

        assertThat(received).containsExactlyInAnyOrderElementsOf(sent);
        assertThat(offsets(name).values())
                .hasSize(PARTITIONS)
                .map(OffsetAndMetadata::offset)
                .containsOnly(50L);
    }

    @Test
    void aStaticMemberFencesItsPredecessorAndStaysUntilItIsRemoved() throws Exception {
        Clients.create(admin, "static", PARTITIONS);
        PollingMember second;
        // If a heartbeat is fenced during a poll, the Java client can rejoin before it fails, and fence its successor.
        // So the predecessor stops polling, and its first heartbeat is not due before the test has timed out.
        try (var first = broker.consumer(
                "group.id=static",
                "group.instance.id=a",
                "enable.auto.commit=false",
                "heartbeat.interval.ms=100000",
                "session.timeout.ms=300000")) {
            first.subscribe(List.of("static"));
            while (first.assignment().isEmpty()) {
                first.poll(Duration.ofMillis(10));
            }

            second = member("static", "group.instance.id=a");
            PollingMember.awaitBalance(PARTITIONS, second);
            assertThatThrownBy(
                            () -> first.commitSync(Map.of(new TopicPartition("static", 0), new OffsetAndMetadata(0))))
                    .isInstanceOf(FencedInstanceIdException.class);
        }
        exchange("static", second);
        second.stop();

        assertThat(describe("static").groupState()).isEqualTo(GroupState.STABLE);
        admin.removeMembersFromConsumerGroup("static", new RemoveMembersFromConsumerGroupOptions())
                .all()
                .get();
        assertThat(describe("static").groupState()).isEqualTo(GroupState.EMPTY);
    }

    @Test
    void administrationChangesOnlyAGroupWithoutMembers() throws Exception {
        Clients.create(admin, "ops", PARTITIONS);
        TopicPartition partition = new TopicPartition("ops", 0);
        PollingMember member = member("ops", "client.id=c");
        exchange("ops", member);

        assertThat(describe("ops").members())
                .map(each -> each.clientId() + each.host() + " "
                        + each.assignment().topicPartitions().size())
                .containsExactly("c/127.0.0.1 6");
        assertThat(listed(GroupState.STABLE)).contains("ops");
        assertThat(listed(GroupState.EMPTY)).doesNotContain("ops");
        assertThatThrownBy(admin.deleteConsumerGroups(List.of("ops")).all()::get)
                .hasCauseInstanceOf(GroupNotEmptyException.class);
        assertThatThrownBy(admin.deleteConsumerGroupOffsets("ops", Set.of(partition))
                        .all()::get)
                .hasCauseInstanceOf(GroupSubscribedToTopicException.class);
        assertThatThrownBy(() -> commit(partition, "")).hasCauseInstanceOf(UnknownMemberIdException.class);

        member.stop();
        admin.deleteConsumerGroupOffsets("ops", Set.of(partition)).all().get();
        assertThat(offsets("ops")).hasSize(PARTITIONS - 1).doesNotContainKey(partition);
        admin.deleteConsumerGroups(List.of("ops")).all().get();
        assertThat(offsets("ops")).isEmpty();
        assertThatThrownBy(() -> describe("ops")).hasCauseInstanceOf(GroupIdNotFoundException.class);
    }

    @Test
    void offsetsSurviveAddedPartitionsButNotTheirTopic() throws Exception {
        TopicPartition partition = new TopicPartition("again", 0);
        Clients.create(admin, "again", 1);
        commit(partition, "note");
        assertThatThrownBy(() -> commit(partition, "x".repeat(4_097))).hasCauseInstanceOf(OffsetMetadataTooLarge.class);

        admin.createPartitions(Map.of("again", NewPartitions.increaseTo(2)))
                .all()
                .get();
        assertThat(offsets("again")).containsExactly(Map.entry(partition, new OffsetAndMetadata(7, "note")));
        admin.deleteTopics(List.of("again")).all().get();
        Clients.create(admin, "again", 1);

        assertThat(offsets("again")).isEmpty();
        try (var consumer = broker.consumer("group.id=again")) {
            assertThat(consumer.committed(Set.of(partition)).get(partition)).isNull();
        }
    }

    private static void commit(TopicPartition partition, String metadata) throws Exception {
        admin.alterConsumerGroupOffsets(partition.topic(), Map.of(partition, new OffsetAndMetadata(7, metadata)))
                .all()
                .get();
    }

    private static Map<TopicPartition, OffsetAndMetadata> offsets(String group) throws Exception {
        return admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get();
    }

    private static ConsumerGroupDescription describe(String group) throws Exception {
        return admin.describeConsumerGroups(List.of(group))
                .all()
                .get()
                .values()
                .iterator()
                .next();
    }

    private static List<String> listed(GroupState state) throws Exception {
        return admin.listGroups(ListGroupsOptions.forConsumerGroups().inGroupStates(Set.of(state))).all().get().stream()
                .map(GroupListing::groupId)
                .toList();
    }
}

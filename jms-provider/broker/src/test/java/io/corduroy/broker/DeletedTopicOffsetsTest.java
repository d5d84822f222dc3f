package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.group.GroupOffset;
import io.corduroy.protocol.group.GroupRequest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Log partition 1 coordinates the groups, and partition 2 is the home of the streams. */
class DeletedTopicOffsetsTest {
    private static final long ASK_MS = 30_000;

    private final TransactionalClient.Logs logs = new TransactionalClient.Logs();
    private final GroupClient group = new GroupClient(logs.coordinator, "");
    private final TestClient admin = TestClient.attached(logs.data);

    DeletedTopicOffsetsTest() {
        logs.coordinator.placement = name -> name.name().startsWith("g") ? 1 : 2;
    }

    @Test
    void aDeletionRemovesTheOffsetsOfAllGroupsInSlices() {
        GroupOffset kept = create("kept", 0);
        GroupOffset news = create("news", 0);
        for (int i = 0; i < 1_000; i++) {
            commit(group, "g" + i, kept, news);
        }

        delete(admin);
        logs.settle();
        for (int slice = 0; slice < 4; slice++) {
            logs.advance(1);
        }

        assertThat(stored(logs.coordinator)).hasSize(1_000).containsOnly(kept);
        logs.coordinator.assertRebuilt();
    }

    @Test
    void newLeadersMakeUpForALostNotice() {
        commit(group, "g", create("news", 0));
        delete(admin);
        logs.inTransit.clear();

        logs.data.crash();
        logs.coordinator.crash();
        logs.settle();

        assertThat(stored(logs.coordinator)).isEmpty();
    }

    @Test
    void aLateCommitIsRemovedButNotThoseForTheStreamThatHasTakenTheName() {
        GroupOffset old = create("news", 0);
        delete(admin);
        logs.settle();
        GroupOffset recreated = create("news", 1);
        GroupOffset unknownToADeposedHome = new GroupOffset("news", 2, "99", 5, "", 0);
        GroupOffset madeUp = new GroupOffset("news", 3, "no number", 5, "", 0);
        commit(group, "g", old, recreated, unknownToADeposedHome, madeUp);

        logs.advance(ASK_MS);

        assertThat(stored(logs.coordinator)).containsExactly(recreated, unknownToADeposedHome, madeUp);
    }

    /** Creates a stream, and returns an offset for it. */
    private GroupOffset create(String name, int partition) {
        int id = TransactionalClient.createStream(admin, new DestinationName(DestinationName.Kind.TOPIC, name));
        return new GroupOffset(name, partition, Integer.toString(id), 5, "", 0);
    }

    private static void delete(TestClient client) {
        client.done(client.admin("topic.delete", Map.of("name", "news")));
    }

    private static void commit(GroupClient client, String name, GroupOffset... offsets) {
        assertThat(client.ask(GroupRequest.of(GroupRequest.Operation.COMMIT, name)
                                .withOffsets(List.of(offsets)))
                        .error())
                .isEqualTo(GroupError.NONE);
    }

    private static List<GroupOffset> stored(TestPartition coordinator) {
        return coordinator.engine.state().groups().all().stream()
                .flatMap(each -> each.offsets().all().stream())
                .map(offset -> offset.committedAt(0))
                .toList();
    }
}

package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.group.GroupOffset;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupRequest.Operation;
import io.corduroy.protocol.value.ClientInstanceId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GroupRightsTest {
    @Test
    void aRuleOnGroupsIsStored() {
        TestPartition partition = new TestPartition();
        TestClient service = new TestClient(partition, ClientInstanceId.internal(1), "", false);
        service.attach();
        Map<String, String> grant = Map.of("principal", "user:ada", "rights", "use-group", "on", "g");
        service.rows("acl.grant", grant);
        partition.crash();

        assertThat(partition.engine.state().access().policy().text()).isEqualTo("off\nuser:ada\tuse-group\tg");
    }

    @Test
    void aHiddenOffsetIsLeftOutUnlessTheRequestNamesItsTopic() {
        TestPartition partition = TestPartition.atLevel(ClusterLevel.NEWEST);
        GroupClient.enforce(partition, Map.of("user:ada", "news", "user:eve", "weather"));
        GroupClient ada = new GroupClient(partition, "ada");
        GroupClient eve = new GroupClient(partition, "eve");
        GroupRequest named = GroupRequest.of(Operation.FETCH_OFFSETS, "g")
                .withOffsets(List.of(new GroupOffset("news", 0, "", -1, "", 0)));

        ada.commit(5);

        assertThat(ada.committed()).containsExactly(5L);
        assertThat(eve.committed()).isEmpty();
        assertThat(eve.ask(named).error()).isEqualTo(GroupError.GROUP_AUTHORIZATION_FAILED);
        assertThat(eve.ask(Operation.DELETE).error()).isEqualTo(GroupError.GROUP_AUTHORIZATION_FAILED);
    }

    @Test
    void aGroupWithoutARuleBelongsToItsFirstUser() {
        TestPartition partition = TestPartition.atLevel(ClusterLevel.NEWEST);
        GroupClient.enforce(partition, Map.of("user:*", "news"));
        new GroupClient(partition, "ada").commit(5);
        partition.crash();
        GroupClient ada = new GroupClient(partition, "ada");
        GroupClient eve = new GroupClient(partition, "eve");

        assertThat(eve.commit(9)).isEqualTo(GroupError.GROUP_AUTHORIZATION_FAILED);
        for (Operation operation :
                List.of(Operation.JOIN, Operation.LEAVE, Operation.DELETE_OFFSETS, Operation.DELETE)) {
            assertThat(eve.ask(operation).error()).as("%s", operation).isEqualTo(GroupError.GROUP_AUTHORIZATION_FAILED);
        }
        assertThat(eve.committed()).containsExactly(5L);

        assertThat(ada.ask(Operation.DELETE).error()).isEqualTo(GroupError.NONE);
        assertThat(eve.commit(9)).isEqualTo(GroupError.NONE);
        assertThat(ada.commit(6)).isEqualTo(GroupError.GROUP_AUTHORIZATION_FAILED);
    }

    @Test
    void anAdministratorWhoSetsOffsetsLeavesTheGroupToItsFirstUser() {
        TestPartition partition = TestPartition.atLevel(ClusterLevel.NEWEST);
        GroupClient.enforce(partition, Map.of("user:*", "news"));
        TestClient service = new TestClient(partition, ClientInstanceId.internal(2), "", false);
        service.attach();
        service.rows("acl.grant", Map.of("principal", "user:root", "rights", "admin"));

        assertThat(new GroupClient(partition, "root").commit(5)).isEqualTo(GroupError.NONE);

        assertThat(new GroupClient(partition, "ada").commit(6)).isEqualTo(GroupError.NONE);
        assertThat(new GroupClient(partition, "eve").commit(7)).isEqualTo(GroupError.GROUP_AUTHORIZATION_FAILED);
        assertThat(new GroupClient(partition, "root").commit(8)).isEqualTo(GroupError.NONE);
    }
}

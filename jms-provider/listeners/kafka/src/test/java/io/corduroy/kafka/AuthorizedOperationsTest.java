package io.corduroy.kafka;

import static org.apache.kafka.common.acl.AclOperation.DELETE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.Node;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.junit.jupiter.api.Test;

class AuthorizedOperationsTest {

    @Test
    void followTheUsersRights() throws Exception {
        try (Node node = TestNodes.start();
                Admin admin = Admin.create(TestNodes.clientConfig(node))) {
            Clients.create(admin, "open", 1);
            Clients.create(admin, "hidden", 1);
            Uuid hidden = Clients.idOf(admin, "hidden");
            admin.alterConsumerGroupOffsets("g", Map.of(new TopicPartition("open", 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();
            assertThat(ofTopic(admin)).hasSize(8);
            assertThat(ofCluster(admin)).hasSize(7);

            TestNodes.run(node, AdminVerb.ACL_GRANT, Map.of("principal", "user:root", "rights", "admin"));
            TestNodes.run(
                    node,
                    AdminVerb.ACL_GRANT,
                    Map.of("principal", "anonymous", "rights", "consume", "on", "topic:open"));
            TestNodes.run(node, AdminVerb.ACL_ENABLE, Map.of());

            assertThat(ofTopic(admin)).containsOnly(READ, DESCRIBE, DESCRIBE_CONFIGS);
            assertThat(ofCluster(admin)).isEmpty();
            assertThat(admin.describeConsumerGroups(
                                    List.of("g"), new DescribeConsumerGroupsOptions().includeAuthorizedOperations(true))
                            .all()
                            .get()
                            .values())
                    .flatExtracting(ConsumerGroupDescription::authorizedOperations)
                    .containsOnly(READ, DELETE, DESCRIBE, DESCRIBE_CONFIGS);
            assertThatThrownBy(admin.describeTopics(TopicCollection.ofTopicIds(List.of(hidden)))
                            .allTopicIds()::get)
                    .hasCauseInstanceOf(UnknownTopicIdException.class)
                    .hasMessageNotContaining("hidden");
            int id = admin.describeCluster().controller().get().id();
            assertThatThrownBy(admin.describeLogDirs(List.of(id)).allDescriptions()::get)
                    .hasCauseInstanceOf(ClusterAuthorizationException.class);
        }
    }

    private static Set<AclOperation> ofTopic(Admin admin) throws Exception {
        return admin.describeTopics(List.of("open"), new DescribeTopicsOptions().includeAuthorizedOperations(true))
                .allTopicNames()
                .get()
                .values()
                .iterator()
                .next()
                .authorizedOperations();
    }

    private static Set<AclOperation> ofCluster(Admin admin) throws Exception {
        return admin.describeCluster(new DescribeClusterOptions().includeAuthorizedOperations(true))
                .authorizedOperations()
                .get();
    }
}

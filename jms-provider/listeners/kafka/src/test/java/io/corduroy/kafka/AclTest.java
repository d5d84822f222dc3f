package io.corduroy.kafka;

import static org.apache.kafka.common.acl.AclOperation.ALL;
import static org.apache.kafka.common.acl.AclOperation.ALTER;
import static org.apache.kafka.common.acl.AclOperation.ALTER_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.CREATE;
import static org.apache.kafka.common.acl.AclOperation.DELETE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.WRITE;
import static org.apache.kafka.common.acl.AclPermissionType.ALLOW;
import static org.apache.kafka.common.resource.PatternType.LITERAL;
import static org.apache.kafka.common.resource.PatternType.PREFIXED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.Node;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@SuppressWarnings("NullAway.Init")
@Tag("slow")
class AclTest {

    private static Node node;
    private static Admin admin;

    @BeforeAll
    static void start() throws Exception {
        node = TestNodes.start("node.partitions=1");
        TestNodes.run(node, AdminVerb.ACL_GRANT, Map.of("principal", "anonymous", "rights", "admin"));
        TestNodes.run(node, AdminVerb.ACL_ENABLE, Map.of());
        admin = Admin.create(TestNodes.clientConfig(node));
    }

    @AfterAll
    static void stop() {
        admin.close();
        node.close();
    }

    private static AclBinding acl(String principal, AclOperation operation, PatternType type, String topic) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, type),
                new AccessControlEntry(principal, "*", operation, ALLOW));
    }

    private static List<AclBinding> onOrders(String principal, AclOperation... operations) {
        return Stream.of(operations)
                .map(each -> acl(principal, each, LITERAL, "orders"))
                .toList();
    }

    private static AclBindingFilter filter(String principal, AclOperation operation) {
        return new AclBindingFilter(
                ResourcePatternFilter.ANY, new AccessControlEntryFilter(principal, null, operation, ALLOW));
    }

    private static Collection<AclBinding> described(String principal) throws Exception {
        return admin.describeAcls(filter(principal, AclOperation.ANY)).values().get();
    }

    private static Collection<AclBinding> delete(String principal, AclOperation operation) throws Exception {
        return admin.deleteAcls(List.of(filter(principal, operation))).all().get();
    }

    private static List<String> rules(String principal) throws Exception {
        return TestNodes.run(node, AdminVerb.ACL_LIST, Map.of()).stream()
                .filter(row -> principal.equals(row.get("principal")))
                .map(row -> row.get("rule") + " " + row.get("value"))
                .toList();
    }

    private static void grant(String principal, String rights, String pattern) throws Exception {
        TestNodes.run(node, AdminVerb.ACL_GRANT, Map.of("principal", principal, "rights", rights, "on", pattern));
    }

    @Test
    void createsDescribesAndDeletesGrantsOnTopics() throws Exception {
        AclBinding prefix = acl("User:ada", READ, PREFIXED, "shop.");
        AclBinding every = acl("User:ada", CREATE, LITERAL, "*");
        AclBinding write = acl("User:ada", WRITE, LITERAL, "orders");

        admin.createAcls(List.of(prefix, every, write, acl("User:ada", DESCRIBE, LITERAL, "orders")))
                .all()
                .get();

        assertThat(rules("user:ada"))
                .containsExactlyInAnyOrder("consume topic:shop.*", "create topic:*", "send topic:orders");
        assertThat(described("User:ada")).containsExactlyInAnyOrder(prefix, every, write);
        assertThat(admin.describeAcls(new AclBindingFilter(
                                new ResourcePatternFilter(ResourceType.TOPIC, "shop.eu", PatternType.MATCH),
                                new AccessControlEntryFilter(
                                        "User:ada", null, AclOperation.ANY, AclPermissionType.ANY)))
                        .values()
                        .get())
                .containsExactlyInAnyOrder(prefix, every);
        assertThat(delete("User:ada", READ)).containsExactly(prefix);
        assertThat(delete("User:ada", AclOperation.ANY)).containsExactlyInAnyOrder(every, write);
        assertThat(rules("user:ada")).isEmpty();
    }

    @Test
    void grantsNothingForAnAclThatTheRulesCannotExpress() throws Exception {
        ResourcePattern orders = new ResourcePattern(ResourceType.TOPIC, "orders", LITERAL);
        AccessControlEntry all = new AccessControlEntry("User:bob", "*", ALL, ALLOW);
        for (AclBinding acl : List.of(
                new AclBinding(orders, new AccessControlEntry("User:bob", "*", READ, AclPermissionType.DENY)),
                new AclBinding(orders, new AccessControlEntry("User:bob", "127.0.0.1", READ, ALLOW)),
                new AclBinding(new ResourcePattern(ResourceType.GROUP, "orders*", LITERAL), all),
                new AclBinding(new ResourcePattern(ResourceType.USER, "orders", LITERAL), all),
                new AclBinding(new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", LITERAL), all),
                acl("User:bob", READ, LITERAL, "orders*"),
                acl("User:bob", READ, PREFIXED, "*"),
                acl("bob", READ, LITERAL, "orders"),
                acl("User:bob,user:eve", READ, LITERAL, "orders"),
                acl("User:bob", DELETE, LITERAL, "orders"),
                acl("User:bob", AclOperation.DESCRIBE_CONFIGS, LITERAL, "orders"))) {
            assertThatThrownBy(admin.createAcls(List.of(acl)).all()::get, acl.toString())
                    .hasCauseInstanceOf(InvalidRequestException.class);
        }

        assertThat(rules("user:bob")).isEmpty();
    }

    @Test
    void grantsManageOnlyForAllOfItsOperationsAndRevokesItForAny() throws Exception {
        List<AclBinding> four = onOrders("Group:ops", CREATE, DELETE, ALTER, ALTER_CONFIGS);
        assertThatThrownBy(admin.createAcls(four.subList(0, 3)).all()::get)
                .hasCauseInstanceOf(InvalidRequestException.class);
        assertThat(rules("group:ops")).containsExactly("create topic:orders");

        admin.createAcls(four).all().get();

        assertThat(described("Group:ops")).containsExactlyInAnyOrderElementsOf(four);
        assertThat(delete("Group:ops", DELETE)).containsExactlyInAnyOrderElementsOf(four);
        assertThat(rules("group:ops")).containsExactly("create topic:orders");
    }

    @Test
    void allIsOneAclOfWhichPartsCanBeDeleted() throws Exception {
        admin.createAcls(onOrders("Role:shop", ALL)).all().get();
        assertThat(described("Role:shop")).isEqualTo(onOrders("Role:shop", ALL));
        assertThat(delete("Role:shop", ALL)).isEqualTo(onOrders("Role:shop", ALL));
        assertThat(rules("role:shop")).isEmpty();

        admin.createAcls(onOrders("Role:shop", ALL)).all().get();
        delete("Role:shop", WRITE);

        assertThat(rules("role:shop")).containsExactlyInAnyOrder("consume topic:orders", "manage topic:orders");
    }

    @Test
    void leavesRulesOnQueuesAlone() throws Exception {
        grant("user:cy", "send", "orders");
        grant("user:cy", "consume", "queue:orders");
        grant("user:cy", "browse", "topic:orders");
        assertThat(described("User:cy")).containsExactlyInAnyOrderElementsOf(onOrders("User:cy", READ, WRITE));

        assertThatThrownBy(() -> delete("User:cy", AclOperation.ANY)).hasMessageContaining("also applies to queues");

        assertThat(rules("user:cy")).containsExactlyInAnyOrder("send orders", "consume queue:orders");
    }

    @Test
    void needsEnforcedRulesAndTheAdminRight() throws Exception {
        try (Node other = TestNodes.start("node.partitions=1");
                Admin client = Admin.create(TestNodes.clientConfig(other))) {
            assertAllFail(client, SecurityDisabledException.class);

            TestNodes.run(other, AdminVerb.ACL_GRANT, Map.of("principal", "anonymous", "rights", "monitor"));
            TestNodes.run(other, AdminVerb.ACL_GRANT, Map.of("principal", "anonymous", "rights", "manage", "on", "*"));
            TestNodes.run(other, AdminVerb.ACL_ENABLE, Map.of());

            assertAllFail(client, ClusterAuthorizationException.class);
        }
    }

    private static void assertAllFail(Admin client, Class<? extends Exception> error) {
        for (Future<?> call : List.of(
                client.describeAcls(AclBindingFilter.ANY).values(),
                client.createAcls(onOrders("User:ANONYMOUS", READ)).all(),
                client.deleteAcls(List.of(AclBindingFilter.ANY)).all())) {
            assertThatThrownBy(call::get).hasCauseInstanceOf(error);
        }
    }

    @Test
    void keepsTheAclsOfEachKindOfResourceApart() throws Exception {
        List<AclBinding> acls = List.of(
                ofDan(ResourceType.TOPIC, "shop", LITERAL, DESCRIBE),
                ofDan(ResourceType.GROUP, "shop", LITERAL, READ),
                ofDan(ResourceType.GROUP, "team a:", PREFIXED, ALL),
                ofDan(ResourceType.TRANSACTIONAL_ID, "shop", LITERAL, WRITE),
                ofDan(ResourceType.TRANSACTIONAL_ID, "shop", LITERAL, DESCRIBE),
                ofDan(ResourceType.CLUSTER, "kafka-cluster", LITERAL, AclOperation.IDEMPOTENT_WRITE));

        admin.createAcls(acls).all().get();

        assertThat(rules("user:dan"))
                .containsExactlyInAnyOrder(
                        "describe topic:shop",
                        "use-group shop",
                        "use-group team a:*",
                        "describe-group team a:*",
                        "delete-group team a:*",
                        "use-transactional-id shop",
                        "describe-transactional-id shop",
                        "idempotent-write ");
        assertThat(described("User:dan")).containsExactlyInAnyOrderElementsOf(acls);
        for (AclBinding acl : acls) {
            assertThat(admin.deleteAcls(List.of(acl.toFilter())).all().get()).containsExactly(acl);
        }
        assertThat(rules("user:dan")).isEmpty();
    }

    private static AclBinding ofDan(ResourceType type, String name, PatternType form, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, name, form), new AccessControlEntry("User:dan", "*", operation, ALLOW));
    }
}

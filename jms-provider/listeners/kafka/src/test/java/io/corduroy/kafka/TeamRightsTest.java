package io.corduroy.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.Node;
import io.corduroy.server.login.PasswordHash;
import io.corduroy.server.login.Users;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Users who share topics, but not their groups and transactional IDs. Each test has names of its own. */
@SuppressWarnings("NullAway.Init")
@Tag("slow")
class TeamRightsTest {
    private static Node node;
    private static Admin shop;
    private static Admin audit;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        PasswordHash hash = PasswordHash.of("secret", 1_000, new SecureRandom());
        Users.none().with("shop", hash).with("audit", hash).write(directory.resolve("users"));
        node = TestNodes.start("login.users=" + directory.resolve("users"), "kafka.group-heartbeat-interval=50ms");
        TestNodes.run(node, AdminVerb.ACL_ENABLE, Map.of());
        shop = Admin.create(as("shop"));
        audit = Admin.create(as("audit"));
    }

    @AfterAll
    static void stop() {
        shop.close();
        audit.close();
        node.close();
    }

    @Test
    void anotherReaderCannotTouchAReservedGroup() throws Exception {
        TopicPartition orders = topicOfShop("orders");
        rule(AdminVerb.ACL_GRANT, "audit", "consume", "orders");
        rule(AdminVerb.ACL_GRANT, "shop", "use-group", "shop-*");
        commit(shop, "shop-1", orders, 0).get();

        for (Future<?> denied : List.of(
                commit(audit, "shop-1", orders, 1),
                commit(audit, "shop-2", orders, 1),
                offsets(audit, "shop-1"),
                audit.deleteConsumerGroupOffsets("shop-1", Set.of(orders)).all(),
                shop.deleteConsumerGroups(List.of("shop-1")).all())) {
            assertThatThrownBy(denied::get).hasCauseInstanceOf(GroupAuthorizationException.class);
        }

        assertThatThrownBy(() -> read("audit", "shop-1", orders)).isInstanceOf(GroupAuthorizationException.class);
        assertThat(read("audit", "unreserved", orders)).isOne();
        assertThat(read("shop", "shop-1", orders)).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGroupOutlivesItsRightOnAFormerTopic(boolean reserved) throws Exception {
        String group = "moved-" + reserved;
        TopicPartition deleted = topicOfShop("deleted-" + reserved);
        TopicPartition revoked = topicOfShop("revoked-" + reserved);
        TopicPartition current = topicOfShop("current-" + reserved);
        if (reserved) {
            rule(AdminVerb.ACL_GRANT, "shop", "use-group", group);
        }
        for (TopicPartition each : List.of(deleted, revoked, current)) {
            commit(shop, group, each, 0).get();
        }

        TestNodes.run(node, AdminVerb.TOPIC_DELETE, Map.of("name", deleted.topic(), "force", "true"));
        rule(AdminVerb.ACL_REVOKE, "shop", "send,consume", deleted.topic());
        rule(AdminVerb.ACL_REVOKE, "shop", "send,consume", revoked.topic());

        assertThat(read("shop", group, current)).isOne();
        assertThat(offsets(shop, group).get()).containsOnlyKeys(current);
        assertThat(shop.describeConsumerGroups(List.of(group)).all().get()).containsKey(group);
        assertThatThrownBy(commit(shop, group, revoked, 1)::get).hasCauseInstanceOf(TopicAuthorizationException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"describe", "send"})
    void anyRightOnATopicListsItsOffsets(String right) throws Exception {
        TopicPartition topic = topicOfShop("listed-" + right);
        Map<TopicPartition, OffsetSpec> end = Map.of(topic, OffsetSpec.latest());
        assertThatThrownBy(audit.listOffsets(end).all()::get).hasCauseInstanceOf(TopicAuthorizationException.class);

        rule(AdminVerb.ACL_GRANT, "audit", right, topic.topic());

        assertThat(audit.listOffsets(end).partitionResult(topic).get().offset()).isOne();
        try (var consumer = TestNodes.consumer(as("audit"))) {
            assertThatThrownBy(() -> Clients.read(consumer, topic.topic(), 1))
                    .isInstanceOf(TopicAuthorizationException.class);
        }
    }

    @Test
    void aRuleTakesATransactionalIdFromItsFirstUser() throws Exception {
        TopicPartition topic = topicOfShop("payments");
        rule(AdminVerb.ACL_GRANT, "audit", "send", "payments");
        transact("audit", "pay-1", topic);
        assertThatThrownBy(() -> transact("shop", "pay-1", topic))
                .isInstanceOf(TransactionalIdAuthorizationException.class);

        rule(AdminVerb.ACL_GRANT, "shop", "use-transactional-id", "pay-*");

        transact("shop", "pay-1", topic);
        for (String id : List.of("pay-1", "pay-2")) {
            assertThatThrownBy(() -> transact("audit", id, topic))
                    .isInstanceOf(TransactionalIdAuthorizationException.class);
        }
        assertThat(shop.listTransactions().all().get()).hasSize(1);
        assertThat(audit.listTransactions().all().get()).isEmpty();
        rule(AdminVerb.ACL_GRANT, "audit", "describe-transactional-id", "*");
        assertThat(audit.listTransactions().all().get()).hasSize(1);
    }

    @Test
    void theConsumerProtocolFollowsTheRightsOnGroupsAndTopics() throws Exception {
        TopicPartition kept = topicOfShop("next-kept");
        TopicPartition revoked = topicOfShop("next-revoked");
        rule(AdminVerb.ACL_GRANT, "shop", "use-group", "next");
        rule(AdminVerb.ACL_GRANT, "audit", "consume", kept.topic());
        try (var member = modern("shop", "next");
                var intruder = modern("audit", "next");
                var curious = modern("audit", "own")) {
            member.subscribe(new SubscriptionPattern("next-.*"));
            pollUntil(member, Set.of(kept, revoked));
            intruder.subscribe(List.of(kept.topic()));
            curious.subscribe(List.of(revoked.topic()));

            assertThatThrownBy(() -> pollUntil(intruder, Set.of(kept))).isInstanceOf(GroupAuthorizationException.class);
            assertThatThrownBy(() -> pollUntil(curious, Set.of(revoked)))
                    .isInstanceOf(TopicAuthorizationException.class);
            assertThatThrownBy(audit.describeConsumerGroups(List.of("next")).all()::get)
                    .hasCauseInstanceOf(GroupAuthorizationException.class);
            rule(AdminVerb.ACL_GRANT, "audit", "describe-group", "next");
            assertThatThrownBy(audit.describeConsumerGroups(List.of("next")).all()::get)
                    .hasCauseInstanceOf(TopicAuthorizationException.class);

            member.pause(Set.of(revoked));
            rule(AdminVerb.ACL_REVOKE, "shop", "consume", revoked.topic());
            pollUntil(member, Set.of(kept));
        }
    }

    private static KafkaConsumer<byte[], byte[]> modern(String user, String group) {
        Map<String, Object> config = as(user);
        config.putAll(Map.of("group.id", group, "group.protocol", "consumer", "enable.auto.commit", false));
        return TestNodes.consumer(config);
    }

    private static void pollUntil(KafkaConsumer<byte[], byte[]> consumer, Set<TopicPartition> assignment) {
        while (!consumer.assignment().equals(assignment)) {
            consumer.poll(Duration.ofMillis(10));
        }
    }

    @Test
    void reassignmentsAndQuotasNeedTheMonitorRight() {
        for (Future<?> denied : List.of(
                shop.listPartitionReassignments().reassignments(),
                shop.describeClientQuotas(ClientQuotaFilter.all()).entities())) {
            assertThatThrownBy(denied::get).hasCauseInstanceOf(ClusterAuthorizationException.class);
        }
    }

    @Test
    void onlyDeleteTopicsDeletesAStreamUnderARunningConsumer() throws Exception {
        topicOfShop("busy");
        rule(AdminVerb.ACL_GRANT, "audit", "manage", "busy");
        Map<String, Object> config = as("shop");
        config.put("group.id", "busy");
        try (var consumer = TestNodes.consumer(config)) {
            consumer.subscribe(List.of("busy"));
            assertThat(consumer.poll(Duration.ofSeconds(30))).hasSize(1);
            consumer.commitSync();

            assertThatThrownBy(() -> TestNodes.run(node, AdminVerb.TOPIC_DELETE, Map.of("name", "busy")))
                    .hasMessageContaining("running consumers of group \"busy\"");
            audit.deleteTopics(List.of("busy")).all().get();
        }
        assertThat(audit.listTopics().names().get()).doesNotContain("busy");
    }

    private static Map<String, Object> as(String user) {
        Map<String, Object> config = TestNodes.clientConfig(node);
        config.put("security.protocol", "SASL_PLAINTEXT");
        config.put("sasl.mechanism", "PLAIN");
        config.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=" + user
                        + " password=secret;");
        return config;
    }

    @Test
    void connectionsAndProducersAreListedWithTheirClientId() throws Exception {
        TopicPartition topic = topicOfShop("named");
        Map<String, Object> config = new HashMap<>(as("shop"));
        config.put("client.id", "checkout");
        try (var first = TestNodes.producer(config);
                var second = TestNodes.producer(config)) {
            first.send(new ProducerRecord<>(topic.topic(), new byte[1])).get();
            second.send(new ProducerRecord<>(topic.topic(), new byte[1])).get();

            for (AdminVerb list : List.of(AdminVerb.CONNECTION_LIST, AdminVerb.PRODUCER_LIST)) {
                assertThat(TestNodes.run(node, list, Map.of()))
                        .filteredOn(row -> "checkout".equals(row.get("client-id")))
                        .hasSizeGreaterThan(1);
            }
        }
    }

    private static void rule(AdminVerb verb, String user, String rights, String pattern) throws Exception {
        TestNodes.run(node, verb, Map.of("principal", "user:" + user, "rights", rights, "on", pattern));
    }

    /** With one record. */
    private static TopicPartition topicOfShop(String name) throws Exception {
        TestNodes.run(node, AdminVerb.TOPIC_CREATE, Map.of("name", name, "stream", "true"));
        rule(AdminVerb.ACL_GRANT, "shop", "send,consume", name);
        try (var producer = TestNodes.producer(as("shop"))) {
            producer.send(new ProducerRecord<>(name, new byte[1])).get();
        }
        return new TopicPartition(name, 0);
    }

    private static Future<Void> commit(Admin user, String group, TopicPartition partition, long offset) {
        return user.alterConsumerGroupOffsets(group, Map.of(partition, new OffsetAndMetadata(offset)))
                .all();
    }

    private static Future<Map<TopicPartition, OffsetAndMetadata>> offsets(Admin user, String group) {
        return user.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata();
    }

    private static int read(String user, String group, TopicPartition partition) {
        Map<String, Object> config = as(user);
        config.put("group.id", group);
        try (var consumer = TestNodes.consumer(config)) {
            consumer.subscribe(List.of(partition.topic()));
            return consumer.poll(Duration.ofSeconds(30)).count();
        }
    }

    private static void transact(String user, String id, TopicPartition partition) throws Exception {
        Map<String, Object> config = as(user);
        config.put("transactional.id", id);
        try (var producer = TestNodes.producer(config)) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(partition.topic(), new byte[1])).get();
            producer.commitTransaction();
        }
    }
}

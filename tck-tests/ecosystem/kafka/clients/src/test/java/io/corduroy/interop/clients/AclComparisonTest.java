package io.corduroy.interop.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Program;
import io.corduroy.interop.ApacheKafka;
import io.corduroy.interop.Cluster;
import io.corduroy.transport.LocalPorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.utils.internals.Exit;
import org.apache.kafka.tools.AclCommand;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** After the same {@code kafka-acls} commands, each user's calls have the same outcomes on Apache Kafka and Corduroy. */
@Tag("full")
class AclComparisonTest {
    private static final String PASSWORD = "user-of-a-test";
    private static final String LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final List<String> USERS = List.of("shop", "audit", "lag");
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition INVOICES = new TopicPartition("invoices", 0);
    private static final List<String> GRANTS = List.of(
            "User:shop --consumer --topic orders --group billing",
            "User:shop --producer --topic invoices --transactional-id shop- --resource-pattern-type prefixed --idempotent",
            "User:audit --consumer --topic orders --group audit",
            "User:audit --producer --topic invoices",
            "User:audit --operation Delete --group audit",
            "User:lag --operation Describe --topic orders --group * --transactional-id *");

    @BeforeAll
    static void keepTheToolFromExiting() {
        Exit.setExitProcedure((status, message) ->
                assertThat(status).as("the status of kafka-acls").isZero());
    }

    @AfterAll
    static void restoreExit() {
        Exit.resetExitProcedure();
    }

    @Test
    void theSameAclsPermitTheSameCalls(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        List<String> ours;
        try (Cluster cluster = Cluster.withUsers(directory, USERS, PASSWORD)) {
            ours = runScript(cluster.bootstrap(), cluster.bootstrap());
        }
        int port = LocalPorts.reserve(3);
        try (Program kafka = ApacheKafka.start(
                directory,
                port,
                "listeners=PLAINTEXT://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d,SASL_PLAINTEXT://127.0.0.1:%d"
                        .formatted(port, port + 1, port + 2),
                "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT",
                "sasl.enabled.mechanisms=PLAIN",
                USERS.stream()
                        .map(user -> "user_" + user + "=" + PASSWORD)
                        .collect(Collectors.joining(
                                " ", "listener.name.sasl_plaintext.plain.sasl.jaas.config=" + LOGIN, ";")),
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "super.users=User:ANONYMOUS")) {
            List<String> theirs = runScript("127.0.0.1:" + port, "127.0.0.1:" + (port + 2));
            kafka.requireNoFailure();

            assertThat(ours)
                    .containsExactlyElementsOf(theirs)
                    .contains(
                            "shop: transact for billing -> ok",
                            "audit: commit orders-0 for billing -> GroupAuthorizationException");
        }
    }

    private static List<String> runScript(String open, String secured) throws Exception {
        List<String> outcomes = new ArrayList<>();
        try (Transcript operator = new Transcript(open);
                var producer = operator.producer(Map.of())) {
            operator.create(ORDERS.topic(), 1);
            operator.create(INVOICES.topic(), 1);
            producer.send(new ProducerRecord<>(ORDERS.topic(), new byte[1])).get();
            outcomes.addAll(change(operator, open, "add"));
            for (String name : USERS) {
                try (Transcript user = new Transcript(Map.of(
                        "bootstrap.servers",
                        secured,
                        "security.protocol",
                        "SASL_PLAINTEXT",
                        "sasl.mechanism",
                        "PLAIN",
                        "sasl.jaas.config",
                        LOGIN + "username=" + name + " password=" + PASSWORD + ";"))) {
                    for (String group : List.of("billing", "audit")) {
                        operator.admin
                                .alterConsumerGroupOffsets(
                                        group,
                                        Map.of(ORDERS, new OffsetAndMetadata(0), INVOICES, new OffsetAndMetadata(0)))
                                .all()
                                .get();
                        callGroup(user, group);
                    }
                    callOthers(user);
                    user.outcomes().forEach((call, outcome) -> outcomes.add(name + ": " + call + " -> " + outcome));
                }
            }
            assertThat(change(operator, open, "remove")).isEmpty();
        }
        return outcomes;
    }

    /** Returns the ACLs afterwards, without DESCRIBE on topics, which Corduroy does not store beside another right. */
    private static List<String> change(Transcript operator, String bootstrap, String action) throws Exception {
        for (String grant : GRANTS) {
            AclCommand.main("--bootstrap-server %s --%s --force --allow-principal %s"
                    .formatted(bootstrap, action, grant)
                    .split(" ", -1));
        }
        operator.create("after-" + action, 1); // Kafka's broker applies ACLs and topics in one order
        return operator.admin.describeAcls(AclBindingFilter.ANY).values().get().stream()
                .filter(acl -> acl.pattern().resourceType() != ResourceType.TOPIC
                        || acl.entry().operation() != AclOperation.DESCRIBE)
                .map(Object::toString)
                .sorted()
                .toList();
    }

    private static void callGroup(Transcript user, String group) throws Exception {
        Admin admin = user.admin;
        user.call(
                "offsets of " + group,
                () -> admin.listConsumerGroupOffsets(group)
                        .partitionsToOffsetAndMetadata()
                        .get());
        user.call(
                "describe " + group,
                () -> admin.describeConsumerGroups(List.of(group)).all().get().keySet());
        try (var consumer = user.consumer(Map.of("group.id", group));
                var producer = user.producer(Map.of("transactional.id", "shop-1"))) {
            user.call("transact for " + group, () -> {
                producer.initTransactions();
                producer.beginTransaction();
                producer.send(new ProducerRecord<>(INVOICES.topic(), new byte[1]))
                        .get();
                producer.sendOffsetsToTransaction(Map.of(ORDERS, new OffsetAndMetadata(0)), consumer.groupMetadata());
                producer.commitTransaction();
                return "ok";
            });
            for (TopicPartition each : List.of(ORDERS, INVOICES)) {
                user.call("offset of " + each + " for " + group, () -> consumer.committed(Set.of(each)));
            }
            consumer.subscribe(List.of(ORDERS.topic()));
            user.call(
                    "read for " + group,
                    () -> consumer.poll(Duration.ofMinutes(1)).count());
        }
        for (TopicPartition each : List.of(ORDERS, INVOICES)) {
            user.call(
                    "commit " + each + " for " + group,
                    admin.alterConsumerGroupOffsets(group, Map.of(each, new OffsetAndMetadata(0)))
                            .all()::get);
            user.call(
                    "delete " + each + " of " + group,
                    admin.deleteConsumerGroupOffsets(group, Set.of(each)).all()::get);
        }
        user.call("delete " + group, admin.deleteConsumerGroups(List.of(group)).all()::get);
    }

    private static void callOthers(Transcript user) throws Exception {
        Admin admin = user.admin;
        for (TopicPartition each : List.of(ORDERS, INVOICES)) {
            user.call(
                    "start of " + each,
                    () -> admin.listOffsets(Map.of(each, OffsetSpec.earliest()))
                            .partitionResult(each)
                            .get()
                            .offset());
        }
        user.call("list groups", () -> admin.listGroups().all().get().size());
        user.call(
                "list transactions", () -> admin.listTransactions().all().get().size());
        user.call(
                "describe a transaction",
                () -> admin.describeTransactions(List.of("shop-1")).all().get().keySet());
        user.call("list reassignments", admin.listPartitionReassignments().reassignments()::get);
        user.call(
                "describe quotas",
                admin.describeClientQuotas(ClientQuotaFilter.all()).entities()::get);
    }
}

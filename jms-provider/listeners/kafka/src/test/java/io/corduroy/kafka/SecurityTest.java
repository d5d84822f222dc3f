package io.corduroy.kafka;

import static io.corduroy.kafka.Clients.utf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.Node;
import io.corduroy.server.login.PasswordHash;
import io.corduroy.server.login.Users;
import io.corduroy.server.port.ListenerProtocol;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SecurityTest {

    private static final String KEY_STORE = "../../../cluster/transport/src/test/resources/tls/listener.p12";

    private static String users(Path directory) throws IOException {
        PasswordHash hash = PasswordHash.of("secret", 1_000, new SecureRandom());
        Users.none().with("ada", hash).with("bob", hash).write(directory.resolve("users"));
        return "login.users=" + directory.resolve("users");
    }

    private static Map<String, Object> as(Node node, String user, String password) {
        Map<String, Object> config = TestNodes.clientConfig(node);
        config.putAll(Map.of(
                "security.protocol",
                "SASL_SSL",
                "sasl.mechanism",
                "PLAIN",
                "ssl.truststore.location",
                KEY_STORE,
                "ssl.truststore.password",
                "changeit",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=" + user + " password="
                        + password + ";"));
        return config;
    }

    private static RawClient logIn(Node node) throws IOException {
        RawClient client = new RawClient(node.address(ListenerProtocol.KAFKA).orElseThrow());
        client.send(new SaslHandshakeRequestData().setMechanism("PLAIN"), 1).receive();
        return client.send(new SaslAuthenticateRequestData().setAuthBytes(utf8("\0ada\0secret")), 1);
    }

    @Test
    void authenticatesAndAuthorizesOverTls(@TempDir Path directory) throws Exception {
        try (Node node = TestNodes.start(
                users(directory),
                "login.populate-user-id=true",
                "tls.enabled=true",
                "tls.key-store=" + KEY_STORE,
                "tls.key-store-password=changeit")) {
            TestNodes.run(node, AdminVerb.ACL_GRANT, Map.of("principal", "user:root", "rights", "admin"));
            TestNodes.run(
                    node,
                    AdminVerb.ACL_GRANT,
                    Map.of("principal", "user:ada", "rights", "send,create", "on", "topic:*"));
            TestNodes.run(
                    node,
                    AdminVerb.ACL_GRANT,
                    Map.of("principal", "user:bob", "rights", "consume", "on", "topic:open"));
            TestNodes.run(node, AdminVerb.ACL_ENABLE, Map.of());
            ProducerRecord<byte[], byte[]> record = new ProducerRecord<>("open", utf8("x"));
            record.headers().add("JMSXUserID", utf8("root"));

            try (var producer = TestNodes.producer(as(node, "ada", "secret"));
                    var consumer = TestNodes.consumer(as(node, "ada", "secret"))) {
                producer.send(record).get();
                producer.send(new ProducerRecord<>("closed", utf8("x"))).get();
                assertThatThrownBy(() -> Clients.read(consumer, "open", 1))
                        .isInstanceOf(TopicAuthorizationException.class);
            }
            assertTransactionsArePrivate(node);
            try (var producer = TestNodes.producer(as(node, "bob", "secret"));
                    var consumer = TestNodes.consumer(as(node, "bob", "secret"));
                    Admin admin = Admin.create(as(node, "bob", "secret"))) {
                assertThat(Clients.read(consumer, "open", 1).get(0).headers())
                        .containsExactly(new RecordHeader("JMSXUserID", utf8("ada")));
                assertThat(consumer.listTopics()).containsOnlyKeys("open");
                for (Future<?> denied : List.of(
                        producer.send(record),
                        admin.deleteTopics(List.of("open")).all(),
                        admin.deleteRecords(Map.of(new TopicPartition("open", 0), RecordsToDelete.beforeOffset(1)))
                                .all(),
                        admin.describeTopics(List.of("closed")).allTopicNames(),
                        admin.describeTopics(List.of("absent")).allTopicNames())) {
                    assertThatThrownBy(denied::get).hasCauseInstanceOf(TopicAuthorizationException.class);
                }
            }
            try (var consumer = TestNodes.consumer(as(node, "bob", "wrong"))) {
                assertThatThrownBy(consumer::listTopics).isInstanceOf(SaslAuthenticationException.class);
            }
        }
    }

    /** Ada may send but not consume; Bob may only consume "open". */
    private static void assertTransactionsArePrivate(Node node) throws Exception {
        Map<String, Object> ada = as(node, "ada", "secret");
        Map<String, Object> bob = as(node, "bob", "secret");
        List.of(ada, bob).forEach(config -> config.put("transactional.id", "hers"));
        TopicPartition closed = new TopicPartition("closed", 0);
        try (var owner = TestNodes.producer(ada);
                var other = TestNodes.producer(bob);
                var member = TestNodes.consumer(withGroup(ada));
                Admin admin = Admin.create(bob)) {
            owner.initTransactions();
            owner.beginTransaction();
            assertThatThrownBy(() -> owner.sendOffsetsToTransaction(
                            Map.of(closed, new OffsetAndMetadata(1)), member.groupMetadata()))
                    .isInstanceOf(GroupAuthorizationException.class);
            assertThatThrownBy(other::initTransactions).isInstanceOf(TransactionalIdAuthorizationException.class);
            assertThatThrownBy(admin.describeTransactions(List.of("hers")).all()::get)
                    .hasCauseInstanceOf(TransactionalIdAuthorizationException.class);
            assertThatThrownBy(admin.describeProducers(List.of(closed)).all()::get)
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
            assertThat(admin.listTransactions().all().get()).isEmpty();
            owner.abortTransaction();
        }
    }

    private static Map<String, Object> withGroup(Map<String, Object> config) {
        Map<String, Object> all = new HashMap<>(config);
        all.put("group.id", "g");
        return all;
    }

    @Test
    void servesNothingBeforeAuthentication(@TempDir Path directory) throws Exception {
        try (Node node = TestNodes.start(users(directory));
                RawClient anonymous =
                        new RawClient(node.address(ListenerProtocol.KAFKA).orElseThrow());
                RawClient large =
                        new RawClient(node.address(ListenerProtocol.KAFKA).orElseThrow());
                RawClient kerberos =
                        new RawClient(node.address(ListenerProtocol.KAFKA).orElseThrow())) {
            anonymous.send(new MetadataRequestData(), 9);
            large.write(new byte[] {0, 1, 0, 0});
            kerberos.send(new SaslHandshakeRequestData().setMechanism("GSSAPI"), 1);

            assertThat(kerberos.receive().errorCounts()).containsOnlyKeys(Errors.UNSUPPORTED_SASL_MECHANISM);
            assertThat(List.of(anonymous.isClosedByServer(), large.isClosedByServer(), kerberos.isClosedByServer()))
                    .containsOnly(true);
        }
    }

    @Test
    void appliesAUsersLimits(@TempDir Path directory) throws Exception {
        try (Node node = TestNodes.start(users(directory))) {
            TestNodes.run(node, AdminVerb.TOPIC_CREATE, Map.of("name", "t", "stream", "true"));
            TestNodes.run(node, AdminVerb.ACL_GRANT, Map.of("principal", "user:ada", "rights", "admin"));
            TestNodes.run(
                    node, AdminVerb.ACL_LIMIT, Map.of("principal", "user:ada", "connections", "1", "rate", "100"));
            TestNodes.run(node, AdminVerb.ACL_ENABLE, Map.of());
            var request = RawClient.produce(
                    "t",
                    0,
                    MemoryRecords.withRecords(
                            Compression.NONE,
                            Collections.nCopies(120, new SimpleRecord(utf8("x")))
                                    .toArray(SimpleRecord[]::new)));

            try (RawClient first = logIn(node)) {
                assertThat(first.receive().errorCounts()).containsOnlyKeys(Errors.NONE);
                try (RawClient second = logIn(node)) {
                    assertThat(second.isClosedByServer()).isTrue();
                }
                long startNs = System.nanoTime();
                first.send(request, 8).produced();
                assertThat(first.send(request, 8).produced().baseOffset()).isEqualTo(120);
                assertThat(Duration.ofNanos(System.nanoTime() - startNs))
                        .as("20 records above the burst")
                        .isGreaterThan(Duration.ofMillis(190));
                var minute = RawClient.produce(
                        "t",
                        0,
                        MemoryRecords.withRecords(
                                Compression.NONE,
                                Collections.nCopies(6_000, new SimpleRecord(utf8("x")))
                                        .toArray(SimpleRecord[]::new)));
                assertThat(first.send(minute, 8).receive().throttleTimeMs()).isBetween(1, 61_000);
            }
        }
    }
}

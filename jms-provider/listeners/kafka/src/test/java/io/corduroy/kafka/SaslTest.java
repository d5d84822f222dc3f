package io.corduroy.kafka;

import static io.corduroy.kafka.Clients.text;
import static io.corduroy.kafka.Clients.utf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.Node;
import io.corduroy.server.login.PasswordHash;
import io.corduroy.server.login.Users;
import io.corduroy.server.port.ListenerProtocol;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFinalMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ClientFirstMessage;
import org.apache.kafka.common.security.scram.internals.ScramMessages.ServerFirstMessage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init")
@Tag("slow")
class SaslTest {

    private static final String SHA_256 = "SCRAM-SHA-256";
    private static final String PASSWORD = "sécret";
    private static final ClientFirstMessage FIRST = new ClientFirstMessage("ada", "nonce", Map.of());

    private static Node node;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        SecureRandom random = new SecureRandom();
        PasswordHash hash = PasswordHash.of(PASSWORD, 1_000, random);
        Users.none()
                .withScram("ada", hash, PASSWORD, random)
                .withScram("a=b,c", hash, PASSWORD, random)
                .with("bob", hash)
                .write(directory.resolve("users"));
        node = TestNodes.start("node.partitions=1", "login.users=" + directory.resolve("users"));
        TestNodes.run(node, AdminVerb.TOPIC_CREATE, Map.of("name", "seen", "stream", "true"));
        TestNodes.run(node, AdminVerb.ACL_GRANT, Map.of("principal", "user:ada", "rights", "admin"));
        TestNodes.run(node, AdminVerb.ACL_ENABLE, Map.of());
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static Set<String> topicsOf(String mechanism, String user, String password) throws Exception {
        Map<String, Object> config = TestNodes.clientConfig(node);
        config.put("security.protocol", "SASL_PLAINTEXT");
        config.put("sasl.mechanism", mechanism);
        config.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + user + "\" password=\""
                        + password + "\";");
        try (Admin admin = Admin.create(config)) {
            return admin.listTopics().names().get();
        }
    }

    private static RawClient negotiate(String mechanism, int version) throws IOException {
        RawClient client = new RawClient(node.address(ListenerProtocol.KAFKA).orElseThrow());
        client.send(new SaslHandshakeRequestData().setMechanism(mechanism), version);
        assertThat(client.receive().errorCounts()).containsOnlyKeys(Errors.NONE);
        return client;
    }

    private static SaslAuthenticateResponseData exchange(RawClient client, byte[] token) throws IOException {
        return (SaslAuthenticateResponseData) client.send(new SaslAuthenticateRequestData().setAuthBytes(token), 1)
                .receive()
                .data();
    }

    private static byte[] proofFor(byte[] challenge, UnaryOperator<String> nonce) throws Exception {
        ServerFirstMessage server = new ServerFirstMessage(challenge);
        ScramFormatter formatter = new ScramFormatter(ScramMechanism.SCRAM_SHA_256);
        ClientFinalMessage last = new ClientFinalMessage(utf8("n,,"), nonce.apply(server.nonce()));
        last.proof(formatter.clientProof(
                formatter.saltedPassword(PASSWORD, server.salt(), server.iterations()), FIRST, server, last));
        return last.toBytes();
    }

    private static void assertIsAda(RawClient client) throws IOException {
        var response = (MetadataResponse)
                client.send(new MetadataRequestData().setTopics(null), 1).receive();
        assertThat(response.topicMetadata()).hasSize(1);
    }

    @Test
    void scramGivesEachUserTheirOwnRights() throws Exception {
        assertThat(topicsOf(SHA_256, "ada", PASSWORD)).containsExactly("seen");
        assertThat(topicsOf("SCRAM-SHA-512", "ada", PASSWORD)).containsExactly("seen");
        assertThat(topicsOf(SHA_256, "a=b,c", PASSWORD)).isEmpty();
    }

    @Test
    void aWrongPasswordAnUnknownUserAndOneWithoutKeysFailAlike() {
        for (List<String> login :
                List.of(List.of("ada", "wrong"), List.of("eve", PASSWORD), List.of("bob", PASSWORD))) {
            assertThatThrownBy(() -> topicsOf(SHA_256, login.get(0), login.get(1)))
                    .cause()
                    .isInstanceOf(SaslAuthenticationException.class)
                    .hasMessage("wrong user name or password, or anonymous access is disabled");
        }
    }

    @Test
    void aProofWorksOnlyForItsOwnChallenge() throws Exception {
        try (RawClient client = negotiate(SHA_256, 1);
                RawClient other = negotiate(SHA_256, 1)) {
            byte[] proof = proofFor(exchange(client, FIRST.toBytes()).authBytes(), nonce -> nonce);
            exchange(other, FIRST.toBytes());

            assertThat(text(exchange(client, proof).authBytes())).startsWith("v=");
            SaslAuthenticateResponseData repeated = exchange(other, proof);
            assertThat(repeated.errorCode()).isEqualTo(Errors.SASL_AUTHENTICATION_FAILED.code());
            assertThat(repeated.authBytes()).isEmpty();
        }
    }

    @Test
    void servesNothingAfterTheChallengeAlone() throws Exception {
        try (RawClient client = negotiate(SHA_256, 1)) {
            exchange(client, FIRST.toBytes());

            assertThat(client.send(new MetadataRequestData(), 1).isClosedByServer())
                    .isTrue();
        }
    }

    @Test
    void rejectsMalformedTokensWithoutQuotingThem() throws Exception {
        for (String token : List.of(
                "",
                "p=tls-unique,,n=ada,r=marker",
                "n,a=bob,n=ada,r=marker",
                "n,,n=ada,r=marker,tokenauth=true",
                "n,,n=" + "=2C".repeat(5_000) + ",r=marker")) {
            try (RawClient client = negotiate(SHA_256, 1)) {
                SaslAuthenticateResponseData response = exchange(client, utf8(token));

                assertThat(response.errorCode()).isEqualTo(Errors.SASL_AUTHENTICATION_FAILED.code());
                assertThat(response.errorMessage()).doesNotContain("marker");
                assertThat(client.isClosedByServer()).isTrue();
            }
        }
    }

    @Test
    void version0CarriesPlainInABareToken() throws Exception {
        try (RawClient client = negotiate("PLAIN", 0);
                RawClient wrong = negotiate("PLAIN", 0)) {
            assertThat(client.exchangeBare(utf8("ada\0ada\0" + PASSWORD))).isEmpty();

            assertIsAda(client);
            assertThatThrownBy(() -> wrong.exchangeBare(utf8("\0ada\0x"))).isInstanceOf(EOFException.class);
        }
    }

    @Test
    void version0CarriesScramAlsoWithTheRepeatedNonceOfOlderLibrdkafka() throws Exception {
        try (RawClient client = negotiate(SHA_256, 0)) {
            byte[] proof = proofFor(client.exchangeBare(FIRST.toBytes()), nonce -> FIRST.nonce() + nonce);

            assertThat(text(client.exchangeBare(proof))).startsWith("v=");
            assertIsAda(client);
        }
    }

    @Test
    void offersScramOnlyWithAUsersFile() throws Exception {
        try (Node open = TestNodes.start("node.partitions=1");
                RawClient client =
                        new RawClient(open.address(ListenerProtocol.KAFKA).orElseThrow())) {
            client.send(new SaslHandshakeRequestData().setMechanism(SHA_256), 1);

            assertThat(client.receive().errorCounts()).containsOnlyKeys(Errors.UNSUPPORTED_SASL_MECHANISM);
        }
    }
}

package io.corduroy.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.PlainHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.crypto.RSASSASigner;
import io.corduroy.cli.InProcessCommand;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.server.login.PasswordHash;
import io.corduroy.server.port.ListenerProtocol;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.ResourceAllocationException;
import java.io.EOFException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The same tokens at every entry point. */
@Tag("slow")
class EntryPointsTest extends OAuthFixture {
    private static final String ACCEPTED = "accepted";
    private static final String REFUSED = "refused: ";
    private static final String OUTAGE = "outage";

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private record Invalid(String token, String reason) {}

    @Test
    void invalidTokensAreRefused() throws Exception {
        Server server = server();
        String[] valid = provider.token(Map.of()).split("\\.", -1);
        String admin = provider.token(Map.of("sub", "admin")).split("\\.", -1)[1];
        String unsigned = new PlainHeader().toBase64URL() + "." + valid[1] + ".";
        MACSigner publicKeyAsSecret = new MACSigner(provider.key().toPublicKey().getEncoded());

        for (Invalid each : List.of(
                new Invalid(provider.token(Map.of("exp", Provider.inSeconds(-SKEW_S - 1))), "has expired"),
                new Invalid(unsigned, "not a signed JWT"),
                new Invalid(unsigned + valid[2], "not a signed JWT"),
                new Invalid("opaque", "not a signed JWT"),
                new Invalid(provider.token(Map.of("iss", provider.issuer() + "2")), "its issuer"),
                new Invalid(provider.token(Map.of("aud", "billing")), "its audience"),
                new Invalid(provider.token(Map.of(), JWSAlgorithm.HS256, publicKeyAsSecret), "its algorithm"),
                new Invalid(
                        provider.token(Map.of(), JWSAlgorithm.RS512, new RSASSASigner(provider.key())),
                        "its algorithm"),
                new Invalid(valid[0] + "." + admin + "." + valid[2], "its signature"))) {
            assertThat(everywhere(server, each.token()))
                    .allSatisfy(
                            outcome -> assertThat(outcome).startsWith(REFUSED).contains(each.reason()));
        }
    }

    @Test
    void aTokenWithHundredsOfGroupsIsAccepted() throws Exception {
        String token = provider.token(Map.of(
                "groups",
                Stream.generate(() -> UUID.randomUUID().toString()).limit(600).toList()));

        assertThat(token).hasSizeGreaterThan(31_000);
        assertThat(everywhere(server(), token)).containsOnly(ACCEPTED);
    }

    @Test
    void aServerFollowsTheProviderThroughOutagesAndANewKey() throws Exception {
        String token = provider.token(Map.of());
        provider.close();
        Server server = server();
        assertThat(everywhere(server, token)).containsOnly(OUTAGE);

        provider.start();
        assertThat(everywhere(server, token)).containsOnly(ACCEPTED);

        provider.close();
        assertThat(everywhere(server, token)).as("with cached keys").containsOnly(ACCEPTED);

        provider.replaceKey();
        assertThat(everywhere(server, provider.token(Map.of()))).containsOnly(ACCEPTED);
        assertThat(everywhere(server, token)).allMatch(outcome -> outcome.startsWith(REFUSED));
    }

    @Test
    void tokensAndLocalUsersStayApart(@TempDir Path directory) throws Exception {
        Path users = Files.writeString(
                directory.resolve("users"),
                "ada:" + PasswordHash.of("password", 1_000, new SecureRandom()).toText() + "\n");
        Server server = server("login.users=" + users, "login.anonymous=true");
        String token = provider.token(Map.of());

        assertThat(jms(server, "shop", token)).isEqualTo(ACCEPTED);
        assertThat(jms(server, "ada", "password")).isEqualTo(ACCEPTED);
        assertThat(jms(server, "bob", token)).contains("another user");
        assertThat(jms(server, "", provider.token(Map.of("sub", "ada")))).contains("login.users");
        assertThat(jms(server, "", "opaque")).startsWith(REFUSED);
        assertThat(jms(server, token, token))
                .as("a token as the name is not logged")
                .startsWith(REFUSED);
        assertThat(show(InProcessCommand.run("queue", "list", "--url", server.url(), "--token", token)))
                .contains("***");
    }

    private List<String> everywhere(Server server, String token) throws Exception {
        String basic = "Basic " + Base64.getEncoder().encodeToString((":" + token).getBytes(UTF_8));
        return List.of(
                jms(server, "", token),
                command(server, token),
                post(server, "Bearer " + token),
                post(server, basic),
                kafka(server, token));
    }

    private String jms(Server server, String user, String password) throws JMSException {
        try (Connection connection = new CorduroyConnectionFactory(server.url()).createConnection(user, password)) {
            assertRoundTrip(connection);
            return ACCEPTED;
        } catch (JMSSecurityException e) {
            return REFUSED + show(e);
        } catch (ResourceAllocationException e) {
            assertThat(show(e)).contains("signing keys");
            return OUTAGE;
        }
    }

    private String command(Server server, String token) {
        InProcessCommand run = InProcessCommand.run("queue", "list", "--url", server.url(), "--password", token);
        if (run.status() == 0) {
            return ACCEPTED;
        }
        assertThat(run.status()).isEqualTo(5);
        return show(run).contains("try again later") ? OUTAGE : REFUSED + run.output();
    }

    private String post(Server server, String authorization) throws Exception {
        HttpResponse<String> response = http.send(
                HttpRequest.newBuilder(URI.create(server.node().httpUrl().orElseThrow() + "/api/v1/queue/list"))
                        .header("Content-Type", "application/json")
                        .header("Authorization", authorization)
                        .POST(HttpRequest.BodyPublishers.ofString("{}"))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        String body = show(response.body());
        return switch (response.statusCode()) {
            case 200 -> ACCEPTED;
            case 401 -> REFUSED + body;
            case 503 -> OUTAGE;
            default -> body;
        };
    }

    /** Kafka clients retry after a disconnection, and give up after an error. */
    private String kafka(Server server, String token) throws IOException {
        try (SaslClient client =
                new SaslClient(server.node().address(ListenerProtocol.KAFKA).orElseThrow())) {
            var response = client.logIn(token);
            if (response.errorCode() == 0) {
                return ACCEPTED;
            }
            assertThat(Errors.forCode(response.errorCode())).isEqualTo(Errors.SASL_AUTHENTICATION_FAILED);
            client.awaitEnd();
            return REFUSED + show(response);
        } catch (EOFException e) {
            return OUTAGE;
        }
    }
}

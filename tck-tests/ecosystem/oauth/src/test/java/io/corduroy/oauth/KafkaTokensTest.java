package io.corduroy.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.harness.Await;
import io.corduroy.server.port.ListenerProtocol;
import java.io.EOFException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class KafkaTokensTest extends OAuthFixture {
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

    @Test
    void theJavaClientLogsInWithClientCredentials() throws Exception {
        var producer = closing(new KafkaProducer<>(config(server()), new StringSerializer(), new StringSerializer()));

        assertThat(producer.send(new ProducerRecord<>("events", "one")).get().offset())
                .isZero();
        assertThat(logged("outcome=ALLOWED user=\"shop\"")).isNotEmpty();
    }

    @Test
    @Tag("full")
    void theJavaClientReauthenticatesUnderLoad() throws Exception {
        provider.lifetimeS = 10;
        Map<String, Object> config = config(server("login.oauth.clock-skew=5s"));
        var producer = closing(new KafkaProducer<>(config, new StringSerializer(), new StringSerializer()));
        var consumer = closing(new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer()));
        consumer.assign(List.of(new TopicPartition("events", 0)));
        List<String> sent = new ArrayList<>();
        List<String> received = new ArrayList<>();

        Await.until("both clients have re-authenticated twice", () -> {
            String value = "record " + sent.size();
            sent.add(value);
            producer.send(new ProducerRecord<>("events", 0, null, value)).get();
            while (received.size() < sent.size()) {
                consumer.poll(Duration.ofSeconds(1)).forEach(each -> received.add(each.value()));
            }
            return renewals(producer.metrics()) >= 2 && renewals(consumer.metrics()) >= 2;
        });

        assertThat(received).isEqualTo(sent);
    }

    @Test
    void reauthenticationExtendsTheSessionAndChangesNothingElse() throws Exception {
        Server server = server();
        String longer = provider.token(Map.of("exp", Provider.inSeconds(7_200)));

        assertThat(loggedIn(server).logIn(longer).sessionLifetimeMs()).isGreaterThan(7_000_000);
        assertThat(loggedIn(server).handshake("PLAIN")).isEqualTo(Errors.ILLEGAL_SASL_STATE);
        assertThatThrownBy(() -> loggedIn(server).logIn(provider.token(Map.of("roles", "new"))))
                .isInstanceOf(EOFException.class);
        for (String claim : List.of("sub", "aud", "iss")) {
            SaslClient client = loggedIn(server);
            assertThat(client.logIn(provider.token(Map.of(claim, "other"))).errorCode())
                    .isEqualTo(Errors.SASL_AUTHENTICATION_FAILED.code());
            client.awaitEnd();
        }

        SaslClient duringOutage = loggedIn(server);
        provider.replaceKey();
        provider.close();
        assertThat(duringOutage
                        .logIn(provider.token(Map.of("exp", Provider.inSeconds(7_200))))
                        .sessionLifetimeMs())
                .as("the old token stays in effect")
                .isBetween(1L, 4_000_000L);
    }

    @Test
    void aTokenAsThePlainPasswordExpiresToo() throws Exception {
        SaslClient client = closing(
                new SaslClient(server().node().address(ListenerProtocol.KAFKA).orElseThrow()));

        assertThat(client.logIn("PLAIN", ("\0shop\0" + provider.token(Map.of())).getBytes(UTF_8))
                        .sessionLifetimeMs())
                .isBetween(3_000_000L, 4_000_000L);
    }

    private SaslClient loggedIn(Server server) throws Exception {
        SaslClient client = closing(
                new SaslClient(server.node().address(ListenerProtocol.KAFKA).orElseThrow()));
        assertThat(client.logIn(provider.token(Map.of())).sessionLifetimeMs()).isBetween(3_000_000L, 4_000_000L);
        return client;
    }

    private static double renewals(Map<MetricName, ? extends Metric> metrics) {
        return metrics.values().stream()
                .filter(each -> each.metricName().name().equals("successful-reauthentication-total"))
                .mapToDouble(each -> (Double) each.metricValue())
                .sum();
    }

    private Map<String, Object> config(Server server) {
        System.setProperty(ALLOWED_URLS, provider.issuer() + "/token");
        closing(() -> System.clearProperty(ALLOWED_URLS));
        return Map.ofEntries(
                Map.entry(
                        "bootstrap.servers",
                        server.node().address(ListenerProtocol.KAFKA).orElseThrow()),
                Map.entry("auto.offset.reset", "earliest"),
                Map.entry("security.protocol", "SASL_PLAINTEXT"),
                Map.entry("sasl.mechanism", "OAUTHBEARER"),
                Map.entry("sasl.jaas.config", OAuthBearerLoginModule.class.getName() + " required;"),
                Map.entry("sasl.login.callback.handler.class", OAuthBearerLoginCallbackHandler.class),
                Map.entry("sasl.oauthbearer.token.endpoint.url", provider.issuer() + "/token"),
                Map.entry("sasl.oauthbearer.client.credentials.client.id", "shop"),
                Map.entry("sasl.oauthbearer.client.credentials.client.secret", Provider.SECRET),
                Map.entry("sasl.oauthbearer.scope", "corduroy"));
    }
}

package io.corduroy.scale.isolation;

import static io.corduroy.scale.isolation.Target.size;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.TokenIssuer;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.scale.isolation.Peer.Crowd;
import io.corduroy.transport.LocalPorts;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;

/** Access tokens of nearly the largest size, on each listener. They share one server, which also admits the bystander. */
final class TokenInputs {
    private static final int ISSUER_PORT = LocalPorts.reserve();

    private TokenInputs() {}

    static CostlyInput input() {
        return FrameInputs.input(
                        "Hello Reauthenticate", "the largest tokens, also over HTTP and Kafka", TokenInputs::run)
                .withSettings(
                        Stream.concat(TokenIssuer.settings(ISSUER_PORT).stream(), Stream.of("login.anonymous=true"))
                                .toArray(String[]::new))
                .spoilingServer();
    }

    private static String run(Target target) throws Exception {
        try (TokenIssuer issuer = new TokenIssuer(ISSUER_PORT)) {
            String valid = issuer.token(
                    "many",
                    IntStream.range(0, 1_000).mapToObj("%020d"::formatted).toList());
            String forged = valid.substring(0, valid.length() - 8) + "AAAAAAAA";
            String nested = valid.substring(0, valid.indexOf('.') + 1)
                    + Base64.getUrlEncoder()
                            .encodeToString("{\"a\":[".repeat(4_000).getBytes(UTF_8)) + ".AAAA";
            String outcome = renewals(target, valid);
            kafka(target, valid).isAmong("NONE", FramePeer.CLOSED);
            http(target, valid, 200);
            for (String invalid : List.of(forged, nested)) {
                kafka(target, invalid).isAmong("SASL_AUTHENTICATION_FAILED", FramePeer.CLOSED);
                http(target, invalid, 401);
            }
            try (Crowd<Peer> crowd = new Crowd<>(size(50, 4_000), () -> new Peer(target.clientAddress()))) {
                crowd.stuff(Peer.unfinished(48 << 10));
                new FramePeer(target).close();
            }
            return outcome;
        }
    }

    private static String renewals(Target target, String token) throws Exception {
        ClientFrame renewal = new ClientFrame.Reauthenticate(token);
        try (Crowd<FramePeer> crowd = new Crowd<>(size(8, 200), () -> new FramePeer(target, token))) {
            return Tally.sum(crowd.each(peer -> {
                        Tally tally = new Tally();
                        for (int i = 0; i < size(3, 20); i++) {
                            tally.add(
                                    "renewed="
                                            + peer.call(renewal, ServerFrame.Reauthenticated.class)
                                                    .renewed(),
                                    1);
                        }
                        return Tally.sum(List.of(tally, peer.flood(20, i -> renewal)));
                    }))
                    .isAmong("renewed=true", "PROTOCOL", FramePeer.CLOSED)
                    .toString();
        }
    }

    private static Tally kafka(Target target, String token) throws Exception {
        byte[] message = ("n,,\1" + "k=v\1".repeat(3_000) + "auth=Bearer " + token + "\1\1").getBytes(UTF_8);
        try (Crowd<KafkaPeer> crowd = new Crowd<>(size(8, 300), () -> new KafkaPeer(target.kafkaAddress()))) {
            return Tally.sum(crowd.each(peer -> {
                peer.ask(new SaslHandshakeRequestData().setMechanism("OAUTHBEARER"), 1)
                        .is("NONE");
                return peer.ask(new SaslAuthenticateRequestData().setAuthBytes(message), 2);
            }));
        }
    }

    private static void http(Target target, String token, int status) throws Exception {
        HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        HttpRequest request = HttpRequest.newBuilder(target.http("/api/v1/session/open"))
                .header("Content-Type", "application/json")
                .header("Authorization", "Bearer " + token)
                .POST(HttpRequest.BodyPublishers.ofString("{}"))
                .build();
        AdminCalls.inParallel(
                size(8, 60),
                size(8, 600),
                number -> assertThat(client.send(request, HttpResponse.BodyHandlers.discarding())
                                .statusCode())
                        .isIn(status, 503));
    }
}

package io.corduroy.stomp;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.StompClient;
import io.corduroy.harness.StompClient.Frame;
import io.corduroy.protocol.AdminVerb;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A NACK is a failed delivery, where Classic makes a dead letter at once. */
class NackTest extends EveryVersion {
    @Test
    void theMessageReturnsFirstUntilItIsDead() throws Exception {
        administer(AdminVerb.QUEUE_CREATE, Map.of("name", name, "max-deliveries", "2"));
        StompClient client = afterSending("a", "b");
        client.subscribe(queue, "ack:client-individual", "activemq.prefetchSize:1");
        for (String expected : List.of("a", "a*")) {
            Frame message = client.receive();
            assertThat(show(message)).isEqualTo(expected);
            client.settle("NACK", message);
        }
        assertThat(show(client.receive())).isEqualTo("b");
        client.subscribe("/queue/DLQ");
        assertThat(client.receive().headers()).containsEntry("original-destination", queue);
    }

    @Test
    void inClientModeItCoversEarlierMessages() throws IOException {
        StompClient client = afterSending("a", "b", "c");
        client.subscribe(queue, "ack:client");
        client.settle("NACK", receive(client, 3).get(1));
        assertThat(receive(client, 2)).map(StompFixture::show).containsExactly("a*", "b*");
    }

    @Test
    void itWaitsForTheCommit() throws IOException {
        StompClient client = afterSending("a");
        client.subscribe(queue, "ack:client");
        client.request("BEGIN", "transaction:t");
        client.settle("NACK", client.receive(), "transaction:t");
        client.send(queue, "b");
        assertThat(show(client.receive())).isEqualTo("b");
        client.request("COMMIT", "transaction:t");
        assertThat(show(client.receive())).isEqualTo("a*");
    }

    @ParameterizedTest
    @ValueSource(strings = {"COMMIT", "ABORT"})
    void itReturnsTheMessageOfAnEndedSubscription(String end) throws IOException {
        StompClient client = afterSending("a");
        client.subscribe(queue, "ack:client");
        client.request("BEGIN", "transaction:t");
        client.settle("NACK", client.receive(), "transaction:t");
        client.request("UNSUBSCRIBE", "id:" + queue);
        client.request(end, "transaction:t");
        client.subscribe(queue);
        assertThat(show(client.receive())).isEqualTo("a*");
    }
}

package io.corduroy.stomp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.harness.StompClient;
import io.corduroy.harness.StompClient.Frame;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Headers of clients that were written for Artemis or RabbitMQ. */
class DialectsTest extends StompFixture {

    @Test
    void connectedNamesActiveMqAndReturnsTheRequestId() throws IOException {
        Frame connected = raw().tryConnect("1.2", "request-id:7");

        assertThat(connected.header("server")).startsWith("Corduroy").contains("ActiveMQ");
        assertThat(connected.header("response-id")).isEqualTo("7");
    }

    @Test
    void aScheduledTimeDelaysTheMessage() throws IOException {
        StompClient client = connect();

        client.send(queue, "later", "AMQ_SCHEDULED_TIME:" + (System.currentTimeMillis() + 3_600_000));
        client.send(queue, "past", "AMQ_SCHEDULED_TIME:1");

        assertThat(rest()).containsExactly("past");
    }

    @ParameterizedTest
    @CsvSource({
        "prefetch-count:2,2",
        "consumer-window-size:0,1",
        "consumer-window-size:1500,2",
        "activemq.prefetchSize:0,1"
    })
    void aWindowLeavesTheRestToOthers(String header, int held) throws IOException {
        String text = "x".repeat(1_000);
        StompClient client = afterSending(text, text, text, text, text);

        client.subscribe(queue, "ack:client-individual", header);
        client.settle("ACK", receive(client, held).get(0));
        client.receive();

        assertThat(rest()).hasSize(4 - held);
    }

    @ParameterizedTest
    @CsvSource({"client,ACK", "client,NACK", "client-individual,ACK"})
    void anAckHeaderFromBeforeAReconnectSettlesNothing(String mode, String command) throws IOException {
        StompClient earlier = afterSending("a", "b", "c");
        earlier.subscribe(queue, "ack:" + mode);
        Frame stale = receive(earlier, 3).get(1);
        earlier.request("DISCONNECT");
        StompClient later = connect();
        later.subscribe(queue, "ack:" + mode);
        receive(later, 3);

        assertThatThrownBy(() -> later.settle(command, stale, "requeue:false")).hasMessageContaining("ERROR");

        later.request("DISCONNECT");
        assertThat(rest()).containsExactly("a*", "b*", "c*");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {"AMQSize > 4;let the sender set", "\"m.x-opt-kind\" = 1;annotation"})
    void aSelectorThatOnlyArtemisEvaluatesIsRefused(String selector, String advice) throws IOException {
        StompClient client = connect();

        client.write("SUBSCRIBE", "id:1", "destination:" + queue, "selector:" + selector, "receipt:1");

        assertThat(client.read().header("message")).contains(advice);
    }

    @Test
    void aNackWithoutRequeueMakesADeadLetter() throws IOException {
        StompClient client = afterSending("a");
        client.subscribe(queue, "ack:client");

        client.settle("NACK", client.receive(), "requeue:false");

        client.subscribe("/queue/DLQ");
        assertThat(client.receive().headers()).containsEntry("original-destination", queue);
    }

    @ParameterizedTest
    @CsvSource({
        "SEND,expiration:60000,use expires",
        "SEND,x-delay:5000,use AMQ_SCHEDULED_DELAY",
        "SEND,_AMQ_LVQ_NAME:k,compacted stream",
        "SEND,destination:/exchange/a/b,/topic/",
        "SUBSCRIBE,destination:/amq/queue/a,/queue/",
        "SUBSCRIBE,x-message-ttl:5,queue alter",
        "SUBSCRIBE,auto-delete:true,/temp-queue/"
    })
    void aHeaderThatWouldHaveNoEffectIsRefused(String command, String header, String advice) throws IOException {
        StompClient client = connect();

        client.write(command, header, "destination:" + queue, "id:1", "receipt:1");

        assertThat(client.read().header("message")).contains(advice, "gateway.name-syntax=classic");
    }

    @Test
    void aVirtualHostIsRefused() throws IOException {
        StompClient client = raw();

        client.write("CONNECT", "accept-version:1.2", "host:/prod");

        assertThat(client.read().header("message")).contains("no virtual hosts");
    }

    @Test
    void headersThatDescribeWhatHappensAnywayAreAccepted() throws IOException {
        StompClient client = connect();
        client.subscribe(topic, "auto-delete:true", "exclusive:true");

        client.send(topic, "a", "x-queue-type:quorum", "x-max-priority:9");

        assertThat(client.receive().text()).isEqualTo("a");
    }
}

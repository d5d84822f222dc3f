package io.corduroy.stomp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.corduroy.client.message.VendorProperties;
import io.corduroy.harness.StompClient;
import io.corduroy.harness.StompClient.Frame;
import java.io.IOException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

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
        assertThat(rest()).containsExactly("a", "b", "c");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {"AMQPriority > 4;use JMSPriority", "\"m.x-opt-kind\" = 1;annotation"})
    void aSelectorThatOnlyArtemisEvaluatesIsLogged(String selector, String advice) throws IOException {
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.list = new CopyOnWriteArrayList<>();
        lines.start();
        Logger log = (Logger) LoggerFactory.getLogger(VendorProperties.class);
        log.addAppender(lines);
        try {
            connect().subscribe(queue, "selector:" + selector);
        } finally {
            log.detachAppender(lines);
        }

        assertThat(lines.list)
                .map(ILoggingEvent::getFormattedMessage)
                .singleElement()
                .asString()
                .contains(advice);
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
        "SEND,expiration:60000,expiration",
        "SEND,x-delay:5000,x-delay",
        "SEND,_AMQ_LVQ_NAME:k,_AMQ_LVQ_NAME",
        "SEND,destination:/exchange/a/b,/exchange/",
        "SUBSCRIBE,x-message-ttl:5,x-message-ttl",
        "SUBSCRIBE,auto-delete:true,auto-delete"
    })
    void aHeaderWithoutEffectIsLoggedOnce(String command, String header, String named) throws IOException {
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.list = new CopyOnWriteArrayList<>();
        lines.start();
        Logger log = (Logger) LoggerFactory.getLogger("io.corduroy.stomp");
        log.addAppender(lines);
        try {
            connect().request(command, header, "destination:" + queue, "id:1", "x-trace:1");
            connect().request(command, header, "destination:" + queue, "id:1");
        } finally {
            log.detachAppender(lines);
        }

        assertThat(lines.list)
                .map(ILoggingEvent::getFormattedMessage)
                .singleElement()
                .asString()
                .contains(named);
    }
}

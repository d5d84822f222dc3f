package io.corduroy.stomp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.StompClient;
import io.corduroy.harness.StompClient.Frame;
import io.corduroy.protocol.AdminVerb;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Bad frames and full queues. */
class RefusalTest extends StompFixture {
    @ParameterizedTest
    @CsvSource({
        "SHOUT,not a command",
        "CONNECT,not a command",
        "get,STOMP command",
        "SEND,needs the header destination",
        "SEND|destination,name:value",
        "SEND|destination:/queue/,name of a destination",
        "SEND|destination:a|persistent:yes,true or false",
        "SEND|destination:a|expires:soon,whole number",
        "SEND|destination:a|content-length:-1,whole number",
        "SEND|destination:a|content-length:1||ab,longer than",
        "SEND|destination:a|transaction:t,not open",
        "SEND|destination:a|transformation:jms-map-xml,not supported",
        "SEND|destination:a|AMQ_SCHEDULED_REPEAT:101,AMQ_SCHEDULED_REPEAT",
        "SEND|destination:a|JMSDeliveryMode:3,JMSDeliveryMode",
        "SEND|destination:a|destination-type:multi,ANYCAST or MULTICAST",
        "SEND|destination:a|AMQ_SCHEDULED_TIME:noon,whole number",
        "SUBSCRIBE|id:1|destination:/topic/t|durable:true|auto-delete:false,activemq.subscriptionName",
        "SUBSCRIBE|id:1|destination:/topic/t|x-queue-name:q,TOPIC::NAME",
        "SUBSCRIBE|id:1|destination:a|x-stream-offset:first,x-stream-offset",
        "COMMIT|transaction:t,not open",
        "ACK,needs the header",
        "SUBSCRIBE|id:1|destination:a|ack:never,must be auto",
        "SUBSCRIBE|id:1|destination:a|selector:a >,column 4",
        "SUBSCRIBE|id:1|destination:/topic/t|activemq.subscriptionName:s,client-id",
        "SUBSCRIBE|id:1|destination:/topic/t|activemq.retroactive:true,not supported"
    })
    void aBadFrameEndsItsConnectionAfterTheEarlierReceipts(String lines, String error) throws IOException {
        StompClient other = connect();
        StompClient client = connect();
        client.writeRaw(("SEND|receipt:1|destination:" + queue + "||a\0" + lines + "||\0")
                .replace('|', '\n')
                .getBytes(UTF_8));
        assertThat(client.read().command()).isEqualTo("RECEIPT");
        assertEndsWithError(client, error);
        other.subscribe(queue);
        assertThat(other.receive().text()).isEqualTo("a");
    }

    private StompClient fill(String policy) throws Exception {
        administer(AdminVerb.QUEUE_CREATE, Map.of("name", name, "max-messages", "1", "overflow", policy));
        return afterSending("first");
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true", "false,false"})
    void aRejectedSendWithoutReceiptIsReported(boolean persistent, boolean disconnects) throws Exception {
        StompClient client = fill("reject");
        client.writeRaw(("SEND\ndestination:" + queue + "\npersistent:" + persistent + "\n\n\0"
                        + (disconnects ? "DISCONNECT\nreceipt:1\n\n\0" : ""))
                .getBytes(UTF_8));
        assertEndsWithError(client, name);
    }

    @Test
    void aRejectedSendFailsItsTransaction() throws Exception {
        StompClient client = fill("reject");
        String send = "SEND\ntransaction:t\ndestination:" + queue;
        client.request("BEGIN", "transaction:t");
        client.writeRaw((send + "2\n\n\0" + send + "\n\n\0COMMIT\ntransaction:t\nreceipt:1\n\n\0").getBytes(UTF_8));
        assertEndsWithError(client, name);
        queue += "2";
        assertThat(rest()).isEmpty();
    }

    @Test
    void aConsumerOnTheSameConnectionUnblocksSends() throws Exception {
        StompClient client = fill("block");
        client.write("SEND", "second".getBytes(UTF_8), "destination:" + queue);
        client.write("SEND", "third".getBytes(UTF_8), "destination:" + queue);
        client.subscribe(queue);
        assertThat(receive(client, 3)).map(Frame::text).containsExactly("first", "second", "third");
    }

    @Test
    void aFullBoundQueueRefusesOnlyWhatItSelects() throws Exception {
        administer(AdminVerb.TOPIC_CREATE, Map.of("name", "t" + name));
        administer(AdminVerb.QUEUE_CREATE, Map.of("name", name));
        administer(AdminVerb.QUEUE_CREATE, Map.of("name", "eu" + name, "max-messages", "1"));
        administer(AdminVerb.TOPIC_BIND, Map.of("topic", "t" + name, "queue", name, "selector", "region = 'us'"));
        administer(
                AdminVerb.TOPIC_BIND, Map.of("topic", "t" + name, "queue", "eu" + name, "selector", "region = 'eu'"));
        StompClient eu = connect();
        Await.until(
                "the queue is full",
                () -> eu.tryRequest("SEND", new byte[0], "destination:" + topic, "region:eu")
                        .header("message")
                        .contains("is full"));

        StompClient us = connect();
        us.send(topic, "order", "region:us");

        us.subscribe(queue);
        assertThat(us.receive().text()).isEqualTo("order");
    }
}

package io.corduroy.stomp;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.StompClient;
import io.corduroy.harness.StompClient.Frame;
import io.corduroy.protocol.AdminVerb;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class SubscriptionTest extends EveryVersion {
    @ParameterizedTest
    @ValueSource(strings = {"price > 10", "price = 12", "price BETWEEN 10 AND 20", "price = '12'", "urgent = TRUE"})
    void aSelectorConvertsHeaders(String selector) throws IOException {
        for (String destination : List.of(queue, topic)) {
            StompClient client = connect();
            client.subscribe(destination, "selector:" + selector + " OR last = 'yes'");
            client.send(destination, "cheap", "price:9", "urgent:false");
            client.send(destination, "dear", "price:12", "urgent:true");
            client.send(destination, "last", "last:yes");
            assertThat(client.receive().text()).isEqualTo("dear");
        }
    }

    @Test
    void aDurableSubscriptionCollectsUntilItIsDeleted() throws IOException {
        String durable = "activemq.subscriptionName:" + name;
        StompClient first = connect("client-id:" + name);
        first.subscribe(topic, durable, "selector:kind = 'a'");
        assertThat(raw().tryConnect(version, "client-id:" + name).command()).isEqualTo("ERROR");
        first.request("DISCONNECT");
        StompClient client = connect("client-id:" + name);
        client.send(topic, "other", "persistent:true", "kind:b");
        client.send(topic, "kept", "persistent:true", "kind:a");
        client.subscribe(topic, durable, "selector:kind = 'a'", "ack:client");
        assertThat(client.receive().text()).isEqualTo("kept");
        client.request("UNSUBSCRIBE", "id:" + topic);
        client.request("UNSUBSCRIBE", "id:" + topic, durable);
        client.subscribe(topic, durable, "selector:kind = 'a'");
        client.send(topic, "new", "persistent:true", "kind:a");
        assertThat(client.receive().text()).isEqualTo("new");
    }

    @ParameterizedTest
    @ValueSource(strings = {"temp-queue", "temp-topic"})
    void aReplyReachesItsRequester(String kind) throws IOException {
        String replies = "/" + kind + "/replies";
        StompClient requester = connect();
        requester.write("SUBSCRIBE", "id:1", "destination:" + replies);
        requester.send(queue, "ping", "reply-to:" + replies);
        StompClient service = connect();
        service.subscribe(replies);
        service.subscribe(queue);
        String replyTo = service.receive().header("reply-to");
        assertThat(replyTo).startsWith("/remote-" + kind + "/");
        service.send(replyTo, "pong", "correlation-id:7");
        assertThat(requester.receive().headers())
                .containsEntry("destination", replies)
                .containsEntry("correlation-id", "7");

        requester.request("DISCONNECT");
        service.tryRequest("SEND", new byte[0], "destination:" + replyTo);
        service.send(queue, "still connected");
        assertThat(service.receive().text()).isEqualTo("still connected");
    }

    /** Programs of stomp.py often pass {@code id=1} each time. */
    @Test
    void severalDestinationsMayShareAnId() throws IOException {
        StompClient client = connect();
        for (String destination : List.of(queue, topic)) {
            client.request("SUBSCRIBE", "id:1", "destination:" + destination, "ack:client");
            client.send(destination, "a");
            Frame message = client.receive();
            assertThat(message.headers())
                    .containsEntry("destination", destination)
                    .containsEntry("subscription", "1");
            client.settle("ACK", message);
        }
        client.request("UNSUBSCRIBE", "id:1");
        client.send(topic, "unsubscribed");
        client.send(queue, "b");
        assertThat(client.receive().text()).isEqualTo("b");
        client.request("DISCONNECT");
        assertThat(rest()).containsExactly("b*");
    }

    @Test
    void twoSubscriptionsAcknowledgeTheirOwnCopies() throws IOException {
        StompClient client = connect();
        for (String id : List.of("id:a@b", "id:c")) {
            client.request("SUBSCRIBE", id, "destination:" + topic, "ack:client", "activemq.prefetchSize:1");
        }
        for (String text : List.of("a", "b")) {
            client.send(topic, text);
            for (Frame copy : receive(client, 2)) {
                assertThat(copy.text()).isEqualTo(text);
                client.settle("ACK", copy);
            }
        }
    }

    @Test
    void version10NeedsNoId() throws IOException {
        StompClient client = raw().connect("1.0");
        client.request("SUBSCRIBE", "destination: " + queue);
        afterSending("a");
        assertThat(client.receive().text()).isEqualTo("a");
        client.request("UNSUBSCRIBE", "destination:" + queue);
        afterSending("b");
        assertThat(rest()).containsExactly("b");
    }

    @Test
    void aBrowserConsumesNothing() throws IOException {
        afterSending("a", "b");
        StompClient client = raw().connect("1.1," + version);
        client.write("SUBSCRIBE", "id:1", "destination:" + queue, "browser:true");
        assertThat(receive(client, 3))
                .map(each -> each.text() + each.header("browser"))
                .containsExactly("a", "b", "end");
        client.request("UNSUBSCRIBE", "id:1");
        assertThat(rest()).containsExactly("a", "b");
    }

    @Test
    void noLocalSkipsOwnMessages() throws IOException {
        StompClient client = connect();
        client.subscribe(topic, "activemq.noLocal:true");
        client.send(topic, "own");
        connect().send(topic, "foreign");
        assertThat(client.receive().text()).isEqualTo("foreign");
    }

    @Test
    void anExclusiveConsumerGetsEverything() throws IOException {
        StompClient first = connect();
        first.subscribe(queue, "activemq.exclusive:true");
        connect().subscribe(queue, "activemq.exclusive:true");
        afterSending("a", "b", "c");
        assertThat(receive(first, 3)).map(Frame::text).containsExactly("a", "b", "c");
    }

    @Test
    void aCompositeReachesAQueueAWildcardAndAVirtualTopic() throws IOException {
        String group = "/queue/Consumer.a.VirtualTopic." + name;
        StompClient client = connect();
        client.subscribe(topic + ".>");
        client.subscribe(group);
        client.send(queue + "," + topic + ".eu,/topic/VirtualTopic." + name, "a");
        assertThat(receive(client, 2))
                .map(each -> each.header("subscription"))
                .containsExactlyInAnyOrder(topic + ".>", group);
        assertThat(rest()).containsExactly("a");
    }

    @Test
    void aLostConnectionBuriesOnlyAMessageThatItsClientGotStuckOn() throws Exception {
        administer(
                AdminVerb.QUEUE_CREATE,
                Map.of("name", name, "max-deliveries", "2", "dead-letter-queue", name + "dead"));
        afterSending("a", "b", "c", "d");

        for (String text : List.of("a", "b")) { // scripts that exit without DISCONNECT
            StompClient run = connect();
            run.subscribe(queue, "ack:client-individual");
            Frame first = receive(run, 'e' - text.charAt(0)).get(0);
            assertThat(first.text()).isEqualTo(text);
            run.settle("ACK", first);
            closeClients();
        }
        StompClient crashing = connect();
        crashing.subscribe(queue, "ack:client-individual");
        assertThat(crashing.receive().text()).isEqualTo("c");
        crashing.send(queue + "other", "a round trip");
        closeClients();

        StompClient last = connect();
        last.subscribe(queue + "dead");
        assertThat(last.receive().text()).isEqualTo("c");
        last.subscribe(queue);
        assertThat(last.receive().text()).isEqualTo("d");
    }
}

package io.corduroy.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.BytesMessage;
import jakarta.jms.CompletionListener;
import jakarta.jms.DeliveryMode;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.ResourceAllocationException;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The cases of both brokers, and Corduroy's own, through a {@code tcp://} URL. {@code -Drouting.url} names a running server instead. */
@Tag("slow")
class CorduroyRoutingTest extends BrokerFixture implements ClassicCases, ArtemisCases {
    private static final List<String> RECEIVERS =
            List.of("t:VirtualTopic.$.*", "q:Consumer.A.VirtualTopic.$.a", "q:Consumer.B.VirtualTopic.$.*", "q:$");
    private static final String ALL_RECEIVERS = "t:VirtualTopic.$.a,queue://$";

    private String url = System.getProperty("routing.url", "");

    static NodeConfig config() {
        return NodeConfig.parse("rules", """
                destinations:
                  rules:
                    - match: "topic:early*"
                      layout: gathered
                """)
                .withAssignment("listen.address=127.0.0.1:0")
                .withAssignment("log.segment-size=8MiB")
                .withAssignment("node.partitions=3");
    }

    @Override
    Broker start(Path directory) throws Exception {
        AutoCloseable stop = () -> {};
        if (url.isEmpty()) {
            Node node = Node.start(config());
            url = node.listen();
            stop = node;
        }
        return new Broker(new CorduroyConnectionFactory(url.replace("corduroy://", "tcp://")), 0, stop);
    }

    @Override
    public String anyWords() {
        return ">";
    }

    private RoutingClient connectWith(String options) throws JMSException {
        return new RoutingClient(new CorduroyConnectionFactory(url + options), 0);
    }

    private List<MessageConsumer> receivers() throws JMSException {
        List<MessageConsumer> consumers = new ArrayList<>();
        for (String name : RECEIVERS) {
            consumers.add(client.consumer(name));
        }
        return consumers;
    }

    private List<Map<String, String>> administer(AdminVerb verb, Map<String, String> arguments) throws JMSException {
        Map<String, String> named = new HashMap<>(arguments);
        named.replaceAll((key, value) -> value.replace("$", client.word));
        return ((AdminConnection) client.connection).administer(verb, named);
    }

    @Test
    void asynchronousSendsKeepAGroupsOrderAcrossTopics() throws Exception {
        aGroupKeepsItsOrderAcrossTopics(GroupedOrders.Sending.ASYNCHRONOUS);
    }

    @Test
    void largeDelayedMessagesTakeEveryRoute() throws Exception {
        List<MessageConsumer> consumers = receivers();
        byte[] body = new byte[1_200_000];
        new Random(1).nextBytes(body);
        MessageProducer producer = client.session.createProducer(client.destination(ALL_RECEIVERS));
        producer.setDeliveryDelay(100);

        for (int mode : List.of(DeliveryMode.PERSISTENT, DeliveryMode.NON_PERSISTENT)) {
            BytesMessage message = client.session.createBytesMessage();
            message.writeBytes(body);
            long sentMs = System.currentTimeMillis();
            producer.send(message, mode, 7, 600_000);

            for (MessageConsumer consumer : consumers) {
                Message received = client.next(consumer);
                assertThat(System.currentTimeMillis()).isGreaterThanOrEqualTo(sentMs + 90);
                assertThat(received.getBody(byte[].class)).isEqualTo(body);
                assertThat(received.getJMSDeliveryMode()).isEqualTo(mode);
                assertThat(received.getJMSPriority()).isEqualTo(7);
                assertThat(received.getJMSExpiration()).isEqualTo(received.getJMSTimestamp() + 600_000);
            }
        }
    }

    @Test
    void anXaBranchIsRoutedOnlyWhenItCommits() throws Exception {
        List<MessageConsumer> consumers = receivers();
        try (XAConnection connection = new CorduroyXAConnectionFactory(url + "?routing=true").createXAConnection()) {
            XASession session = connection.createXASession();
            XAResource resource = session.getXAResource();
            for (String text : List.of("rolled back", "committed")) {
                resource.start(new Branch(text), XAResource.TMNOFLAGS);
                client.send(session, ALL_RECEIVERS, text);
                resource.end(new Branch(text), XAResource.TMSUCCESS);
                resource.prepare(new Branch(text));
            }
            client.send(session, ALL_RECEIVERS, "outside");
            resource.rollback(new Branch("rolled back"));
            resource.commit(new Branch("committed"), false);
        }

        for (MessageConsumer consumer : consumers) {
            client.expect(consumer, "outside", "committed");
        }
    }

    @Test
    void aDeadLetterNamesItsTopicOrConsumerQueue() throws Exception {
        try (RoutingClient failing = connectWith("?routing=true&maxDeliveries=1&deadLetterQueue=" + client.word)) {
            Session session = failing.transacted();
            List<MessageConsumer> consumers = List.of(
                    session.createConsumer(client.topic("VirtualTopic.$.*")),
                    session.createDurableSubscriber(client.topic("VirtualTopic.$.*"), "s"),
                    session.createConsumer(client.destination("q:Consumer.A.VirtualTopic.$.a")));
            MessageConsumer deadLetters = client.consumer("q:$");
            client.publish("VirtualTopic.$.a");

            for (MessageConsumer consumer : consumers) {
                failing.next(consumer);
                session.rollback();
                Message dead = client.next(deadLetters);
                assertThat(dead.getStringProperty(Origin.DESTINATION_PROPERTY))
                        .isEqualTo((consumer.equals(consumers.get(2)) ? "queue://Consumer.A." : "topic://")
                                + "VirtualTopic." + client.word + ".a");
                assertThat(dead.getStringProperty(Origin.REASON_PROPERTY)).isEqualTo("DELIVERIES_USED_UP");
            }
        }
    }

    @Test
    void aCompositeSendThatOneMemberRejectsReachesNone() throws Exception {
        administer(AdminVerb.QUEUE_CREATE, Map.of("name", "$.full", "max-messages", "1"));
        client.send("q:$.a,$.full", "1");

        assertThatThrownBy(() -> client.send("q:$.a,$.full", "2")).isInstanceOf(ResourceAllocationException.class);
        administer(AdminVerb.QUEUE_DELETE, Map.of("name", "$.full", "force", "true"));
        client.send("q:$.a,$.full", "3");

        client.expect(client.consumer("q:$.a"), "1", "3");
        client.expect(client.consumer("q:$.full"), "3");
    }

    @Test
    void aCopyOfACompositeSendIsDelayedAndDeadLetteredLikeAnyMessage() throws Exception {
        administer(AdminVerb.QUEUE_CREATE, Map.of("name", "$.b", "max-deliveries", "1", "dead-letter-queue", "$.dead"));
        MessageProducer producer = client.session.createProducer(client.destination("q:$.a,$.b"));
        Session transacted = client.transacted();
        Message sent = client.session.createMessage();
        producer.setDeliveryDelay(3_600_000);
        producer.send(client.session.createMessage());
        producer.setDeliveryDelay(0);
        producer.send(sent);

        Message copy = client.next(transacted.createConsumer(client.destination("q:$.b")));
        transacted.rollback();
        Message dead = client.next(client.consumer("q:$.dead"));

        assertThat(copy.getJMSMessageID()).isEqualTo(sent.getJMSMessageID());
        assertThat(copy.propertyExists(Origin.REASON_PROPERTY)).isFalse();
        assertThat(dead.getJMSMessageID()).isEqualTo(sent.getJMSMessageID());
        assertThat(dead.getStringProperty(Origin.DESTINATION_PROPERTY)).isEqualTo("queue://" + client.word + ".b");
    }

    @Test
    void aQueueThatIsStoredWithSpacesStaysReachable() throws Exception {
        try (RoutingClient literal = connectWith("?routing=false")) {
            literal.send("q:" + client.word + " ", "stored");
        }

        client.expect(client.consumer("q:$ "), "stored");
    }

    @Test
    void aCompositeSendCallsItsCompletionListenerOnce() throws Exception {
        List<Object> calls = new CopyOnWriteArrayList<>();
        Message message = client.session.createMessage();

        client.session.createProducer(client.destination("q:$.a,$.b")).send(message, new CompletionListener() {
            @Override
            public void onCompletion(Message sent) {
                calls.add(sent);
            }

            @Override
            public void onException(Message sent, Exception e) {
                calls.add(e);
            }
        });
        client.session.close();

        assertThat(calls).containsExactly(message);
    }

    /** Artemis creates the queues, so that {@code Orders::created} and {@code Users::created} become one without an error. */
    @Test
    @Override
    public void aQualifiedSendReachesOnlyItsQueue() throws Exception {
        assertThatThrownBy(() -> client.send("q:$::$a", "a")).isInstanceOf(InvalidDestinationException.class);
        client.consumer("q:$a").close();
        client.consumer("q:$b").close();

        ArtemisCases.super.aQualifiedSendReachesOnlyItsQueue();
    }

    @Test
    void unsupportedFormsAreRefusedAndCreateNothing() throws Exception {
        for (String name : List.of(
                "q:$.>",
                "q:$.a,$.b",
                "t:$.>.a",
                "t:$,queue://$",
                "q:$::$x",
                "q:$::",
                "q:$::a::b",
                "q:,",
                "t:$.#.#.#.#.#",
                "t:$?consumer.retroactive=true",
                "q:$?last-value=true",
                "q:$?consumer.exclusive=yes",
                "q:$?consumer.selector=%",
                "q:Consumer.*.VirtualTopic.$")) {
            assertThatThrownBy(() -> client.consumer(name), "%s", name).isInstanceOf(InvalidDestinationException.class);
        }
        for (String name : List.of("t:$.*", "q:$,$.>", "t:$::s", "q:$?max-consumers=1")) {
            assertThatThrownBy(() -> client.send(name, "x"), "%s", name)
                    .isInstanceOf(InvalidDestinationException.class);
        }

        assertThat(administer(AdminVerb.QUEUE_LIST, Map.of("pattern", "*$*"))).isEmpty();
        assertThat(administer(AdminVerb.TOPIC_LIST, Map.of("pattern", "*$*"))).isEmpty();
    }

    @Test
    void storedLiteralQueuesStayReachable() throws Exception {
        try (RoutingClient plain = connectWith("?routing=false")) {
            for (String name : List.of("q:$,b", "q:$.>", "q:$::b", "q:$?what", "q:Consumer.A.VirtualTopic.$")) {
                client.send(plain.session, name, "old");
                client.send(name, "new");

                client.expect(client.consumer(name), "old", "new");
            }
        }
    }

    @Test
    void aDurableSubscriptionKeepsItsMeaningWhenTheOptionChanges() throws Exception {
        try (RoutingClient plain = connectWith("?routing=false&clientID=changing")) {
            plain.session
                    .createDurableSubscriber(client.topic("$.>"), "literal")
                    .close();
        }
        try (RoutingClient routed = connectWith("?routing=true&clientID=changing")) {
            routed.session
                    .createDurableSubscriber(client.topic("$.>"), "wildcard")
                    .close();
            client.publish("$.>", "$.a");
        }
        try (RoutingClient plain = connectWith("?routing=false&clientID=changing")) {
            assertThatThrownBy(() -> plain.session.createDurableSubscriber(client.topic("$.>"), "wildcard"))
                    .hasMessageContaining("routing=false");
        }
        try (RoutingClient routed = connectWith("?routing=true&clientID=changing")) {
            client.expect(routed.session.createDurableSubscriber(client.topic("$.>"), "literal"), "$.>");
            client.expectInAnyOrder(
                    routed.session.createDurableSubscriber(client.topic("$.>"), "wildcard"), "$.>", "$.a");
        }
    }

    @Test
    void aPlainUrlRoutesUnlessThatIsTurnedOff() throws Exception {
        try (RoutingClient plain = connectWith("");
                RoutingClient literal = connectWith("?routing=false")) {
            plain.send("q:$.a,$.b", "1");
            literal.send("q:$.a,$.b", "2");

            plain.expect(plain.consumer("q:$.a"), "1");
            literal.expect(literal.consumer("q:$.a,$.b"), "2");
        }
    }

    @Test
    void anOperatorManagesAWildcardSubscriptionAsOne() throws Exception {
        Map<String, String> subscription = Map.of("topic", "$.*", "subscription", "$", "shared", "true");
        administer(AdminVerb.SUBSCRIPTION_CREATE, subscription);
        client.publish("$.a", "$.b", "$.c", "$.d", "$.e");
        Map<String, String> topic = Map.of("name", "corduroy.wildcard:$.*");

        for (List<Map<String, String>> rows : List.of(
                administer(AdminVerb.SUBSCRIPTION_STAT, subscription),
                administer(AdminVerb.SUBSCRIPTION_LIST, Map.of("pattern", "$")))) {
            assertThat(rows).extracting(row -> row.get("messages")).containsExactly("5");
        }
        for (List<Map<String, String>> rows : List.of(
                administer(AdminVerb.TOPIC_STAT, topic),
                administer(AdminVerb.TOPIC_LIST, Map.of("pattern", "corduroy.wildcard:$.*")))) {
            assertThat(rows).extracting(row -> row.get("subscriptions")).containsExactly("1");
        }
        administer(AdminVerb.TOPIC_ALTER, Map.of("name", "corduroy.wildcard:$.*", "max-messages", "1"));
        assertThatThrownBy(() -> client.publish("$.a")).isInstanceOf(ResourceAllocationException.class);

        administer(AdminVerb.SUBSCRIPTION_DELETE, subscription);
        administer(AdminVerb.TOPIC_DELETE, topic);
        assertThat(administer(AdminVerb.TOPIC_LIST, Map.of("pattern", "corduroy.wildcard:$.*")))
                .isEmpty();
    }

    @Test
    void aBindingIsCreatedAndDeletedWithItsQueue() throws Exception {
        Map<String, String> topic = Map.of("topic", "VirtualTopic.$");
        administer(AdminVerb.QUEUE_CREATE, Map.of("name", "Consumer.A.VirtualTopic.$", "partitions", "3"));
        client.send("t:VirtualTopic.$", "1", "2");

        assertThat(administer(AdminVerb.SUBSCRIPTION_LIST, topic)).hasSize(1);
        try (MessageConsumer consumer = client.consumer("q:Consumer.A.VirtualTopic.$")) {
            client.expect(consumer, "1", "2");
        }
        administer(AdminVerb.QUEUE_DELETE, Map.of("name", "Consumer.A.VirtualTopic.$"));
        assertThat(administer(AdminVerb.SUBSCRIPTION_LIST, topic)).isEmpty();
    }
}

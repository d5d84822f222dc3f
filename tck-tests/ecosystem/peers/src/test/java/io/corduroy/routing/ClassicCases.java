package io.corduroy.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The syntax that ActiveMQ Classic defines. */
interface ClassicCases extends WildcardCases, GroupCases {
    @Override
    RoutingClient client();

    @Test
    default void everyConsumerQueueGetsTheVirtualTopicsMessagesFromItsCreationOn() throws Exception {
        RoutingClient client = client();
        client.send("t:VirtualTopic.$", "too early");
        List<String> queues = Stream.of("A", "B", "C", "D")
                .map(name -> "q:Consumer." + name + ".VirtualTopic.$")
                .toList();
        for (String queue : queues) {
            client.consumer(queue).close();
        }
        MessageConsumer subscriber = client.consumer("t:VirtualTopic.$");

        client.send("t:VirtualTopic.$", "1", "2", "3");

        client.expect(subscriber, "1", "2", "3");
        for (String queue : queues) {
            client.expect(client.consumer(queue), "1", "2", "3");
        }
    }

    @Test
    default void aConsumerQueueIsAnOrdinaryQueue() throws Exception {
        RoutingClient client = client();
        String queue = "q:Consumer.A.VirtualTopic.$";
        client.send(queue, "direct");
        client.send("t:VirtualTopic.$", "1", "2");

        try (MessageConsumer selecting = client.session.createConsumer(client.destination(queue), "JMSType = '2'")) {
            client.expect(selecting, "2");
        }
        client.expect(client.consumer(queue + "?consumer.exclusive=true"), "direct", "1");
    }

    @Test
    default void aConsumerQueueCanHaveAWildcard() throws Exception {
        RoutingClient client = client();
        MessageConsumer consumer = client.consumer("q:Consumer.A.VirtualTopic.$.>");

        client.publish("VirtualTopic.$.a", "VirtualTopic.$.b.c", "VirtualTopic.$x");

        client.expectInAnyOrder(consumer, "VirtualTopic.$.a", "VirtualTopic.$.b.c");
    }

    @Test
    default void aMessageFromAVirtualTopicNamesItsQueue() throws Exception {
        RoutingClient client = client();
        MessageConsumer consumer = client.consumer("q:Consumer.A.VirtualTopic.$");

        client.publish("VirtualTopic.$");

        assertThat(client.next(consumer).getJMSDestination())
                .isEqualTo(client.destination("q:Consumer.A.VirtualTopic.$"));
    }

    @Test
    default void aCompositeSendReachesEachMemberOnceAndInOrder() throws Exception {
        RoutingClient client = client();
        MessageConsumer topic = client.consumer("t:$.c");

        client.send("q:$.a", "before");
        client.send("q:$.a, $.b,topic://$.c,$.a", "all");
        client.send("q:$.a", "after");

        client.expect(client.consumer("q:$.a"), "before", "all", "after");
        client.expect(client.consumer("q:$.b"), "all");
        client.expect(topic, "all");
    }

    @Test
    default void aCompositeSendJoinsTheTransaction() throws Exception {
        RoutingClient client = client();
        Session transacted = client.transacted();

        client.send(transacted, "q:$.a,$.b", "rolled back");
        transacted.rollback();
        client.send(transacted, "q:$.a,$.b", "committed");
        transacted.commit();

        client.expect(client.consumer("q:$.a"), "committed");
        client.expect(client.consumer("q:$.b"), "committed");
    }

    @Test
    default void theCopiesOfACompositeSendHaveTheIdThatTheSenderSees() throws Exception {
        RoutingClient client = client();
        MessageConsumer subscriber = client.consumer("t:$.t.*");
        MessageConsumer virtual = client.consumer("q:Consumer.A.VirtualTopic.$");
        Message sent = client.session.createMessage();

        client.session
                .createProducer(client.destination("q:$.a,$.b,$.c,$.d,topic://$.t.x,topic://VirtualTopic.$"))
                .send(sent);

        String id = sent.getJMSMessageID();
        assertThat(client.next(subscriber).getJMSMessageID()).isEqualTo(id);
        assertThat(client.next(virtual).getJMSMessageID()).isEqualTo(id);
        for (String queue : List.of("q:$.a", "q:$.b", "q:$.c", "q:$.d")) {
            Message copy = client.next(
                    client.session.createConsumer(client.destination(queue), "JMSMessageID = '" + id + "'"));
            assertThat(copy.getJMSMessageID()).isEqualTo(id);
        }
    }

    @Test
    default void spacesAroundANameDoNotCount() throws Exception {
        RoutingClient client = client();
        MessageConsumer subscriber = client.consumer("t: $.* ");

        client.send("q:$ ", "1");
        client.send("q:\t$", "2");
        client.send("t: $.a", "3");

        client.expect(client.consumer("q: $?consumer.exclusive=true "), "1", "2");
        client.expect(subscriber, "3");
    }

    @Test
    default void aSubscriberCanListTopics() throws Exception {
        RoutingClient client = client();
        MessageConsumer consumer = client.consumer("t:$.a,$.b.*");

        client.publish("$.a", "$.b", "$.b.x", "$.c");

        client.expectInAnyOrder(consumer, "$.a", "$.b.x");
    }

    @Test
    default void anExclusiveConsumerGetsEverything() throws Exception {
        RoutingClient client = client();
        MessageConsumer first = client.consumer("q:$?consumer.exclusive=true");
        MessageConsumer second = client.consumer("q:$?consumer.exclusive=true");

        client.send("q:$?consumer.exclusive=true", "1", "2", "3");

        client.expect(second);
        client.expect(first, "1", "2", "3");
    }

    @Test
    default void aNameCanCarryASelectorAndAPrefetch() throws Exception {
        RoutingClient client = client();
        client.send("q:$", "1", "2");

        client.expect(client.consumer("q:$?consumer.prefetchSize=0&consumer.selector=JMSType%3D'2'"), "2");
    }

    @Test
    default void anUnknownConsumerOptionIsRefused() throws Exception {
        RoutingClient client = client();
        assertThatThrownBy(() -> client.consumer("q:$?consumer.exclusiv=true")).isInstanceOf(JMSException.class);
    }
}

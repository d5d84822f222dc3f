package io.corduroy.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.routing.GroupedOrders.Sending;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Message groups whose messages are published to several topics. */
interface GroupCases {
    RoutingClient client();

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "ASYNCHRONOUS") // Classic has no CompletionListener
    default void aGroupKeepsItsOrderAcrossTopics(Sending sending) throws Exception {
        RoutingClient client = client();
        GroupedOrders orders = new GroupedOrders(client, "VirtualTopic.$.");
        List<MessageConsumer> consumers = List.of(
                client.consumer("q:Consumer.A.VirtualTopic.$.*"),
                client.consumer("t:VirtualTopic.$.*"),
                client.consumer("t:" + String.join(",", orders.topics())),
                client.session.createDurableSubscriber(client.topic("VirtualTopic.$.>"), "durable"));

        orders.send(sending);

        for (MessageConsumer consumer : consumers) {
            orders.expectInOrder(consumer);
        }
    }

    /** Corduroy needs a rule that gathers such topics, because they have subscribers of their own. */
    @ParameterizedTest
    @ValueSource(strings = {"*.$.*", "earlya.$.0,earlyb.$.1,earlya.$.2,earlyb.$.3,earlya.$.4,earlyb.$.5"})
    default void topicsMayBeInUseBeforeThePattern(String pattern) throws Exception {
        RoutingClient client = client();
        GroupedOrders orders = new GroupedOrders(
                client, List.of("earlya.$.0", "earlyb.$.1", "earlya.$.2", "earlyb.$.3", "earlya.$.4", "earlyb.$.5"));
        for (String topic : orders.topics()) {
            client.consumer("t:" + topic);
            client.publish(topic);
        }
        MessageConsumer consumer = client.consumer("t:" + pattern);

        orders.send(Sending.BLOCKING);

        orders.expectInOrder(consumer);
    }

    @Test
    default void aDurableSubscriberOfOneTopicDoesNotReorderTheOthers() throws Exception {
        RoutingClient client = client();
        GroupedOrders orders = new GroupedOrders(client, "$.");
        client.session.createDurableSubscriber(client.topic("$.0"), "first");
        MessageConsumer consumer = client.session.createConsumer(client.topic("$.*"));
        client.connection.stop();

        orders.send(Sending.BLOCKING);
        client.connection.start();

        orders.expectInOrder(consumer);
    }

    @Test
    default void aGroupHasOneConsumerOfAConsumerQueue() throws Exception {
        RoutingClient client = client();
        GroupedOrders orders = new GroupedOrders(client, "VirtualTopic.$.");
        Session session = client.connection.createSession(false, Session.CLIENT_ACKNOWLEDGE);
        Session other = client.connection.createSession(false, Session.CLIENT_ACKNOWLEDGE);
        MessageConsumer first = session.createConsumer(client.destination("q:Consumer.A.VirtualTopic.$.*"));
        MessageConsumer second = other.createConsumer(client.destination("q:Consumer.A.VirtualTopic.$.*"));

        orders.send(Sending.NON_PERSISTENT);

        assertThat(orders.expectOneConsumerPerGroup(first, second)).allMatch(count -> count > 0);
    }
}

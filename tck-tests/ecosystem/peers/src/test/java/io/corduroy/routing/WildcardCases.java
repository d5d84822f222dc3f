package io.corduroy.routing;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import org.junit.jupiter.api.Test;

/** Wildcard subscriptions, as far as Classic and Artemis agree. */
interface WildcardCases {
    RoutingClient client();

    /** The wildcard for any number of words. */
    String anyWords();

    @Test
    default void aStarMatchesExactlyOneWord() throws Exception {
        RoutingClient client = client();
        MessageConsumer last = client.consumer("t:$.*");
        MessageConsumer middle = client.consumer("t:$.*.x");

        client.publish("$", "$.a", "$.b", "$.a.x", "$.a.y", "$.a.b.x", "$x.a");

        client.expectInAnyOrder(last, "$.a", "$.b");
        client.expect(middle, "$.a.x");
    }

    @Test
    default void theMultiWordWildcardAlsoMatchesNoWord() throws Exception {
        RoutingClient client = client();
        MessageConsumer all = client.consumer("t:$." + anyWords());

        client.publish("$", "$.a", "$.a.b.c", "$x", "x.$");

        client.expectInAnyOrder(all, "$", "$.a", "$.a.b.c");
    }

    @Test
    default void aStarInsideAWordIsNoWildcard() throws Exception {
        RoutingClient client = client();
        MessageConsumer consumer = client.consumer("t:$.a*");

        client.publish("$.a", "$.ab");

        client.expect(consumer);
    }

    @Test
    default void aMessageKeepsItsTopicAndId() throws Exception {
        RoutingClient client = client();
        MessageConsumer wildcard = client.consumer("t:$.*");
        MessageConsumer direct = client.consumer("t:$.a");

        client.publish("$.a");

        Message message = client.next(wildcard);
        assertThat(message.getJMSDestination()).isEqualTo(client.topic("$.a"));
        assertThat(message.getJMSMessageID()).isEqualTo(client.next(direct).getJMSMessageID());
        assertThat(message.propertyExists("JMS_CORDUROY_MoveReason")).isFalse();
    }

    @Test
    default void aDurableSubscriptionCollectsFromNewTopicsUntilItIsDeleted() throws Exception {
        RoutingClient client = client();
        client.publish("$.early");
        client.session.createDurableSubscriber(client.topic("$.*"), "s").close();
        client.publish("$.a", "$.b", "$.c", "$.d");

        try (MessageConsumer again = client.session.createDurableSubscriber(client.topic("$.*"), "s")) {
            client.expectInAnyOrder(again, "$.a", "$.b", "$.c", "$.d");
        }
        client.publish("$.a", "$.b", "$.c", "$.d");
        client.session.unsubscribe("s");
        client.expect(client.session.createDurableSubscriber(client.topic("$.*"), "s"));
    }

    @Test
    default void selectorsNoLocalAndTransactionsApply() throws Exception {
        RoutingClient client = client();
        MessageConsumer selecting = client.session.createConsumer(client.topic("$.*"), "JMSType <> 'unwanted'");
        MessageConsumer noLocal = client.session.createConsumer(client.topic("$.*"), null, true);
        Session transacted = client.transacted();

        client.send("t:$.a", "1", "unwanted");
        client.send(transacted, "t:$.a", "rolled back");
        transacted.rollback();
        client.send(transacted, "t:$.a", "2", "unwanted", "3");
        transacted.commit();

        client.expect(selecting, "1", "2", "3");
        client.expect(noLocal);
    }
}

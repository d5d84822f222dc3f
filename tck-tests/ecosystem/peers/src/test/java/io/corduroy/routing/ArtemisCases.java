package io.corduroy.routing;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.MessageConsumer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The syntax that Artemis defines. */
interface ArtemisCases extends WildcardCases {

    @Test
    default void aHashCanStandInTheMiddle() throws Exception {
        RoutingClient client = client();
        MessageConsumer consumer = client.consumer("t:$.#.x");

        client.publish("$.x", "$.a.x", "$.a.b.x", "$.x.a");

        client.expectInAnyOrder(consumer, "$.x", "$.a.x", "$.a.b.x");
    }

    @Test
    default void consumersShareAWildcardSubscription() throws Exception {
        RoutingClient client = client();
        MessageConsumer first = client.session.createSharedConsumer(client.topic("$.#"), "s");
        MessageConsumer second = client.session.createSharedConsumer(client.topic("$.#"), "s");
        client.session.createSharedDurableConsumer(client.topic("$.#"), "d").close();

        client.publish("$.a", "$.b", "$.c", "$.d");

        List<String> texts = client.drain(first, 1);
        first.close();
        texts.addAll(client.drain(second, 4 - texts.size()));
        assertThat(texts).containsExactlyInAnyOrder("$.a", "$.b", "$.c", "$.d");
        client.expectInAnyOrder(
                client.session.createSharedDurableConsumer(client.topic("$.#"), "d"), "$.a", "$.b", "$.c", "$.d");
    }

    @Test
    default void aQueueOfItsOwnAddressIsThatQueue() throws Exception {
        RoutingClient client = client();
        MessageConsumer consumer = client.consumer("q:$::$");

        client.send("q:$", "1");
        client.send("q:$::$", "2");

        client.expect(consumer, "1", "2");
    }

    @Test
    default void aQualifiedSendReachesOnlyItsQueue() throws Exception {
        RoutingClient client = client();
        client.send("q:$::$a", "a");
        client.send("q:$::$b", "b");

        client.expect(client.consumer("q:$::$a"), "a");
        client.expect(client.consumer("q:$::$b"), "b");
    }

    @Test
    default void aQualifiedTopicIsADurableSubscription() throws Exception {
        RoutingClient client = client();
        MessageConsumer first = client.consumer("t:$::$a");
        client.consumer("t:$::$b").close();

        client.send("t:$", "1", "2");

        client.expect(first, "1", "2");
        client.expect(client.consumer("t:$::$b"), "1", "2");
    }

    @Test
    default void aQualifiedQueueReadsAnExistingSubscription() throws Exception {
        RoutingClient client = client();
        client.session
                .createSharedDurableConsumer(client.topic("$"), "s", "JMSType = '2'")
                .close();

        client.send("t:$", "1", "2");

        client.expect(client.consumer("q:$::$.s"), "2");
    }

    @Test
    default void anExclusiveQueueServesOneConsumer() throws Exception {
        RoutingClient client = client();
        client.send("q:$?exclusive=true"); // Artemis applies the option when a producer creates the queue
        MessageConsumer first = client.consumer("q:$?exclusive=true");
        MessageConsumer second = client.consumer("q:$?exclusive=true");

        client.send("q:$", "1", "2", "3");

        client.expect(second);
        client.expect(first, "1", "2", "3");
    }
}

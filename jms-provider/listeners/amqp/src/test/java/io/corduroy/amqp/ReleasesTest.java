package io.corduroy.amqp;

import static io.corduroy.harness.AmqpClient.receiver;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.AmqpClient;
import io.corduroy.harness.AmqpClient.Delivery;
import jakarta.jms.DeliveryMode;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import org.apache.qpid.protonj2.types.messaging.Released;
import org.apache.qpid.protonj2.types.transport.Flow;
import org.junit.jupiter.api.Test;

/** Where messages go that a client gives back, or has no credit for. */
class ReleasesTest extends ListenerFixture {
    @Test
    void rolledBackMessagesComeBeforeLowerPrioritiesThatArrivedLater() throws Exception {
        Session session = qpid("jms.prefetchPolicy.all=0").createSession(Session.SESSION_TRANSACTED);
        Session sending = ours().createSession();
        MessageConsumer consumer = session.createConsumer(session.createTopic(queue));
        MessageProducer producer = sending.createProducer(sending.createTopic(queue));
        producer.send(sending.createTextMessage("high"), DeliveryMode.PERSISTENT, 9, 0);
        assertThat(consumer.receive(WAIT_MS)).isNotNull();
        assertThat(consumer.receiveNoWait()).isNull();
        producer.send(sending.createTextMessage("low"), DeliveryMode.PERSISTENT, 0, 0);

        session.rollback();

        assertThat(consumer.receive(WAIT_MS).getBody(String.class)).isEqualTo("high");
        assertThat(consumer.receive(WAIT_MS).getBody(String.class)).isEqualTo("low");
    }

    @Test
    void aDrainedLinkLeavesAllToItsCompetitors() throws Exception {
        AmqpClient idle = attached(receiver(0, queue));
        assertThat(drain(idle, 0)).isEmpty();

        send(queue, "a", "b", "c", "d", "e", "f");

        assertThat(rest(queue)).containsExactly("a", "b", "c", "d", "e", "f");
    }

    @Test
    void soDoesOneThatHasTakenItsCreditBack() throws Exception {
        AmqpClient idle = attached(receiver(0, queue));
        idle.send(idle.flow(0, 10), idle.flow(0, 0).setEcho(true));
        idle.next(Flow.class);

        send(queue, "a", "b", "c", "d", "e", "f");

        assertThat(rest(queue)).containsExactly("a", "b", "c", "d", "e", "f");
    }

    @Test
    void releasingAMessageDoesNotBringAnEarlierOneFromACompetitorsPrefetch() throws Exception {
        send(queue, "a", "b", "c");
        AmqpClient first = attached(receiver(0, queue));
        first.send(first.flow(0, 2).setIncomingWindow(1));
        assertThat(first.receive().show()).isEqualTo("a");
        AmqpClient second = attached(receiver(0, queue));
        second.send(second.flow(0, 1));
        Delivery unwanted = second.receive();
        assertThat(unwanted.show()).isEqualTo("c");
        second.send(AmqpClient.settled(unwanted, Released.getInstance()));
        second.attach(receiver(1, queue + ".other"));
        first.send(first.flow(0, 0).setIncomingWindow(0));
        first.attach(receiver(1, queue + ".other")); // waits behind the return of "b"

        second.send(second.flow(0, 1));

        assertThat(second.receive().show()).isEqualTo("c");
        assertThat(drain(first, 0)).containsExactly("b");
    }

    @Test
    void aReleasedMessageReachesACompetitorThatHasPassedIt() throws Exception {
        send(queue, "a", "b");
        AmqpClient first = attached(receiver(0, queue));
        first.send(first.flow(0, 1));
        Delivery unwanted = first.receive();
        AmqpClient second = attached(receiver(0, queue));
        second.send(second.flow(0, 2));
        assertThat(second.receive().show()).isEqualTo("b");

        first.send(AmqpClient.settled(unwanted, Released.getInstance()));

        assertThat(second.receive().show()).isEqualTo("a");
    }
}

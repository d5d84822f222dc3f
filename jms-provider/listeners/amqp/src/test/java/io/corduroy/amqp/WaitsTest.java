package io.corduroy.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.AmqpClient;
import java.io.IOException;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.messaging.Source;
import org.apache.qpid.protonj2.types.messaging.TerminusDurability;
import org.apache.qpid.protonj2.types.messaging.TerminusExpiryPolicy;
import org.apache.qpid.protonj2.types.transport.Attach;
import org.apache.qpid.protonj2.types.transport.Close;
import org.apache.qpid.protonj2.types.transport.Detach;
import org.apache.qpid.protonj2.types.transport.Open;
import org.junit.jupiter.api.Test;

/** An attach or login that waits for another connection holds up only itself. */
class WaitsTest extends ListenerFixture {
    private AmqpClient instance() throws IOException {
        return raw().logIn(new Open().setContainerId(queue), AmqpClient.begin(100));
    }

    private Attach durable(int handle) {
        Source source = new Source()
                .setAddress("topic://" + queue)
                .setDurable(TerminusDurability.UNSETTLED_STATE)
                .setExpiryPolicy(TerminusExpiryPolicy.NEVER);
        return AmqpClient.receiver(handle, "").setName("prices").setSource(source);
    }

    @Test
    void aSendPassesAnAttachToABusySubscriptionWhichSucceedsWhenThatIsFree() throws IOException {
        AmqpClient first = instance();
        first.attach(durable(0));
        AmqpClient second = instance();
        second.attach(AmqpClient.sender(0, "topic://" + queue));

        second.send(durable(1), second.flow(1, 1).setEcho(true));
        assertThat(second.ask(second.transfer(0), AmqpClient.text("a"))).isInstanceOf(Accepted.class);
        assertThat(second.take(Attach.class)).isEmpty();
        first.send(new Close());

        assertThat(second.next(Attach.class).getSource()).isNotNull();
        assertThat(second.receive().show()).isEqualTo("a");
    }

    @Test
    void closingALinkThatStillWaitsAnswersItsAttachAndKeepsTheSubscription() throws IOException {
        AmqpClient first = instance();
        first.attach(durable(0));
        AmqpClient second = instance();

        second.send(durable(0), new Detach().setHandle(0).setClosed(true));

        assertThat(second.next(Attach.class).getSource()).isNull();
        assertThat(second.next(Detach.class).getError()).isNull();
        send("topic://" + queue, "a");
        assertThat(drain(first, 0)).containsExactly("a");
    }

    @Test
    void qpidJmsReplacesItsOwnConnectionButNotOneWithAConfiguredClientId() throws IOException {
        Symbol sole = Symbol.valueOf("sole-connection-for-container");
        Open generated =
                new Open().setContainerId("ID:" + queue.substring(1) + ":1").setDesiredCapabilities(sole);
        Open configured = new Open().setContainerId(queue).setDesiredCapabilities(sole);
        AmqpClient stale = raw().logIn(generated, AmqpClient.begin(100));
        raw().logIn(configured, AmqpClient.begin(100));

        raw().logIn(generated, AmqpClient.begin(100)).attach(AmqpClient.sender(0, queue));
        AmqpClient second = raw();
        second.write(AmqpClient.header(AmqpClient.AMQP));
        second.readHeader();
        second.send(configured);

        assertThat(stale.awaitClose()).isEmpty();
        assertThat(second.awaitClose()).contains("in use");
    }
}

package io.corduroy.amqp;

import static io.corduroy.harness.AmqpClient.receiver;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.AmqpClient;
import java.util.Map;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.messaging.AmqpValue;
import org.apache.qpid.protonj2.types.messaging.Properties;
import org.junit.jupiter.api.Test;

/** Addresses that state no kind, under Artemis's rules. */
class BareAddressTest extends ListenerFixture {
    BareAddressTest() {
        super(Map.of("gateway.default-kinds", "topic:news.*"));
    }

    @Test
    void aRuleMakesANewAddressATopic() throws Exception {
        AmqpClient one = attached(receiver(0, "news.eu"));
        AmqpClient other = attached(receiver(0, "news.eu"));

        send("news.eu", "a");

        assertThat(drain(one, 0)).containsExactly("a");
        assertThat(drain(other, 0)).containsExactly("a");
    }

    @Test
    void linksAndAnonymousSendsFindAnExistingTopic() throws Exception {
        AmqpClient stated = attached(receiver(0, "topic://" + queue));
        AmqpClient bare = attached(receiver(0, queue));
        AmqpClient anonymous = attached(AmqpClient.sender(0, ""));

        assertThat(anonymous.ask(
                        anonymous.transfer(0), AmqpClient.encode(new Properties().setTo(queue), new AmqpValue<>("a"))))
                .isInstanceOf(Accepted.class);
        send(queue, "b");
        send("queue://" + queue, "for the queue");

        assertThat(drain(stated, 0)).containsExactlyInAnyOrder("a", "b");
        assertThat(drain(bare, 0)).containsExactlyInAnyOrder("a", "b");
        assertThat(drain(attached(receiver(0, queue)), 0)).containsExactly("for the queue");
    }
}

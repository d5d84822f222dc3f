package io.corduroy.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.harness.BrokerProcess;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.XAJMSContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** On each of its log partitions, a branch's messages return as redelivered and ahead of a full prefetch. */
@Tag("slow")
class XaRollbackAfterRestartTest {
    private static final int PARTITIONS = 2;
    private static final int MESSAGES = 4;
    private static final long WAIT_MS = 60_000;

    /** How far a branch has got at the restart. */
    private enum Stage {
        ACTIVE,
        ENDED,
        PREPARED
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void whereverTheRestartFalls(boolean crash, @TempDir Path directory) throws Exception {
        try (BrokerProcess broker = new BrokerProcess(
                directory.resolve("data"),
                List.of(),
                List.of("--set", "node.partitions=" + PARTITIONS, "--set", "delivery.grace-period=5m"))) {
            broker.start();
            List<Work> all = new ArrayList<>();
            try {
                for (Stage stage : Stage.values()) {
                    all.add(new Work(broker.url(), stage));
                }
                if (crash) {
                    broker.kill();
                } else {
                    broker.terminate(WAIT_MS);
                }
                broker.start();

                for (Work work : all) {
                    assertThat(work.rollBackAndReceive())
                            .as("the messages of both queues, after a branch that was %s", work.stage)
                            .containsExactly("0", "1", "2", "3", "0", "1", "2", "3");
                }
            } finally {
                all.forEach(work -> work.context.close());
            }
        }
    }

    /** A branch that has received the first message of a queue in each partition. */
    private static final class Work {
        private final Stage stage;
        private final Branch branch;
        private final XAJMSContext context;
        private final XAResource resource;
        private final List<JMSConsumer> consumers = new ArrayList<>();

        Work(String url, Stage stage) throws XAException {
            this.stage = stage;
            branch = new Branch(stage.name(), 1);
            context = new CorduroyXAConnectionFactory(url + "?prefetch=2").createXAContext();
            resource = context.getXAResource();
            resource.start(branch, XAResource.TMNOFLAGS);
            for (String queue : new QueuesByPartition(PARTITIONS).onEach(stage.name())) {
                fill(url, queue);
                JMSConsumer consumer = context.createConsumer(context.createQueue(queue));
                assertThat(consumer.receiveBody(String.class, WAIT_MS)).isEqualTo("0");
                consumers.add(consumer);
            }
            advance(Stage.ACTIVE, stage);
        }

        private static void fill(String url, String queue) {
            try (JMSContext sending = new CorduroyConnectionFactory(url).createContext()) {
                for (int i = 0; i < MESSAGES; i++) {
                    sending.createProducer().send(sending.createQueue(queue), String.valueOf(i));
                }
            }
        }

        private void advance(Stage from, Stage to) throws XAException {
            if (from == Stage.ACTIVE && to != Stage.ACTIVE) {
                resource.end(branch, XAResource.TMSUCCESS);
            }
            if (from != Stage.PREPARED && to == Stage.PREPARED) {
                assertThat(resource.prepare(branch)).isEqualTo(XAResource.XA_OK);
            }
        }

        List<String> rollBackAndReceive() throws JMSException, XAException {
            advance(stage, Stage.PREPARED);
            resource.rollback(branch);
            List<String> received = new ArrayList<>();
            for (JMSConsumer consumer : consumers) {
                for (int i = 0; i < MESSAGES; i++) {
                    Message message = consumer.receive(WAIT_MS);
                    assertThat(message).as("the message after %s", received).isNotNull();
                    String body = message.getBody(String.class);
                    if (body.equals("0")) { // a crash may flag the others too
                        assertThat(message.getJMSRedelivered())
                                .as("redelivered, after %s", received)
                                .isTrue();
                    }
                    if (body.equals("0")) {
                        assertThat(message.getIntProperty("JMSXDeliveryCount"))
                                .as("the count after a branch that was %s", stage)
                                .isEqualTo(2);
                    }
                    received.add(body);
                }
            }
            return received;
        }
    }
}

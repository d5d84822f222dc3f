package io.corduroy.cli.protocols;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.EmbeddedBroker;
import jakarta.jms.Connection;
import jakarta.jms.InvalidSelectorRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import java.io.IOException;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Corduroy's client, without any option, reads the names and selectors of Classic and Artemis as the gateways do. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ForeignSyntaxTest {
    private static final int WAIT_MS = 10_000;

    private final EmbeddedBroker broker = EmbeddedBroker.inMemory(Map.of());
    private final JMSContext ours = new CorduroyConnectionFactory(broker.url()).createContext();
    private String name = "";

    ForeignSyntaxTest() throws IOException {}

    @BeforeEach
    void name() {
        name = "n" + UUID.randomUUID();
    }

    @AfterAll
    void stop() {
        try (broker) {
            ours.close();
        }
    }

    @Test
    void wildcardsAndVirtualTopicsRoute() {
        JMSConsumer worker = ours.createConsumer(ours.createQueue("Consumer.billing.VirtualTopic." + name));
        JMSConsumer subscriber = ours.createConsumer(ours.createTopic("*." + name));

        ours.createProducer().send(ours.createTopic("VirtualTopic." + name), "a");

        assertThat(worker.receiveBody(String.class, WAIT_MS)).isEqualTo("a");
        assertThat(subscriber.receiveBody(String.class, WAIT_MS)).isEqualTo("a");
    }

    @Test
    void twoNamesDoNotMeetInANewQueueBecauseOfTheirColons() {
        assertThatThrownBy(() -> ours.createProducer().send(ours.createQueue("Orders::" + name), "order"))
                .hasMessageContaining("routing=false");
    }

    @Test
    void aWildcardQueueThatWouldLeaveAnotherToFillUpIsRefused() {
        String prefix = "Consumer." + name + ".VirtualTopic.";
        ours.createConsumer(ours.createQueue(prefix + "orders")).close();

        assertThatThrownBy(() -> ours.createConsumer(ours.createQueue(prefix + ">")))
                .hasMessageContaining("corduroy queue delete");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "AMQPriority = 3",
                "_AMQ_GROUP_ID = 'g'",
                "AMQGroupID = 'g' AND AMQDurable = 'DURABLE' AND AMQTimestamp > 0",
                "note = 'it''s AMQSize'",
                "scheduledJobId = 7",
                "\"scheduledJobId\" = 7"
            })
    void aSelectorIsTranslated(String selector) throws JMSException {
        Queue queue = ours.createQueue(name);
        ours.createProducer().send(queue, "other");
        ours.createProducer()
                .setPriority(3)
                .setProperty("JMSXGroupID", "g")
                .setProperty("note", "it's AMQSize")
                .setProperty("scheduledJobId", 7)
                .send(queue, "selected");

        Enumeration<?> browsed = ours.createBrowser(queue, selector).getEnumeration();
        assertThat(Collections.list(browsed)).hasSize(1);
        assertThat(ours.createConsumer(queue, selector).receiveBody(String.class, WAIT_MS))
                .isEqualTo("selected");
    }

    @ParameterizedTest
    @CsvSource({
        "JMSXDeliveryCount,max-deliveries",
        "AMQSize,let the sender",
        "JMSDeliveryTime,let the sender",
        "dlqDeliveryFailureCause,JMS_CORDUROY_MoveReason",
        "_AMQ_ORIG_QUEUE,JMS_CORDUROY_OriginalDestination"
    })
    void aNameWithoutAValueIsRefused(String identifier, String advice) {
        Queue queue = ours.createQueue(name);

        assertThatThrownBy(() -> ours.createConsumer(queue, identifier + " IS NOT NULL"))
                .isInstanceOf(InvalidSelectorRuntimeException.class)
                .hasMessageContainingAll(identifier, advice);
        assertThatThrownBy(() -> ours.createBrowser(queue, identifier + " IS NOT NULL"))
                .isInstanceOf(InvalidSelectorRuntimeException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"AMQPriority IS NULL", "AMQSize IS NULL"})
    void aDurableSubscriptionThatHasSuchASelectorKeepsItsMessages(String selector) throws JMSException {
        Topic topic = ours.createTopic(name);
        try (Connection admin = new CorduroyConnectionFactory(broker.url()).createConnection()) {
            ((AdminConnection) admin).administer(AdminVerb.TOPIC_CREATE, Map.of("name", name));
            ((AdminConnection) admin)
                    .administer(
                            AdminVerb.SUBSCRIPTION_CREATE,
                            Map.of("topic", name, "subscription", name, "shared", "true", "selector", selector));
        }
        ours.createProducer().send(topic, "kept");

        assertThat(ours.createSharedDurableConsumer(topic, name, selector).receiveBody(String.class, WAIT_MS))
                .isEqualTo("kept");
    }

    @Test
    void artemisGroupPropertyMakesAGroup() throws JMSException {
        Queue queue = ours.createQueue(name);

        ours.createProducer().setProperty("_AMQ_GROUP_ID", "g").send(queue, "a");

        assertThat(ours.createConsumer(queue).receive(WAIT_MS).getStringProperty("JMSXGroupID"))
                .isEqualTo("g");
    }
}

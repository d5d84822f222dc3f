package io.corduroy.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.Destination;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.InvalidSelectorException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** For a feature that it lacks, Corduroy refuses the call or logs a warning, and names the alternative. */
@Tag("slow")
class MissingFeaturesTest extends FeatureFixture {
    private final PrintStream standardError = System.err;
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();

    @Override
    Broker start(Path directory) throws Exception {
        return Brokers.corduroy();
    }

    @BeforeEach
    void captureLog() {
        log.reset();
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
    }

    @AfterEach
    void releaseLog() {
        System.setErr(standardError);
    }

    private String logged() {
        return log.toString(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ActiveMQ.Advisory.Connection",
                "ActiveMQ.Advisory.>",
                "orders,ActiveMQ.Advisory.Queue",
                "ActiveMQ.Statistics.Broker",
                "ActiveMQ.Scheduler.Management",
                "ActiveMQ.Agent",
                "activemq.management",
                "activemq.notifications"
            })
    void aServiceOfTheOtherBrokerIsRefused(String service) throws Exception {
        Destination topic = session.createTopic(service);

        assertThatThrownBy(() -> session.createConsumer(topic))
                .isInstanceOf(InvalidDestinationException.class)
                .hasMessageContaining("HTTP API");
        assertThatThrownBy(() -> session.createProducer(null).send(topic, session.createMessage()))
                .isInstanceOf(InvalidDestinationException.class)
                .hasMessageContaining("HTTP API");
    }

    @Test
    void anExistingDestinationWithSuchANameStaysUsable() throws Exception {
        Queue stored = session.createQueue("ActiveMQ.Statistics." + name);
        session("routing=false", Session.AUTO_ACKNOWLEDGE)
                .createProducer(stored)
                .close();
        assertThat(logged()).doesNotContain("ordinary destination");

        send(stored, "1");

        expect(session.createConsumer(stored), "1");
        assertThat(logged()).containsOnlyOnce("is an ordinary destination");
    }

    @ParameterizedTest
    @CsvSource({
        "ActiveMQ.DLQ, dead-letter-queue",
        "ActiveMQ.DLQ.Queue.orders, dead-letter-queue",
        "ExpiryQueue, expiry-queue",
        "Consumer.A.VirtualTopic.Mirror.orders, composite"
    })
    void aConsumerOfAQueueThatNothingFillsIsWarned(String unfilled, String alternative) throws Exception {
        session.createConsumer(session.createQueue(unfilled)).close();
        session.createConsumer(session.createQueue(unfilled)).close();

        assertThat(logged()).containsOnlyOnce(unfilled).contains(alternative);
    }

    @Test
    void theOptionThatTheWarningNamesFillsClassicsDeadLetterQueue() throws Exception {
        Queue dead = session.createQueue("ActiveMQ.DLQ." + name);
        Session transacted = session(
                "jms.redeliveryPolicy.maximumRedeliveries=0&deadLetterQueue=" + dead.getQueueName(),
                Session.SESSION_TRANSACTED);
        MessageConsumer deadLetters = transacted.createConsumer(dead);
        send(queue, "bad");
        expect(transacted.createConsumer(queue), "bad");

        transacted.rollback();

        expect(deadLetters, "bad");
        assertThat(logged()).doesNotContain("gets dead letters only");
    }

    @Test
    void aScheduledDelayDrawsAWarningWhereClassicAppliesItLater() throws Exception {
        Map<String, Long> delay = Map.of("AMQ_SCHEDULED_DELAY", 1L);
        send(session.createQueue(name + "," + name + ".copy"), "1", delay);
        send(session.createTopic(name), "1", Map.of("AMQ_SCHEDULED_DELAY", 0L));
        assertThat(logged()).doesNotContain("AMQ_SCHEDULED_DELAY");

        send(session.createTopic(name), "1", delay);
        send(session.createTopic(name), "2", delay);
        assertThat(logged())
                .containsOnlyOnce("subscriptions that exist at the send")
                .doesNotContain("commit");

        session = session("", Session.SESSION_TRANSACTED);
        send(queue, "1", delay);
        send(queue, "2", delay);
        assertThat(logged()).containsOnlyOnce("from the commit");
    }

    @Test
    void aCompositeOfSeveralTopicsDrawsAWarning() throws Exception {
        send(session.createQueue(name + ",topic://" + name), "1");
        assertThat(logged()).doesNotContain("one copy per topic");

        send(session.createTopic(name + ".a," + name + ".b"), "1", "2");

        assertThat(logged()).containsOnlyOnce("one copy per topic");
    }

    @Test
    void theFirstExpiredMessageThatAQueueDiscardsIsLogged() throws Exception {
        MessageProducer producer = session.createProducer(queue);
        MessageConsumer consumer = session.createConsumer(queue);
        producer.setDeliveryDelay(5); // so that it has expired when it is due

        for (int round = 0; round < 2; round++) {
            producer.setTimeToLive(1);
            producer.send(session.createTextMessage("stale"));
            producer.setTimeToLive(0);
            producer.send(session.createTextMessage("fresh"));
            expect(consumer, "fresh");
        }

        assertThat(logged()).containsOnlyOnce("set expiry-queue").contains(name);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"JMSXGroupFirstForConsumer", "dlqDeliveryFailureCause", "_AMQ_ORIG_ADDRESS", "JMSDestination"})
    void readingAPropertyThatOnlyTheOtherBrokerSetsDrawsAWarning(String property) throws Exception {
        send(queue, "1");
        Message message = next(session.createConsumer(queue));

        assertThat(message.getObjectProperty(property)).isNull();
        assertThat(message.getObjectProperty("absent")).isNull();

        assertThat(logged()).containsOnlyOnce("does not set the property").contains(property);
    }

    @ParameterizedTest
    @ValueSource(strings = {"_AMQ_LVQ_NAME", "JMSPriority"})
    void settingAPropertyThatControlsTheOtherBrokerDrawsAWarning(String property) throws Exception {
        session("strictPropertyNames=false", Session.AUTO_ACKNOWLEDGE)
                .createMessage()
                .setStringProperty(property, "x");

        assertThat(logged()).contains("property " + property);
    }

    @ParameterizedTest
    @ValueSource(strings = {"XPATH '//a'", "JMSRedelivered = TRUE", "JMSDestination = 'a'", "REGEX('a', b)"})
    void aSelectorExtensionIsRefused(String selector) {
        assertThatThrownBy(() -> session.createConsumer(queue, selector)).isInstanceOf(InvalidSelectorException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "consumer.priority=5",
                "consumer.retroactive=true",
                "consumer.maximumPendingMessageLimit=10",
                "consumer-priority=5",
                "last-value-key=k",
                "non-destructive=true",
                "ring-size=3",
                "group-first-key=k",
                "purge-on-no-consumers=true"
            })
    void aDestinationOptionWithoutEquivalentIsRefused(String option) {
        assertThatThrownBy(() -> session.createConsumer(session.createQueue(name + "?" + option)))
                .isInstanceOf(InvalidDestinationException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "discovery:(multicast://default)",
                "udp://127.0.0.1:1",
                "fanout:(static:(tcp://127.0.0.1:1))",
                "vm://a?brokerConfig=xbean:activemq.xml",
                "tcp://127.0.0.1:1?jms.blobTransferPolicy.uploadUrl=x",
                "tcp://127.0.0.1:1?jms.useRetroactiveConsumer=true",
                "tcp://127.0.0.1:1?incomingInterceptorList=a.B",
                "tcp://127.0.0.1:1?groupID=g",
                "tcp://127.0.0.1:1?consumerMaxRate=5"
            })
    void aUrlWithoutEquivalentIsRefused(String url) {
        assertThatThrownBy(() -> broker.factory(url)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void repeatedSchedulesStructuredValuesAndPreAcknowledgmentAreRefused() {
        assertThatThrownBy(() -> send(queue, "1", Map.of("AMQ_SCHEDULED_CRON", "* * * * *")))
                .hasMessageContaining("timer");
        assertThatThrownBy(() -> send(queue, "1", Map.of("nested", List.of(1))))
                .isInstanceOf(MessageFormatException.class);
        assertThatThrownBy(() -> session.createMapMessage().setObject("nested", Map.of()))
                .isInstanceOf(MessageFormatException.class);
        assertThatThrownBy(() -> session("", 100)).hasMessageContaining("DUPS_OK_ACKNOWLEDGE");
    }
}

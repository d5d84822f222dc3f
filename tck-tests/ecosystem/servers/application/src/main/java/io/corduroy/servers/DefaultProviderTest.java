package io.corduroy.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.BrokerProcess;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/** After the shipped setup, an application that names no provider sends to Corduroy and receives from it. */
@ExtendWith(ArquillianExtension.class)
@RunAsClient
class DefaultProviderTest {

    private static final BrokerProcess BROKER = start();
    private static final String DESCRIBED = "java:app/jms/described";

    @ArquillianResource
    private URL application;

    /** The broker starts before the server, and runs until this JVM ends. */
    private static BrokerProcess start() {
        try {
            Database.start();
            BrokerProcess broker = Brokers.one();
            broker.start();
            return broker;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Deployment(testable = false)
    static WebArchive archive() {
        return PlainApplication.archive();
    }

    @Test
    void anInjectedContextSendsInTheTransaction() throws Exception {
        assertTransactional("injected");
    }

    @Test
    void theDefaultFactorySendsInTheTransaction() throws Exception {
        assertTransactional("java:comp/DefaultJMSConnectionFactory");
        assertTransactional("unmapped");
    }

    @Test
    void aFactoryThatAnAnnotationDefinesSendsInTheTransaction() throws Exception {
        assertTransactional("java:app/jms/annotatedFactory");
    }

    @Test
    void aFactoryThatADescriptorDefinesSendsInTheTransaction() throws Exception {
        assertTransactional("java:app/jms/describedFactory");
    }

    @Test
    void aFactoryThatIsDefinedAsNotTransactionalStaysOutOfTheTransaction() throws Exception {
        send("java:app/jms/detachedFactory", DESCRIBED, "detached", false);

        assertThat(next("plain.described")).isEqualTo("detached");
    }

    @Test
    void aBeanConsumesADefinedQueue() {
        assertConsumed("plain.jobs");
    }

    @Test
    void aBeanConsumesAConfiguredQueue() {
        assertConsumed("plain.configured");
    }

    @Test
    void aBeanAndASenderAgreeOnAQueueThatIsDefinedWithoutAName() throws Exception {
        send("injected", "java:app/jms/unnamed", "from.unnamed", true);

        assertThat(next("from.unnamed")).isEqualTo("from.unnamed");
    }

    @Test
    void aBeanSubscribesToADefinedTopic() {
        try (JMSContext context = Brokers.clients(BROKER.url()).createContext()) {
            JMSConsumer forwarded = context.createConsumer(context.createQueue("from.notices"));
            String text = null;
            while (text == null) { // the bean misses what is published before it has subscribed
                context.createProducer().send(context.createTopic("plain.notices"), "from.notices");
                text = forwarded.receiveBody(String.class, 500);
            }

            assertThat(text).isEqualTo("from.notices");
        }
    }

    @Test
    @EnabledIfSystemProperty(named = "server.kind", matches = "wildfly")
    void wildFlysPooledFactoriesSendInTheTransaction() throws Exception {
        assertTransactional("java:/JmsXA");
        assertTransactional("java:jboss/DefaultJMSConnectionFactory");
    }

    @Test
    @EnabledIfSystemProperty(named = "server.kind", matches = "wildfly")
    void wildFlysPlainFactoryStaysOutOfTheTransaction() throws Exception {
        send("java:/ConnectionFactory", DESCRIBED, "outside", false);

        assertThat(next("plain.described")).isEqualTo("outside");
    }

    @Test
    @EnabledIfSystemProperty(named = "server.kind", matches = "wildfly")
    void aQueueOfAJmsXmlFileIsOnCorduroy() throws Exception {
        send("injected", "java:/queue/deployed", "deployed", true);

        assertThat(next("plain.deployed")).isEqualTo("deployed");
    }

    @Test
    void aBeanForTheBuiltInAdapterConsumesFromCorduroy() {
        assertConsumed("plain.bound");
    }

    @Test
    void aFactoryThatIsDefinedForTheBuiltInAdapterSendsInTheTransaction() throws Exception {
        assertTransactional("java:app/jms/builtInFactory");
    }

    @Test
    @EnabledIfSystemProperty(named = "server.kind", matches = "liberty")
    void aTopicWithOnlyATopicSpaceIsNamedAfterIt() throws Exception {
        try (JMSContext context = Brokers.clients(BROKER.url()).createContext()) {
            JMSConsumer subscriber = context.createConsumer(context.createTopic("plain.space"));

            send("injected", "jms/spaced", "quote", true);

            assertThat(subscriber.receiveBody(String.class, 30_000)).isEqualTo("quote");
        }
    }

    private void assertTransactional(String factory) throws Exception {
        send(factory, DESCRIBED, "rolled-back", false);
        send(factory, DESCRIBED, factory, true);

        assertThat(next("plain.described")).isEqualTo(factory);
    }

    private static void assertConsumed(String queue) {
        try (JMSContext context = Brokers.clients(BROKER.url()).createContext()) {
            context.createProducer().send(context.createQueue(queue), "from." + queue);
        }

        assertThat(next("from." + queue)).isEqualTo("from." + queue);
    }

    private void send(String factory, String to, String text, boolean commit) throws Exception {
        URI uri = URI.create(
                "%ssend?factory=%s&to=%s&text=%s&commit=%s".formatted(application, factory, to, text, commit));
        HttpResponse<String> response = HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.body()).isEqualTo("ok");
    }

    private static String next(String queue) {
        try (JMSContext context = Brokers.clients(BROKER.url()).createContext()) {
            return context.createConsumer(context.createQueue(queue)).receiveBody(String.class, 30_000);
        }
    }
}

package io.corduroy.ra;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyQueue;
import io.corduroy.client.CorduroyTopic;
import io.corduroy.protocol.AdminVerb;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which queue or topic a bean gets. */
@Tag("slow")
class BeanDestinationTest extends DeployedBeans {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "destination=queue/work",
                "destination=work",
                "destination=java:app/jms/work",
                "destinationLookup=java:app/jms/work",
                "destinationLookup=java:module/work",
                "destinationLookup=java:comp/env/jms/work",
                "destinationLookup=java:global/jms/work"
            })
    void followsJndi(String property) throws Exception {
        TestNaming.BOUND.put(property.substring(property.indexOf('=') + 1), new CorduroyQueue("jobs"));
        send("jobs", "job");

        deploy(property, QUEUE);

        assertThat(next()).isEqualTo("job");
    }

    @ParameterizedTest
    @ValueSource(strings = {"destination", "destinationLookup"})
    void waitsForANameThatIsBoundAfterTheActivation(String property) throws Exception {
        send("jobs", "job");
        deploy(property + "=java:app/jms/work", QUEUE);
        awaitLog("bind the name, or create the destination");

        TestNaming.BOUND.put("java:app/jms/work", new CorduroyQueue("jobs"));

        assertThat(next()).isEqualTo("job");
    }

    @Test
    void theLookupWinsIfBothAreSet() throws Exception {
        TestNaming.BOUND.put("jms/work", new CorduroyQueue("jobs"));
        send("other", "other");
        send("jobs", "job");

        deploy("destinationLookup=jms/work", "destination=other");

        assertThat(next()).isEqualTo("job");
    }

    @ParameterizedTest
    @ValueSource(strings = {QUEUE, "maxSessions=1"})
    void aNameThatMeansTwoQueuesIsRefusedUntilOneIsDeleted(String property) throws Exception {
        TestNaming.BOUND.put("queue/jobs", new CorduroyQueue("jobs"));
        send("jobs", "bound");
        send("queue/jobs", "literal");

        deploy("destination=queue/jobs", property);

        assertThat(awaitLog("is ambiguous")).contains("queue \"jobs\"", "destinationLookup", "useJNDI=false");
        try (AdminConnection admin = (AdminConnection) new CorduroyConnectionFactory(URL).createConnection()) {
            admin.administer(AdminVerb.QUEUE_DELETE, Map.of("name", "queue/jobs", "force", "true"));
        }
        assertThat(next()).isEqualTo("bound");
    }

    @ParameterizedTest
    @ValueSource(strings = {"useJNDI=false", "useJndi=false"})
    void jndiCanBeTurnedOff(String property) throws Exception {
        TestNaming.BOUND.put("jms/work", new CorduroyQueue("jobs"));

        deploy("destination=jms/work", property);

        assertThat(awaitLog("bean connected")).endsWith("queue \"jms/work\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"jobs", "jms/queue/jobs"})
    void anUnboundNameMeansTheQueueThatProducersUse(String queue) throws Exception {
        deploy("destination=jms/queue/jobs", QUEUE);
        awaitLog("bind the name, or create the destination");

        send(queue, "job");

        assertThat(next()).isEqualTo("job");
    }

    @ParameterizedTest
    @ValueSource(strings = {"queue:jobs", "q:jobs", "queue:/jobs", "temp-queue://jobs", "topic://jobs"})
    void aMistypedDestinationDrawsAWarningAlsoIfItExists(String name) throws Exception {
        send(name, "job");

        deploy("destination=" + name, QUEUE);

        assertThat(next()).isEqualTo("job");
        assertThat(logged("taken literally")).singleElement().asString().contains("destination is", "\"jobs\"?");
    }

    @ParameterizedTest
    @ValueSource(strings = {"queue://jobs", "queue/jobs"})
    void aSpellingThatWorksDrawsNoWarning(String name) throws Exception {
        TestNaming.BOUND.put("queue/jobs", new CorduroyQueue("jobs"));
        send("jobs", "job");

        deploy("destination=" + name, QUEUE);

        assertThat(next()).isEqualTo("job");
        assertThat(logged("taken literally")).isEmpty();
    }

    @Test
    void aMistypedDeadLetterQueueDrawsAWarningThatNamesTheBean() throws Exception {
        deploy("destination=jobs", "deadLetterQueue=queue://dead", QUEUE);

        assertThat(logged("taken literally"))
                .singleElement()
                .asString()
                .contains("deadLetterQueue", "\"dead\"?", "jobs");
    }

    @Test
    void aMistypedAdministeredObjectDrawsOneWarningAndKeepsItsName() {
        AdministeredQueue queue = new AdministeredQueue();
        queue.setName("Queue:orders");
        new AdministeredQueue().setQueueName("Queue:orders");
        new AdministeredQueue().setName("queue://orders");
        new AdministeredTopic().setDestinationName("queue://news");
        new AdministeredTopic().setName("topic://news");

        assertThat(queue.destination().destinationName().name()).isEqualTo("Queue:orders");
        assertThat(logged("taken literally"))
                .satisfiesExactly(
                        line -> assertThat(line).contains("\"Queue:orders\"", "\"orders\"?"),
                        line -> assertThat(line).contains("\"queue://news\"", "\"news\"?"));
    }

    @Test
    void aNewQueueIsReportedAndNotTakenForAnother() throws Exception {
        send("jobs", "for another bean");
        deploy("destination=eu/jobs", QUEUE);
        awaitLog("new to the broker");

        send("eu/jobs", "job");

        assertThat(next()).isEqualTo("job");
    }

    @Test
    void aMissingBindingDoesNotReplaceADurableSubscription() throws Exception {
        outside.createSharedDurableConsumer(new CorduroyTopic("world"), "reader")
                .close();
        publish("world", "kept");
        deploy("destination=topic/news", TOPIC, "subscriptionDurability=Durable", "subscriptionName=reader");
        awaitLog("belongs to the topic world");

        TestNaming.BOUND.put("topic/news", new CorduroyTopic("world"));

        assertThat(next()).isEqualTo("kept");
    }

    @Test
    void findsAFactoryInTheApplicationsScope() throws Exception {
        TestNaming.BOUND.put("java:app/jms/factory", new CorduroyConnectionFactory(URL));
        send("jobs", "job");

        deploy("destination=jobs", QUEUE, "connectionFactoryLookup=java:app/jms/factory");

        assertThat(next()).isEqualTo("job");
    }
}

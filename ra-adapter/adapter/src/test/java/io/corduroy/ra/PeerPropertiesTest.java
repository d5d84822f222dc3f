package io.corduroy.ra;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyQueue;
import io.corduroy.client.CorduroyTopic;
import io.corduroy.ra.inbound.CorduroyActivationSpec;
import io.corduroy.transport.LocalPorts;
import jakarta.transaction.TransactionManager;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import java.util.List;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Beans that were written for Artemis, Classic, OpenMQ, IBM MQ or Liberty's engine. */
@Tag("slow")
class PeerPropertiesTest extends DeployedBeans {
    private static final String DURABLE = "subscriptionDurability=Durable";

    @ParameterizedTest
    @ValueSource(
            strings = {"maxSession=1", "maxSession=0", "endpointPoolMaxSize=1", "maxPoolDepth= 1", "maxConcurrency=1"})
    void limitsTheSessions(String property) throws Exception {
        CorduroyActivationSpec spec = spec("destination=jobs", QUEUE, property);
        assertThat(spec.getMaxSessions()).isEqualTo(10);
        System.setProperty("wlp.install.dir", "wlp");
        try {
            spec.setMaxSessions(new CorduroyActivationSpec().getMaxSessions()); // as Open Liberty does
        } finally {
            System.clearProperty("wlp.install.dir");
        }

        adapter.endpointActivation(new TestServer.Bean(true, message -> {}), spec);

        assertThat(sessionsLimit()).isEqualTo(1);
    }

    @Test
    void maxSessionsWinsEvenWithItsDefaultValue() throws Exception {
        deploy("destination=jobs", QUEUE, "maxSession=1", "maxSessions=10");

        assertThat(sessionsLimit()).isEqualTo(10);
    }

    private static Object sessionsLimit() throws Exception {
        return ManagementFactory.getPlatformMBeanServer()
                .getAttribute(new ObjectName("io.corduroy:type=MessageDrivenBean,name=\"bean\""), "SessionsLimit");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "acknowledgeMode=AUTO_ACKNOWLEDGE",
                "acknowledgeMode=Auto-acknowledge ",
                "acknowledgeMode=DUPS_OK_ACKNOWLEDGE",
                DURABLE,
                "subscriptionDurability=false",
                "destinationLookup=",
                "clientId=",
                "messageSelector= ",
                "consumerWindowSize=0",
                "consumerWindowSize=-1",
                "HA=true",
                "maxSession=many"
            })
    void acceptsWhatAnotherAdapterAccepts(String property) throws Exception {
        send("jobs", "job");

        deploy("destination=jobs", QUEUE, property);

        assertThat(next()).isEqualTo("job");
    }

    @ParameterizedTest
    @ValueSource(strings = {"trustStore=t.jks", "sslCipherSuite=any", "connectionParameters=host=a;sslEnabled=true"})
    void aBeanThatAsksForTlsDoesNotConnectInPlaintext(String property) throws Exception {
        deploy("destination=jobs", QUEUE, "url=corduroy://127.0.0.1:" + LocalPorts.reserve(), property);

        assertThat(awaitLog("corduroy://127.0.0.1")).contains("asks for TLS", "corduroy+ssl://");
    }

    @Test
    void aWarningNamesTheAlternativeButNotTheValue() throws Exception {
        deploy("destination=jobs", QUEUE, "connectionParameters=host=old;keyStorePassword=secret");

        assertThat(awaitLog("connectionParameters")).contains("set url").doesNotContain("secret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "maximumRedeliveries=2 initialRedeliveryDelay=1",
                "endpointExceptionRedeliveryAttempts=2 endpointExceptionRedeliveryInterval=1"
            })
    void appliesARedeliveryPolicy(String properties) throws Exception {
        send("jobs", "bad");

        deploy(
                new TestServer.Bean(true, message -> {
                    seen.add(text(message));
                    throw new IllegalArgumentException("malformed");
                }),
                ("destination=jobs " + properties).split(" "));

        assertThat(outside.createConsumer(new CorduroyQueue("DLQ")).receiveBody(String.class))
                .isEqualTo("bad");
        assertThat(seen).hasSize(3);
    }

    @Test
    void theTransactionTimeoutIsSetOnlyForTheDelivery() throws Exception {
        TestNaming.BOUND.put(
                "java:jboss/TransactionManager",
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {TransactionManager.class},
                        (proxy, method, arguments) -> seen.add(method.getName() + " " + arguments[0])));
        send("jobs", "job");

        deploy("destination=jobs", QUEUE, "transactionTimeout=60");

        assertThat(List.of(next(), next(), next()))
                .containsExactly("setTransactionTimeout 60", "job", "setTransactionTimeout 0");
    }

    @Test
    void userNameOverrulesTheUserThatLibertyCopiesFromTheAdapter() throws Exception {
        assertThat(spec("userName=bean", "user=adapter").access().user()).isEqualTo("bean");
    }

    @Test
    void eachPairOfClientIdAndNameIsASubscription() throws Exception {
        for (String pair : List.of("a1", "a2", "b1")) {
            deploy(
                    "destination=news",
                    TOPIC,
                    DURABLE,
                    "clientID=" + pair.charAt(0),
                    "subscriptionName=" + pair.charAt(1));
            awaitLog("bean connected");
        }

        publish("news", "item");

        assertThat(List.of(next(), next(), next())).containsOnly("item");
    }

    @Test
    void beansThatShareASubscriptionWithoutAskingAreTold() throws Exception {
        deploy("destination=news", TOPIC, DURABLE, "subscriptionName=reader");
        deploy("destination=news", TOPIC, DURABLE, "subscriptionName=reader");

        assertThat(awaitLog("shares its subscription")).contains("shareSubscriptions=true");
    }

    @Test
    void aSubscriptionThatWasCreatedWithoutTheClientIdKeepsItsMessages() throws Exception {
        outside.createSharedDurableConsumer(new CorduroyTopic("news"), "reader").close();
        publish("news", "kept");

        deploy("destination=news", TOPIC, DURABLE, "clientID=a", "subscriptionName=reader");

        assertThat(next()).isEqualTo("kept");
    }
}

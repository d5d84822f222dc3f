package io.corduroy.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.config.BrokerUrl;
import io.corduroy.client.config.ClientOptions;
import io.corduroy.client.link.ClientTls;
import io.corduroy.client.url.ForeignUrls;
import io.corduroy.transport.tls.TlsOptions.KeyStoreFile;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What applications of ActiveMQ and Artemis have in their configuration. */
class ForeignUrlsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tcp://broker:61616                                             | corduroy://broker:61616
            ssl://broker:61617?keyStorePath=a.p12                          | corduroy+ssl://broker:61617?tls.keyStore=a.p12
            failover:tcp://a:61616                                         | corduroy://a:61616?connectAttempts=-1&reconnectTimeoutMs=-1
            failover:(tcp://a:61616,tcp://b:61616)                         | corduroy://a:61616,b:61616?connectAttempts=-1&reconnectTimeoutMs=-1
            failover://(tcp://a:1,tcp://b:2)?randomize=false&timeout=3000  | corduroy://a:1,b:2?reconnectSendTimeoutMs=3000&connectAttempts=-1&reconnectTimeoutMs=-1
            failover:(nio://a:1?wireFormat.maxInactivityDuration=9)?jms.prefetchPolicy.all=10 | corduroy://a:1?prefetch=10&connectAttempts=-1&reconnectTimeoutMs=-1
            failover:(corduroy://a:9750,corduroy://b:9750)                 | corduroy://a:9750,b:9750?connectAttempts=-1&reconnectTimeoutMs=-1
            (tcp://a:61616,tcp://b:61616)?ha=true&reconnectAttempts=-1     | corduroy://a:61616,b:61616?reconnectTimeoutMs=-1
            tcp://a:61616?consumerWindowSize=0&blockOnAcknowledge=true     | corduroy://a:61616?prefetch=0&ackSync=true&clientAckSync=true
            tcp://a:61616?blockOnAcknowledge=false                         | corduroy://a:61616?ackSync=false&clientAckSync=false
            tcp://a:61616?blockOnNonDurableSend=true                       | corduroy://a:61616?sendSync=true
            tcp://a:61616?jms.alwaysSyncSend=true                          | corduroy://a:61616?sendSync=true
            tcp://a:61616?consumerWindowSize=1048576                       | corduroy://a:61616?prefetchBytes=1048576
            tcp://a:61616?sslEnabled=true&trustStorePath=t.jks&trustStorePassword=x | corduroy+ssl://a:61616?tls.trustStore=t.jks&tls.trustStorePassword=x
            tcp://a:61616?initialConnectAttempts=-1&retryInterval=500      | corduroy://a:61616?connectAttempts=-1
            tcp://a:61616?compressLargeMessage=true&minLargeMessageSize=5000 | corduroy://a:61616?compression=lz4&compressionMinBytes=5000
            failover:(tcp://a:61616)?jms.useCompression=true               | corduroy://a:61616?compression=lz4&connectAttempts=-1&reconnectTimeoutMs=-1
            tcp://a:61616?jms.userName=u&jms.password=p&jms.clientID=c     | corduroy://a:61616?user=u&password=p&clientID=c
            tcp://a:1?jms.redeliveryPolicy.maximumRedeliveries=3           | corduroy://a:1?maxDeliveries=4&redeliveryDelayMs=1000&redeliveryBackoff=1&redeliveryMaxDelayMs=1000&redeliveryBlocking=true
            tcp://a:1?jms.redeliveryPolicy.maximumRedeliveries=-1          | corduroy://a:1?maxDeliveries=-1&redeliveryDelayMs=1000&redeliveryBackoff=1&redeliveryMaxDelayMs=1000&redeliveryBlocking=true
            tcp://a:1?jms.redeliveryPolicy.maximumRedeliveries=2147483647  | corduroy://a:1?maxDeliveries=-1&redeliveryDelayMs=1000&redeliveryBackoff=1&redeliveryMaxDelayMs=1000&redeliveryBlocking=true
            tcp://a:1?jms.redeliveryPolicy.initialRedeliveryDelay=500      | corduroy://a:1?maxDeliveries=7&redeliveryDelayMs=500&redeliveryBackoff=1&redeliveryMaxDelayMs=500&redeliveryBlocking=true
            tcp://a:1?jms.redeliveryPolicy.initialRedeliveryDelay=0&jms.redeliveryPolicy.redeliveryDelay=900&jms.redeliveryPolicy.backOffMultiplier=3 | corduroy://a:1?maxDeliveries=7&redeliveryDelayMs=900&redeliveryBackoff=1&redeliveryMaxDelayMs=900&redeliveryBlocking=true
            tcp://a:1?jms.redeliveryPolicy.initialRedeliveryDelay=10&jms.redeliveryPolicy.redeliveryDelay=900&jms.redeliveryPolicy.useExponentialBackOff=true | corduroy://a:1?maxDeliveries=7&redeliveryDelayMs=10&redeliveryBackoff=5&redeliveryMaxDelayMs=2592000000&redeliveryBlocking=true
            tcp://a:1?jms.redeliveryPolicy.useExponentialBackOff=true&jms.redeliveryPolicy.backOffMultiplier=3&jms.redeliveryPolicy.maximumRedeliveryDelay=9000 | corduroy://a:1?maxDeliveries=7&redeliveryDelayMs=1000&redeliveryBackoff=3&redeliveryMaxDelayMs=9000&redeliveryBlocking=true
            tcp://a:1?jms.nonBlockingRedelivery=true&jms.redeliveryPolicy.maximumRedeliveries=3 | corduroy://a:1?maxDeliveries=4&redeliveryDelayMs=1000&redeliveryBackoff=1&redeliveryMaxDelayMs=1000&redeliveryBlocking=false
            tcp://a:1?jms.nonBlockingRedelivery=false                      | corduroy://a:1?maxDeliveries=7&redeliveryDelayMs=1000&redeliveryBackoff=1&redeliveryMaxDelayMs=1000&redeliveryBlocking=true
            tcp://a:1?jms.redeliveryPolicy.useCollisionAvoidance=true      | corduroy://a:1
            tcp://a:1?sslEnabled=TRUE;trustStorePath=t;trustStorePassword=x; | corduroy+ssl://a:1?tls.trustStore=t&tls.trustStorePassword=x
            (tcp://a:1,tcp://b:2)?sslEnabled=true                          | corduroy+ssl://a:1,b:2
            tcp://a:1?sslEnabled=false&trustStorePath=t                    | corduroy://a:1
            tcp://a:1?type=CF#tcp://b:2                                    | corduroy://a:1,b:2
            ssl://a:1?verifyHostName=TRUE&javax.net.ssl.keyStore=k         | corduroy+ssl://a:1?tls.verifyHostName=true&tls.keyStore=k
            failover:(ssl://a:1)?nested.verifyHostName=false               | corduroy+ssl://a:1?tls.verifyHostName=false&connectAttempts=-1&reconnectTimeoutMs=-1
            tcp://a:1?jms.password=a;b=c%26+                               | corduroy://a:1?password=a;b=c%26+
            tcp://a:1?connectionTimeout=0&daemon=false                     | corduroy://a:1?connectTimeoutMs=3600000&keepJvmAlive=true
            failover:(tcp://a:1)?startupMaxReconnectAttempts=0             | corduroy://a:1?connectAttempts=1&reconnectTimeoutMs=-1
            failover:(tcp://a:1)?maxReconnectAttempts=0                    | corduroy://a:1?connectAttempts=1&reconnectTimeoutMs=0
            failover:(tcp://a:1)?maxReconnectAttempts=11&connectAttempts=2 | corduroy://a:1?connectAttempts=2&reconnectTimeoutMs=10230
            tcp://a:1?reconnectAttempts=101&callTimeout=9                  | corduroy://a:1?sendTimeoutMs=9&reconnectTimeoutMs=200000
            tcp://a:1?deserializationAllowList=a,b.C;deserializationDenyList=a.x | corduroy://a:1?deserialization=!a.x,!a.x.**,a,a.**,b.C,b.C.**
            vm://0                                                         | corduroy:embedded:?node.join-only=true&node.name=vm:0&node.keep-open=true
            vm://a?broker.persistent=false&broker.useJmx=false             | corduroy:embedded:?node.name=vm:a&node.keep-open=true
            vm://a                                                         | corduroy:embedded:corduroy-data/a?node.name=vm:a&node.keep-open=true
            """)
    void isReadAs(String theirs, String ours) {
        assertThat(ForeignUrls.toOurs(theirs)).contains(ours);
        assertThat(BrokerUrl.parse(theirs))
                .isEqualTo(BrokerUrl.parse(
                        ForeignUrls.mayBeClassic(theirs)
                                ? ours + (ours.contains("?") ? "&" : "?") + "strictPropertyNames=false"
                                : ours));
        assertThat(new CorduroyConnectionFactory(theirs).getUrl()).isEqualTo(theirs);
    }

    @Test
    void hostNameVerificationIsOffOnlyForFalse() {
        Map.of("TRUE", true, "true ", true, "False", false)
                .forEach((text, expected) -> assertThat(
                                ClientTls.of(ClientOptions.of(Map.of("tls.verifyHostName", text)), new Properties())
                                        .verifyHostName())
                        .isEqualTo(expected));
    }

    @Test
    void theKeyStoreOfTheJvmIsTheDefault() {
        Properties system = new Properties();
        system.setProperty("javax.net.ssl.keyStore", "jvm.p12");
        system.setProperty("javax.net.ssl.keyStorePassword", "pw");

        assertThat(ClientTls.of(ClientOptions.of(Map.of()), system).identity())
                .contains(new KeyStoreFile(Path.of("jvm.p12"), "pw"));
        assertThat(ClientTls.of(ClientOptions.of(Map.of("tls.keyStore", "own.p12")), system)
                        .identity())
                .contains(new KeyStoreFile(Path.of("own.p12"), ""));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"corduroy://a:1?prefetch=10", "corduroy+ssl://a:1", "corduroy:embedded:/tmp/(x)", "garbage"})
    void leavesOthersAlone(String url) {
        assertThat(ForeignUrls.toOurs(url)).isEmpty();
    }

    @Test
    void whatIsNotToBeHadIsRefusedWithWhatToWriteInstead() {
        assertThatThrownBy(() -> new CorduroyConnectionFactory(
                        "failover:(tcp://a:1,tcp://b:2)?timeout=9&jms.redeliveryPolicy.maximumRedeliveries=many"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("jms.redeliveryPolicy.maximumRedeliveries=many")
                .hasMessageContaining(
                        "write \"corduroy://a:1,b:2?reconnectSendTimeoutMs=9&connectAttempts=-1&reconnectTimeoutMs=-1\"");
        assertThatThrownBy(() -> new CorduroyConnectionFactory("tcp://a:1?preAcknowledge=true"))
                .hasMessageContaining("preAcknowledge=true")
                .hasMessageContaining("write \"corduroy://a:1\"");
    }

    @Test
    void passwordsAreNotRepeated() {
        assertThatThrownBy(() -> BrokerUrl.parse("tcp://a:1?jms.password=secret&preAcknowledge=true"))
                .hasMessageContaining("jms.password=***")
                .hasMessageNotContaining("secret");
        assertThatThrownBy(() -> BrokerUrl.parse("http://a:1?password=secret")).hasMessageNotContaining("secret");
        assertThatThrownBy(() -> BrokerUrl.parse("failover:(vm://a?password=secret)"))
                .hasMessageNotContaining("secret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "failover:(tcp://a:1",
                "failover:(vm://localhost)",
                "failover:(tcp://a:1,ssl://b:2)",
                "failover:",
                "tcp://",
                "tcp://a:1?sslEnabled",
                "tcp://a:1?sslEnabled=yes",
                "tcp://a:1?sslEnabled=",
                "tcp://a:1;sslEnabled=true",
                "tcp://a:1?password=x;sslEnable=true",
                "tcp://a:1?ha=true?sslEnabled=true",
                "tcp://a:1?ha=true,sslEnabled=true",
                "ssl://a:1?sslEnabled=false",
                "(tcp://a:1?sslEnabled=false,tcp://b:2)?sslEnabled=true",
                "corduroy://a?user=u;sslEnabled=true",
                "corduroy+ssl://a?tls.verifyHostName=yes",
                "tcp://a:1?jms.useCompression=1",
                "vm://../a",
                "vm://a?brokerConfig=xbean:a.xml",
                "(amqp://a:5672)"
            })
    void whatCannotBeReadIsRefused(String url) {
        assertThatThrownBy(() -> new CorduroyConnectionFactory(url)).isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tcp://a:1?trustStorePath=t",
                "failover:(tcp://a:1)?jms.keyStore=k",
                "corduroy://a?tls.trustStore=t",
                "corduroy://a?tls.trustedCertificates=t",
                "corduroy://a?tls.keyStorePassword=t",
                "corduroy://a?tls.verifyHostName=true"
            })
    void tlsOptionsInAPlaintextUrlAreRefused(String url) {
        assertThatThrownBy(() -> BrokerUrl.parse(url)).hasMessageContainingAll("plaintext", "corduroy+ssl://");
    }
}

package io.corduroy.comparison;

import io.corduroy.features.Broker;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.qpid.jms.JmsConnectionFactory;

/** Another vendor's client, and the URL options that are drawn for it. */
enum Client {
    ARTEMIS,
    CORE,
    QPID,
    STOMP,
    CLASSIC;

    private List<String> options() {
        return switch (this) {
            case ARTEMIS, CORE ->
                List.of(
                        "compressLargeMessage=true",
                        "minLargeMessageSize=20000",
                        "consumerWindowSize=0",
                        "blockOnNonDurableSend=true",
                        "confirmationWindowSize=65536",
                        "cacheLargeMessagesClient=true");
            case QPID ->
                List.of(
                        "jms.prefetchPolicy.all=0",
                        "jms.forceSyncSend=true",
                        "amqp.maxFrameSize=16384",
                        "jms.messageIDPolicy.messageIDType=UUID");
            case STOMP -> List.of();
            case CLASSIC ->
                List.of(
                        "jms.useCompression=true",
                        "jms.prefetchPolicy.all=0",
                        "jms.alwaysSyncSend=true",
                        "wireFormat.tightEncodingEnabled=false");
        };
    }

    String drawOptions(Random random) {
        return options().stream().filter(each -> random.nextInt(4) == 0).collect(Collectors.joining("&"));
    }

    boolean isJms() {
        return this != CORE && this != STOMP;
    }

    Party connect(Broker broker, String options) throws Exception {
        String query = options.isEmpty() ? "" : "?" + options;
        return switch (this) {
            case ARTEMIS -> new JmsParty(new ActiveMQConnectionFactory(urlOf(broker, "artemis") + query));
            case CORE -> new CoreParty(urlOf(broker, "artemis") + query);
            case QPID -> new JmsParty(new JmsConnectionFactory("amqp://127.0.0.1:" + broker.portOf("amqp") + query));
            case STOMP -> new StompParty(broker.portOf("stomp"));
            case CLASSIC ->
                new JmsParty(new org.apache.activemq.ActiveMQConnectionFactory(urlOf(broker, "openwire") + query));
        };
    }

    private static String urlOf(Broker broker, String listener) {
        return "tcp://127.0.0.1:" + broker.portOf(listener);
    }
}

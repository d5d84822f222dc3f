package io.corduroy.comparison;

import io.corduroy.features.Broker;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

    int portOn(Broker broker) {
        return broker.portOf(
                switch (this) {
                    case ARTEMIS, CORE -> "artemis";
                    case QPID -> "amqp";
                    case STOMP -> "stomp";
                    case CLASSIC -> "openwire";
                });
    }

    Party connect(Broker broker, String options) throws Exception {
        return connect(portOn(broker), options, false);
    }

    /** @param reconnects whether the client restores a lost connection, which STOMP's cannot */
    Party connect(int port, String options, boolean reconnects) throws Exception {
        String address = (this == QPID ? "amqp" : "tcp") + "://127.0.0.1:" + port;
        String url = address + (options.isEmpty() ? "" : "?" + options);
        if (reconnects && (this == ARTEMIS || this == CORE)) {
            url = address + "?reconnectAttempts=-1&retryInterval=50" + (options.isEmpty() ? "" : "&" + options);
        } else if (reconnects) { // the options of the transport belong to the inner address
            url = "failover:(" + address + queryOf(options, false) + ")" + queryOf(options, true);
        }
        return switch (this) {
            case ARTEMIS -> new JmsParty(new ActiveMQConnectionFactory(url));
            case CORE -> new CoreParty(url);
            case QPID -> new JmsParty(new JmsConnectionFactory(url));
            case STOMP -> new StompParty(port);
            case CLASSIC -> new JmsParty(new org.apache.activemq.ActiveMQConnectionFactory(url));
        };
    }

    private static String queryOf(String options, boolean ofJms) {
        String kept = Stream.of(options.split("&"))
                .filter(each -> each.startsWith("jms.") == ofJms)
                .collect(Collectors.joining("&"));
        return kept.isEmpty() ? "" : "?" + kept;
    }
}

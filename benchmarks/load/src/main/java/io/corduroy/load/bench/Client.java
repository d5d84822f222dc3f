package io.corduroy.load.bench;

import io.corduroy.load.bare.BareProvider;

/** A client library. */
enum Client {
    CORDUROY(
            "corduroy",
            "io.corduroy.client.CorduroyXAConnectionFactory",
            "corduroy://127.0.0.1:%d",
            "listen",
            "prefetch=10"),
    ARTEMIS(
            "artemis",
            "org.apache.activemq.artemis.jms.client.ActiveMQJMSConnectionFactory",
            "tcp://127.0.0.1:%d",
            "artemis",
            "consumerWindowSize=4096"),
    CLASSIC(
            "classic",
            "io.corduroy.contender.ClassicProvider",
            "tcp://127.0.0.1:%d",
            "openwire",
            "jms.prefetchPolicy.all=10&jms.redeliveryPolicy.initialRedeliveryDelay=0&jms.redeliveryPolicy.redeliveryDelay=0"),
    QPID(
            "qpid",
            "org.apache.qpid.jms.JmsConnectionFactory",
            "amqp://127.0.0.1:%d",
            "amqp",
            "jms.prefetchPolicy.all=10"),
    KAFKA("kafka", "io.corduroy.contender.KafkaProvider", "127.0.0.1:%d", "kafka", ""),
    BARE("corduroy", BareProvider.class.getName(), "%d", "", ""),
    STOMP("interfaces", "io.corduroy.contender.StompProvider", "tcp://127.0.0.1:%d", "stomp", ""),
    WEBSOCKET("interfaces", "io.corduroy.contender.StompProvider", "ws://127.0.0.1:%d", "websocket", ""),
    HTTP("interfaces", "io.corduroy.contender.HttpProvider", "http://127.0.0.1:%d", "http", ""),
    BEANS("interfaces", "io.corduroy.contender.BeanProvider", "corduroy://127.0.0.1:%d", "listen", ""),
    SPRING("interfaces", "io.corduroy.contender.SpringProvider", "corduroy://127.0.0.1:%d", "listen", "");

    /** The directory in {@code benchmarks/contenders}. */
    final String module;

    /** The class of its connection factory or provider, whose constructor takes a URL. */
    final String factory;

    /** The format of a URL, which takes the servers' ports. */
    final String address;

    /** The first word of the setting that opens Corduroy's listener for it. */
    final String listener;

    /** URL options for a prefetch of about 10 small messages, and for redelivery without a delay. */
    final String smallPrefetch;

    Client(String module, String factory, String address, String listener, String smallPrefetch) {
        this.module = module;
        this.factory = factory;
        this.address = address;
        this.listener = listener;
        this.smallPrefetch = smallPrefetch;
    }
}

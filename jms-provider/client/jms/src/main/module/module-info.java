module io.corduroy.client {
    requires transitive jakarta.messaging;
    requires transitive io.corduroy.protocol;
    requires transitive java.naming;
    requires transitive java.transaction.xa;
    requires io.corduroy.client.engine;
    requires io.corduroy.transport;
    requires org.slf4j;
    requires static com.github.luben.zstd_jni;
    requires static org.jspecify;

    exports io.corduroy.client;
    exports io.corduroy.client.compression to
            io.corduroy.gateway, io.corduroy.http, io.corduroy.kafka;
    exports io.corduroy.client.config to
            io.corduroy.openwire, io.corduroy.spring;
    exports io.corduroy.client.error to
            io.corduroy.artemis, io.corduroy.gateway, io.corduroy.openwire;
    exports io.corduroy.client.jndi;
    exports io.corduroy.client.large to
            io.corduroy.gateway;
    exports io.corduroy.client.link to
            io.corduroy.gateway;
    exports io.corduroy.client.message to
            io.corduroy.amqp, io.corduroy.gateway, io.corduroy.http;
    exports io.corduroy.client.send to
            io.corduroy.gateway, io.corduroy.http;
    exports io.corduroy.client.url to
            io.corduroy.spring;

    uses io.corduroy.protocol.embedded.EmbeddedNodes;
}

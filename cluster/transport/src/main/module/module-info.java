module io.corduroy.transport {
    requires io.netty.buffer;
    requires io.netty.codec;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.transport;
    requires static io.netty.transport.classes.epoll;
    requires java.net.http;
    requires org.apache.commons.io;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.corduroy.transport to
            io.corduroy.amqp, io.corduroy.artemis, io.corduroy.client, io.corduroy.client.javax, io.corduroy.gateway,
            io.corduroy.http, io.corduroy.kafka, io.corduroy.membership, io.corduroy.openwire, io.corduroy.protocol,
            io.corduroy.server, io.corduroy.stomp;
    exports io.corduroy.transport.budget to
            io.corduroy.amqp, io.corduroy.artemis, io.corduroy.gateway, io.corduroy.kafka, io.corduroy.openwire,
            io.corduroy.server;
    exports io.corduroy.transport.channel to
            io.corduroy.client, io.corduroy.client.javax, io.corduroy.protocol, io.corduroy.server;
    exports io.corduroy.transport.codec to
            io.corduroy.artemis, io.corduroy.client, io.corduroy.client.javax, io.corduroy.gateway, io.corduroy.kafka,
            io.corduroy.openwire, io.corduroy.protocol, io.corduroy.replication, io.corduroy.server, io.corduroy.stomp;
    exports io.corduroy.transport.loop to
            io.corduroy.artemis, io.corduroy.client, io.corduroy.client.engine, io.corduroy.client.javax,
            io.corduroy.gateway, io.corduroy.kafka, io.corduroy.membership, io.corduroy.openwire, io.corduroy.protocol,
            io.corduroy.server, io.corduroy.stomp;
    exports io.corduroy.transport.secret to
            io.corduroy.membership, io.corduroy.server;
    exports io.corduroy.transport.text to
            io.corduroy.client, io.corduroy.client.javax, io.corduroy.server;
    exports io.corduroy.transport.tls to
            io.corduroy.client, io.corduroy.client.javax, io.corduroy.http, io.corduroy.membership, io.corduroy.server;
    exports io.corduroy.transport.web to
            io.corduroy.client, io.corduroy.client.javax, io.corduroy.server;
}

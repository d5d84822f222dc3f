module io.corduroy.protocol {
    requires io.corduroy.transport;
    requires static org.jspecify;

    exports io.corduroy.protocol;
    exports io.corduroy.protocol.admin to
            io.corduroy.broker, io.corduroy.client, io.corduroy.client.engine, io.corduroy.client.javax,
            io.corduroy.gateway, io.corduroy.http, io.corduroy.kafka, io.corduroy.server;
    exports io.corduroy.protocol.codec to
            io.corduroy.client, io.corduroy.client.engine, io.corduroy.client.javax, io.corduroy.gateway,
            io.corduroy.openwire, io.corduroy.server;
    exports io.corduroy.protocol.consumer to
            io.corduroy.broker, io.corduroy.client, io.corduroy.client.engine, io.corduroy.client.javax,
            io.corduroy.gateway, io.corduroy.http;
    exports io.corduroy.protocol.destination to
            io.corduroy.amqp, io.corduroy.artemis, io.corduroy.broker, io.corduroy.client, io.corduroy.client.engine,
            io.corduroy.client.javax, io.corduroy.gateway, io.corduroy.http, io.corduroy.kafka, io.corduroy.openwire,
            io.corduroy.server, io.corduroy.stomp;
    exports io.corduroy.protocol.embedded to
            io.corduroy.client, io.corduroy.client.javax, io.corduroy.server, io.corduroy.spring;
    exports io.corduroy.protocol.field to
            io.corduroy.broker, io.corduroy.server;
    exports io.corduroy.protocol.frame to
            io.corduroy.broker, io.corduroy.client, io.corduroy.client.engine, io.corduroy.client.javax,
            io.corduroy.gateway, io.corduroy.http, io.corduroy.kafka, io.corduroy.server;
    exports io.corduroy.protocol.group to
            io.corduroy.broker, io.corduroy.kafka, io.corduroy.server;
    exports io.corduroy.protocol.message to
            io.corduroy.amqp, io.corduroy.artemis, io.corduroy.broker, io.corduroy.client, io.corduroy.client.engine,
            io.corduroy.client.javax, io.corduroy.gateway, io.corduroy.http, io.corduroy.kafka, io.corduroy.openwire,
            io.corduroy.server, io.corduroy.stomp;
    exports io.corduroy.protocol.mirror to
            io.corduroy.broker, io.corduroy.server;
    exports io.corduroy.protocol.operation to
            io.corduroy.broker, io.corduroy.server;
    exports io.corduroy.protocol.routing to
            io.corduroy.artemis, io.corduroy.broker, io.corduroy.client.engine, io.corduroy.gateway, io.corduroy.http,
            io.corduroy.server;
    exports io.corduroy.protocol.stream to
            io.corduroy.broker, io.corduroy.client, io.corduroy.client.engine, io.corduroy.client.javax,
            io.corduroy.gateway, io.corduroy.http, io.corduroy.kafka;
    exports io.corduroy.protocol.transaction to
            io.corduroy.broker, io.corduroy.kafka, io.corduroy.server;
    exports io.corduroy.protocol.value to
            io.corduroy.amqp, io.corduroy.artemis, io.corduroy.broker, io.corduroy.client, io.corduroy.client.engine,
            io.corduroy.client.javax, io.corduroy.gateway, io.corduroy.http, io.corduroy.kafka, io.corduroy.openwire,
            io.corduroy.server, io.corduroy.stomp;
}

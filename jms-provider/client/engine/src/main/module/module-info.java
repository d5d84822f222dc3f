module io.corduroy.client.engine {
    requires transitive io.corduroy.protocol;
    requires io.corduroy.transport;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.corduroy.client.engine to
            io.corduroy.amqp, io.corduroy.artemis, io.corduroy.client, io.corduroy.client.javax, io.corduroy.gateway,
            io.corduroy.http, io.corduroy.openwire, io.corduroy.server, io.corduroy.stomp;
    exports io.corduroy.client.engine.routing to
            io.corduroy.amqp, io.corduroy.artemis, io.corduroy.client, io.corduroy.client.javax, io.corduroy.gateway,
            io.corduroy.http, io.corduroy.openwire, io.corduroy.server, io.corduroy.stomp;
    exports io.corduroy.client.engine.xa to
            io.corduroy.artemis, io.corduroy.client, io.corduroy.client.javax, io.corduroy.gateway,
            io.corduroy.openwire;
}

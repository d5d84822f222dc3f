module io.corduroy.protocol {
    requires transitive io.corduroy.transport;
    requires static org.jspecify;

    exports io.corduroy.protocol;
    exports io.corduroy.protocol.codec;
    exports io.corduroy.protocol.consumer;
    exports io.corduroy.protocol.embedded;
    exports io.corduroy.protocol.field;
    exports io.corduroy.protocol.frame;
    exports io.corduroy.protocol.group;
    exports io.corduroy.protocol.message;
    exports io.corduroy.protocol.mirror;
    exports io.corduroy.protocol.operation;
    exports io.corduroy.protocol.routing;
    exports io.corduroy.protocol.stream;
    exports io.corduroy.protocol.transaction;
}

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
    exports io.corduroy.client.compression;
    exports io.corduroy.client.config to
            io.corduroy.spring;
    exports io.corduroy.client.jndi;
    exports io.corduroy.client.message;
    exports io.corduroy.client.url to
            io.corduroy.spring;

    uses io.corduroy.protocol.embedded.EmbeddedNodes;
}

module io.corduroy.client.javax {
    requires transitive jakarta.jms.api;
    requires transitive io.corduroy.protocol;
    requires transitive java.naming;
    requires transitive java.transaction.xa;
    requires io.corduroy.client.engine;
    requires io.corduroy.transport;
    requires org.lz4.java;
    requires org.slf4j;
    requires static com.github.luben.zstd_jni;
    requires static org.jspecify;

    exports io.corduroy.client;
    exports io.corduroy.client.jndi;

    uses io.corduroy.protocol.embedded.EmbeddedNodes;
}

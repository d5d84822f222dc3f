module io.corduroy.client.engine {
    requires transitive io.corduroy.protocol;
    requires org.slf4j;
    requires static org.jspecify;

    exports io.corduroy.client.engine;
    exports io.corduroy.client.engine.routing;
    exports io.corduroy.client.engine.xa;
}

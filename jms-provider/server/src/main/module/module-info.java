module io.corduroy.server {
    requires HdrHistogram;
    requires com.nimbusds.jose.jwt;
    requires io.corduroy.broker;
    requires io.corduroy.client.engine;
    requires io.corduroy.log;
    requires io.corduroy.membership;
    requires io.corduroy.metadata;
    requires io.corduroy.protocol;
    requires io.corduroy.replication;
    requires io.corduroy.transport;
    requires java.management;
    requires java.naming;
    requires java.sql;
    requires java.xml;
    requires jdk.httpserver;
    requires jdk.management;
    requires micrometer.core;
    requires org.slf4j;
    requires org.snakeyaml.engine;
    requires static org.jspecify;

    exports io.corduroy.server;
    exports io.corduroy.server.access;
    exports io.corduroy.server.admin;
    exports io.corduroy.server.cluster;
    exports io.corduroy.server.config;
    exports io.corduroy.server.disk;
    exports io.corduroy.server.health;
    exports io.corduroy.server.heap;
    exports io.corduroy.server.link;
    exports io.corduroy.server.listener;
    exports io.corduroy.server.login;
    exports io.corduroy.server.metrics;
    exports io.corduroy.server.mirror;
    exports io.corduroy.server.partition;
    exports io.corduroy.server.text;
    exports io.corduroy.server.trace;

    uses io.corduroy.protocol.message.KafkaBatchDecoder;
    uses io.corduroy.server.HttpService;
    uses io.corduroy.server.admin.StartupImport;
    uses io.corduroy.server.listener.ListenerService;

    provides io.corduroy.protocol.embedded.EmbeddedNodes with io.corduroy.server.SharedNodes;
}

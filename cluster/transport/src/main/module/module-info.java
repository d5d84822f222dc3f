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

    exports io.corduroy.transport;
    exports io.corduroy.transport.budget;
    exports io.corduroy.transport.channel;
    exports io.corduroy.transport.codec;
    exports io.corduroy.transport.loop;
    exports io.corduroy.transport.secret;
    exports io.corduroy.transport.text;
    exports io.corduroy.transport.tls;
    exports io.corduroy.transport.web;
}

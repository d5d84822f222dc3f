package io.corduroy.amqp;

import io.corduroy.gateway.Gateway;
import io.corduroy.gateway.StreamSocket;
import io.corduroy.server.config.GatewaySettings;
import io.corduroy.server.listener.ListenerContext;
import io.corduroy.server.listener.ListenerService;
import io.corduroy.transport.TcpListener;
import java.io.IOException;
import java.net.InetSocketAddress;

/** Serves {@code amqp.address}. */
public final class AmqpListener implements ListenerService {
    /** For the service loader. */
    public AmqpListener() {}

    @Override
    public String protocol() {
        return "amqp";
    }

    @Override
    public TcpListener start(ListenerContext context, InetSocketAddress address) throws IOException {
        return start(new Gateway(context, protocol()), context, address);
    }

    static TcpListener start(Gateway gateway, ListenerContext context, InetSocketAddress address) throws IOException {
        boolean forceDurable = context.config().get(GatewaySettings.AMQP_FORCE_DURABLE);
        int idleTimeoutMs = Math.toIntExact(context.config().get(GatewaySettings.AMQP_IDLE_TIMEOUT));
        return StreamSocket.listen(
                gateway, context, address, link -> new AmqpSocket(gateway, link, forceDurable, idleTimeoutMs));
    }
}

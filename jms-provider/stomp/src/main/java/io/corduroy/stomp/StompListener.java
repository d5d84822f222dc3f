package io.corduroy.stomp;

import io.corduroy.gateway.Gateway;
import io.corduroy.gateway.StreamSocket;
import io.corduroy.server.config.GatewaySettings;
import io.corduroy.server.listener.ListenerContext;
import io.corduroy.server.listener.ListenerService;
import io.corduroy.transport.TcpListener;
import java.io.IOException;
import java.net.InetSocketAddress;

/** Serves {@code stomp.address}. */
public final class StompListener implements ListenerService {
    /** For the service loader. */
    public StompListener() {}

    @Override
    public String protocol() {
        return "stomp";
    }

    @Override
    public TcpListener start(ListenerContext context, InetSocketAddress address) throws IOException {
        return start(new Gateway(context, protocol()), context, address);
    }

    static TcpListener start(Gateway gateway, ListenerContext context, InetSocketAddress address) throws IOException {
        boolean forcePersistent = context.config().get(GatewaySettings.STOMP_FORCE_PERSISTENT);
        int idleTimeoutMs = Math.toIntExact(context.config().get(GatewaySettings.STOMP_IDLE_TIMEOUT));
        ForeignHeaders foreign = new ForeignHeaders();
        return StreamSocket.listen(
                gateway,
                context,
                address,
                link -> new StompSocket(gateway, link, forcePersistent, idleTimeoutMs, foreign));
    }
}

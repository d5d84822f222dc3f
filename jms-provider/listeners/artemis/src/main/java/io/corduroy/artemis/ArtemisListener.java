package io.corduroy.artemis;

import io.corduroy.gateway.Gateway;
import io.corduroy.gateway.StreamSocket;
import io.corduroy.server.listener.ListenerContext;
import io.corduroy.server.listener.ListenerService;
import io.corduroy.transport.PortProtocol;
import java.io.IOException;

/** Serves {@code artemis.address}. */
public final class ArtemisListener implements ListenerService {
    /** For the service loader. */
    public ArtemisListener() {}

    @Override
    public String protocol() {
        return "artemis";
    }

    @Override
    public PortProtocol<?> open(ListenerContext context) throws IOException {
        Gateway gateway = Gateway.of(context, protocol());
        TopologyAnnouncer members = new TopologyAnnouncer(
                context.topology().node(),
                context.topology()::clusterId,
                context.advertised(),
                context.linkOptions().tls().isPresent(),
                context.clockMs());
        TemporaryOwners owners = new TemporaryOwners();
        return StreamSocket.protocol(gateway, context, link -> new CoreSocket(gateway, link, members, owners));
    }
}

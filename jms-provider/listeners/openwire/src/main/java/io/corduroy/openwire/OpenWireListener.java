package io.corduroy.openwire;

import io.corduroy.client.config.CorduroyMetaData;
import io.corduroy.gateway.Gateway;
import io.corduroy.openwire.wire.Command;
import io.corduroy.openwire.wire.Negotiation;
import io.corduroy.openwire.wire.OpenWireCodec;
import io.corduroy.server.config.GatewaySettings;
import io.corduroy.server.listener.ListenerContext;
import io.corduroy.server.listener.ListenerService;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.PortProtocol;
import io.corduroy.transport.RefusalLog;
import io.corduroy.transport.TcpTransport;
import java.io.IOException;
import java.util.function.Function;

/** Serves {@code openwire.address}. */
public final class OpenWireListener implements ListenerService {
    /** Room for an access token as the password. */
    private static final int LOGIN_FRAME_BYTES = 48 << 10;

    /** Room for the headers of the largest message. */
    private static final int HEADER_BYTES = 64 << 10;

    /** For the service loader. */
    public OpenWireListener() {}

    @Override
    public String protocol() {
        return "openwire";
    }

    /** The login has no deadline, because Classic's client logs in only when its connection is first used. */
    @Override
    public PortProtocol<?> open(ListenerContext context) throws IOException {
        Gateway gateway = Gateway.of(context, protocol());
        LinkOptions options = context.linkOptions()
                .withHandshake(0, LOGIN_FRAME_BYTES)
                .withIdle(context.linkOptions().handshake().timeoutMs(), idleTimeoutMs(gateway) / 3);
        return new PortProtocol<>(
                new TcpTransport<>(new OpenWireCodec(maxFrameBytes(gateway)), options),
                context.buffers(),
                context.sockets(),
                acceptor(gateway));
    }

    /** Makes the handlers of a listener's sockets. */
    public static Function<Link<Command>, LinkHandler<Command>> acceptor(Gateway gateway) {
        Command.WireFormatInfo offer =
                Negotiation.offer(idleTimeoutMs(gateway), maxFrameBytes(gateway), CorduroyMetaData.product());
        ProcessConnections siblings = new ProcessConnections();
        RefusalLog refusals = new RefusalLog();
        return link -> new OpenWireSocket(gateway, offer, siblings, refusals, link);
    }

    private static int maxFrameBytes(Gateway gateway) {
        return gateway.maxMessageBytes() + HEADER_BYTES;
    }

    private static int idleTimeoutMs(Gateway gateway) {
        return Math.toIntExact(gateway.config().get(GatewaySettings.OPENWIRE_IDLE_TIMEOUT));
    }
}

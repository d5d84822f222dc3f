package io.corduroy.gateway;

import io.corduroy.server.listener.ListenerContext;
import io.corduroy.server.listener.ListenerService;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.PortProtocol;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Function;

/** The listener of a protocol that runs on any byte stream: a socket, or a WebSocket. */
public interface StreamService extends ListenerService {

    /** Makes the handlers of the streams. */
    Function<Link<ByteBuffer>, LinkHandler<ByteBuffer>> sockets(Gateway gateway);

    @Override
    default PortProtocol<?> open(ListenerContext context) throws IOException {
        Gateway gateway = Gateway.of(context, protocol());
        return StreamSocket.protocol(gateway, context, sockets(gateway));
    }
}

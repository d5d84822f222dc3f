package io.corduroy.gateway.websocket;

import io.corduroy.gateway.Gateway;
import io.corduroy.gateway.StreamService;
import io.corduroy.gateway.StreamSocket;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.GatewaySettings;
import io.corduroy.server.listener.ListenerContext;
import io.corduroy.server.listener.ListenerService;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.PortProtocol;
import io.corduroy.transport.RefusalLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.TreeMap;
import java.util.function.Function;

/** Serves {@code websocket.address}, with the adapters that are on the class path. */
public final class WebSocketListener implements ListenerService {

    /** For the service loader. */
    public WebSocketListener() {}

    @Override
    public String protocol() {
        return "websocket";
    }

    @Override
    public PortProtocol<?> open(ListenerContext context) throws IOException {
        Map<String, Function<Link<ByteBuffer>, LinkHandler<ByteBuffer>>> adapters = new TreeMap<>();
        for (ListenerService service :
                ServiceLoader.load(ListenerService.class, ListenerService.class.getClassLoader())) {
            if (service instanceof StreamService stream) {
                adapters.put(stream.protocol(), stream.sockets(Gateway.of(context, stream.protocol())));
            }
        }
        if (adapters.isEmpty()) {
            throw new ConfigException(
                    "websocket.address needs io.corduroy:corduroy-stomp or corduroy-amqp on the class path; add it or remove the setting");
        }
        Gateway gateway = Gateway.of(context, protocol());
        WebSocketHandler.Shared shared = new WebSocketHandler.Shared(
                gateway, context.config().get(GatewaySettings.WEBSOCKET_ALLOWED_ORIGINS), adapters, new RefusalLog());
        return StreamSocket.protocol(gateway, context, socket -> new WebSocketHandler(shared));
    }
}

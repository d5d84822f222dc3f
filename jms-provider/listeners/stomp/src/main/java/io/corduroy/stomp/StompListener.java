package io.corduroy.stomp;

import io.corduroy.gateway.Gateway;
import io.corduroy.gateway.StreamService;
import io.corduroy.server.config.GatewaySettings;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import java.nio.ByteBuffer;
import java.util.function.Function;

/** Serves {@code stomp.address}. */
public final class StompListener implements StreamService {
    /** For the service loader. */
    public StompListener() {}

    @Override
    public String protocol() {
        return "stomp";
    }

    @Override
    public Function<Link<ByteBuffer>, LinkHandler<ByteBuffer>> sockets(Gateway gateway) {
        boolean forcePersistent = gateway.config().get(GatewaySettings.STOMP_FORCE_PERSISTENT);
        int idleTimeoutMs = Math.toIntExact(gateway.config().get(GatewaySettings.STOMP_IDLE_TIMEOUT));
        return link -> new StompSocket(gateway, link, forcePersistent, idleTimeoutMs);
    }
}

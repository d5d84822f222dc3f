package io.corduroy.amqp;

import io.corduroy.gateway.Gateway;
import io.corduroy.gateway.StreamService;
import io.corduroy.server.config.GatewaySettings;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import java.nio.ByteBuffer;
import java.util.function.Function;

/** Serves {@code amqp.address}. */
public final class AmqpListener implements StreamService {
    /** For the service loader. */
    public AmqpListener() {}

    @Override
    public String protocol() {
        return "amqp";
    }

    @Override
    public Function<Link<ByteBuffer>, LinkHandler<ByteBuffer>> sockets(Gateway gateway) {
        boolean forceDurable = gateway.config().get(GatewaySettings.AMQP_FORCE_DURABLE);
        int idleTimeoutMs = Math.toIntExact(gateway.config().get(GatewaySettings.AMQP_IDLE_TIMEOUT));
        return link -> new AmqpSocket(gateway, link, forceDurable, idleTimeoutMs);
    }
}

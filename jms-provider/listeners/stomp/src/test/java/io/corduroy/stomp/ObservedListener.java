package io.corduroy.stomp;

import io.corduroy.gateway.Gateway;
import io.corduroy.server.listener.ListenerContext;
import io.corduroy.server.listener.ListenerService;
import io.corduroy.transport.PortProtocol;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/** The real listener, with its gateway in reach of tests. The service loader finds this one first. */
public final class ObservedListener implements ListenerService {
    private static final AtomicReference<Gateway> NEWEST = new AtomicReference<>();

    static Gateway newest() {
        return Objects.requireNonNull(NEWEST.get());
    }

    @Override
    public String protocol() {
        return "stomp";
    }

    @Override
    public PortProtocol<?> open(ListenerContext context) throws IOException {
        NEWEST.set(Gateway.of(context, protocol()));
        return new StompListener().open(context);
    }
}

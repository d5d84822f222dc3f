package io.corduroy.gateway;

import io.corduroy.transport.Link;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** The sockets of JMS clients, which log in only at their first use. They have no deadline, so their number is limited. Any thread. */
public final class AwaitedLogins {
    private static final int MIN_SOCKETS = 100;
    private static final String REASON =
            "too many connections have not logged in, and this is the oldest; start connections sooner, or raise listen.max-connections";

    private final Map<Link<?>, Consumer<String>> refusals = new LinkedHashMap<>();
    private final int most;

    AwaitedLogins(int maxConnections) {
        most = Math.max(MIN_SOCKETS, maxConnections / 2);
    }

    /** The refusal gets the reason, on the socket's loop, if the socket has to make room for a newer one. */
    public synchronized void add(Link<?> socket, Consumer<String> refusal) {
        refusals.put(socket, refusal);
        if (refusals.size() > most) {
            Link<?> oldest = refusals.keySet().iterator().next();
            Consumer<String> refuseOldest = Objects.requireNonNull(refusals.remove(oldest));
            oldest.loop().execute(() -> refuseOldest.accept(REASON));
        }
    }

    public synchronized void remove(Link<?> socket) {
        refusals.remove(socket);
    }
}

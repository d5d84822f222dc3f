package io.corduroy.openwire;

import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/** The sockets that have not logged in. They have no deadline, so their number is limited. Any thread. */
final class AwaitedLogins {
    private final Set<OpenWireSocket> sockets = new LinkedHashSet<>();
    private final int most;

    AwaitedLogins(int most) {
        this.most = most;
    }

    /** Returns the oldest socket if it has to make room. */
    synchronized Optional<OpenWireSocket> add(OpenWireSocket socket) {
        sockets.add(socket);
        if (sockets.size() <= most) {
            return Optional.empty();
        }
        OpenWireSocket oldest = sockets.iterator().next();
        sockets.remove(oldest);
        return Optional.of(oldest);
    }

    synchronized void remove(OpenWireSocket socket) {
        sockets.remove(socket);
    }
}

package io.corduroy.openwire;

import io.corduroy.openwire.wire.Command;
import io.corduroy.transport.Link;
import io.corduroy.transport.loop.Cancellable;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** Finds out when a client has read what was written to it, by a heartbeat that it must echo. */
final class HeartbeatBarrier {
    private static final int TIMEOUT_MS = 1_000;

    private final Link<Command> link;
    private final ArrayDeque<Runnable> awaiting = new ArrayDeque<>(0);
    private @Nullable Cancellable timeout;

    /** The client is busy or has no inactivity monitor. It is not waited for again until it sends a heartbeat. */
    private boolean silent;

    HeartbeatBarrier(Link<Command> link) {
        this.link = link;
    }

    /** Runs the action after the echo, or without one if that takes long. */
    void request(Runnable action) {
        if (silent || !link.isOpen() || !link.isWritable()) {
            action.run();
            return;
        }
        awaiting.add(action);
        OpenWireTrace.send(link, new Command.KeepAliveInfo(true));
        if (timeout == null) {
            timeout = link.loop().schedule(TIMEOUT_MS, this::giveUp);
        }
    }

    void onHeartbeat() {
        silent = false;
        if (timeout != null) {
            timeout.cancel();
            awaiting.remove().run();
            timeout = awaiting.isEmpty() ? null : link.loop().schedule(TIMEOUT_MS, this::giveUp);
        }
    }

    void giveUp() {
        silent = true;
        if (timeout != null) {
            timeout.cancel();
            timeout = null;
        }
        while (!awaiting.isEmpty()) {
            awaiting.remove().run();
        }
    }
}

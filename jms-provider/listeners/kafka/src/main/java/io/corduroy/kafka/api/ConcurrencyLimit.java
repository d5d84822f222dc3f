package io.corduroy.kafka.api;

import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiMessage;

/** Runs a few requests at a time, over all connections; the others wait in the order of their arrival. Any thread. */
public final class ConcurrencyLimit {
    private final ArrayDeque<CompletableFuture<Boolean>> waiting = new ArrayDeque<>();
    private int free;

    public ConcurrencyLimit(int maxRunning) {
        this.free = maxRunning;
    }

    /** A handler whose requests pass through here. They must not refer to the socket's buffer. */
    public <Q extends ApiMessage> ApiHandler<Q> before(ApiHandler<Q> handler) {
        return (call, request) -> enter().thenComposeAsync(
                        entered -> handler.handle(call, request), call.session().loop())
                .whenComplete((response, failure) -> leave());
    }

    private synchronized CompletableFuture<Boolean> enter() {
        CompletableFuture<Boolean> turn = new CompletableFuture<>();
        if (free > 0) {
            free--;
            turn.complete(true);
        } else {
            waiting.add(turn);
        }
        return turn;
    }

    private synchronized void leave() {
        if (waiting.isEmpty()) {
            free++;
        } else {
            waiting.remove().complete(true);
        }
    }
}

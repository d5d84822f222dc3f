package io.corduroy.server.admin;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.health.IsolationNotice;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Ends an operator's wait for the cluster as soon as this node is cut off from it. Any thread.
 *
 * @param <T> the result
 */
final class IsolationWatch<T> implements Completion<T> {
    private static final int LOOK_MS = 200;

    private final InternalClients clients;
    private final Supplier<Optional<T>> lastKnown;
    private final Completion<T> completion;
    private final AtomicBoolean ended = new AtomicBoolean();

    /** @param lastKnown the result on a node that is cut off; without one, the request fails */
    IsolationWatch(InternalClients clients, Supplier<Optional<T>> lastKnown, Completion<T> completion) {
        this.clients = clients;
        this.lastKnown = lastKnown;
        this.completion = completion;
    }

    static Failure refusal(IsolationNotice why) {
        return Failure.refused(ErrorCode.RESOURCE_EXHAUSTED, why.refusal());
    }

    /** Starts a request that is safe to abandon, unless the node is cut off already. */
    void run(Consumer<Completion<T>> request) {
        if (clients.standaloneNode().isEmpty()) {
            look();
        }
        if (!ended.get()) {
            request.accept(this);
        }
    }

    private void look() {
        clients.isolation()
                .ifPresent(why -> lastKnown.get().ifPresentOrElse(this::onDone, () -> onFailed(refusal(why))));
        if (!ended.get()) {
            clients.schedule(LOOK_MS, this::look, this);
        }
    }

    @Override
    public void onDone(T result) {
        if (!ended.getAndSet(true)) {
            completion.onDone(result);
        }
    }

    @Override
    public void onFailed(Failure failure) {
        if (!ended.getAndSet(true)) {
            completion.onFailed(failure);
        }
    }
}

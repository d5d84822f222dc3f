package io.corduroy.client.engine.routing;

import io.corduroy.client.engine.AsyncLoop;
import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.client.engine.EngineCalls;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.consumer.ConsumerOptions;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.protocol.routing.VirtualQueue;
import io.corduroy.protocol.value.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/** Binds consumer queues to their virtual topics. */
record VirtualBindings(EngineCalls calls, BrokerCatalog catalog, IntSupplier sessionIds, IntSupplier consumerIds) {
    private static final Set<ErrorCode> LASTING_REFUSALS =
            Set.of(ErrorCode.NOT_AUTHORIZED, ErrorCode.UNSUPPORTED_VERSION, ErrorCode.DESTINATION_UNKNOWN);

    /** Does nothing for other destinations. A queue that exists stays usable even if this user cannot bind it. */
    void ensure(DestinationName name, Completion<?> failed, Runnable next) {
        ensure(name, ConsumerOptions.NONE.withBindsForReader(), failed, next);
    }

    /** The broker refuses this binding if a reader of the queue may not read the topic. The send proceeds without it. */
    void ensureForSend(DestinationName name, Completion<?> failed, Runnable next) {
        ensure(name, ConsumerOptions.NONE, failed, next);
    }

    private void ensure(DestinationName name, ConsumerOptions options, Completion<?> failed, Runnable next) {
        Optional<VirtualQueue> virtual = ForeignName.virtualQueue(name);
        if (virtual.isEmpty()) {
            next.run();
            return;
        }
        catalog.exists(
                name,
                failed.after(existed -> bind(virtual.get(), options, Completion.of(bound -> next.run(), failure -> {
                    boolean withheld = !options.bindsForReader() && failure.code() == ErrorCode.SUBSCRIPTION_CONFLICT;
                    if (!withheld && (!existed || !isLasting(failure))) {
                        failed.onFailed(failure);
                        return;
                    }
                    NameProblems.warn(
                            name,
                            "receives its virtual topic's messages only if it was bound earlier: " + failure.text());
                    next.run();
                }))));
    }

    static boolean isLasting(Failure refusal) {
        return LASTING_REFUSALS.contains(refusal.code());
    }

    private void bind(VirtualQueue virtual, ConsumerOptions options, Completion<Nothing> completion) {
        BiConsumer<DestinationName, Runnable> create = (name, next) -> calls.<Integer>callInterruptibly(
                (engine, reply) -> engine.openDestination(name, true, reply),
                completion.after(partition -> next.run()));
        AsyncLoop.forEach(
                List.of(virtual.topic(), virtual.queue()), create, () -> subscribe(virtual, options, completion));
    }

    /** Opens and closes a consumer without credit, which leaves the durable subscription behind. */
    private void subscribe(VirtualQueue virtual, ConsumerOptions options, Completion<Nothing> completion) {
        int sessionId = sessionIds.getAsInt();
        Consumer<Completion<Nothing>> open = opened -> {
            ConsumerSpec spec = new ConsumerSpec(
                    consumerIds.getAsInt(),
                    sessionId,
                    virtual.topic(),
                    virtual.binding(),
                    "",
                    Mode.SHARED,
                    0,
                    1,
                    options.map());
            calls.call((engine, reply) -> engine.openConsumer(spec, reply), opened);
        };
        BiConsumer<ClientEngine, Completion<Nothing>> close = (engine, reply) -> engine.closeSession(sessionId, reply);
        Completion<Nothing> closing = Completion.of(
                opened -> calls.call(close, completion),
                failure -> calls.call(close, completion.after(closed -> completion.onFailed(failure))));
        calls.run(
                engine -> engine.openSession(sessionId),
                completion.after(done -> ReopenOnDeletion.run(calls, virtual.topic(), open, closing)));
    }
}

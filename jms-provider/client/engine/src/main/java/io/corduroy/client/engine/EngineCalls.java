package io.corduroy.client.engine;

import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * How an operation of several steps reaches an engine. On the engine's thread the calls are {@linkplain #direct direct}. The JMS
 * client waits for each call and completes it on the application's thread, so there one operation can span several engines.
 */
public interface EngineCalls {
    /** Makes a request. The completion may run before this returns. */
    <T> void call(BiConsumer<ClientEngine, Completion<T>> request, Completion<T> completion);

    /** Makes a request during which the whole operation may be abandoned, because nothing is left to clean up. */
    default <T> void callInterruptibly(BiConsumer<ClientEngine, Completion<T>> request, Completion<T> completion) {
        call(request, completion);
    }

    /** Reads what the engine knows without asking the broker. */
    default <T> void read(Function<ClientEngine, T> getter, Completion<T> completion) {
        call((engine, reply) -> reply.onDone(getter.apply(engine)), completion);
    }

    /** Runs a command that has no response. */
    default void run(Consumer<ClientEngine> command, Completion<Nothing> completion) {
        call(
                (engine, reply) -> {
                    command.accept(engine);
                    reply.onDone(Nothing.NOTHING);
                },
                completion);
    }

    /** For callers on the engine's thread. Never blocks. */
    static EngineCalls direct(ClientEngine engine) {
        return new EngineCalls() {
            @Override
            public <T> void call(BiConsumer<ClientEngine, Completion<T>> request, Completion<T> completion) {
                request.accept(engine, completion);
            }
        };
    }
}

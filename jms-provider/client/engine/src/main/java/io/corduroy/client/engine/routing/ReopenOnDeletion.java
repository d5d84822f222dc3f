package io.corduroy.client.engine.routing;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.EngineCalls;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.ErrorCode;
import java.util.function.Consumer;

/** Repeats an operation once if its destination was deleted, and possibly re-created, since it was resolved. */
final class ReopenOnDeletion {
    private ReopenOnDeletion() {}

    static <T> void run(
            EngineCalls calls, DestinationName name, Consumer<Completion<T>> attempt, Completion<T> completion) {
        attempt.accept(Completion.of(completion::onDone, failure -> {
            if (name.kind().isTemporary() || failure.code() != ErrorCode.DESTINATION_UNKNOWN) {
                completion.onFailed(failure);
                return;
            }
            calls.run(
                    engine -> engine.invalidateDestination(name), completion.after(done -> attempt.accept(completion)));
        }));
    }
}

package io.corduroy.client.routing;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.EngineCalls;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.client.link.PendingResponse;
import jakarta.jms.JMSException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Waits for each request of an operation, and continues the operation on the application's thread. */
record BlockingCalls(ConnectionCore core) implements EngineCalls {

    /** Carries an exception that no {@link Failure} stands for, such as that of an interrupt, out of the operation. */
    private static final class Abandoned extends RuntimeException {
        final JMSException reason;

        Abandoned(JMSException reason) {
            this.reason = reason;
        }
    }

    /** Runs an operation that uses these calls. */
    static <T> T resultOf(Consumer<Completion<T>> operation) throws JMSException {
        PendingResponse<T> result = new PendingResponse<>();
        try {
            operation.accept(result);
        } catch (Abandoned e) {
            throw e.reason;
        }
        return result.await();
    }

    /** Runs a blocking step within {@link #resultOf}. */
    static <T> void complete(ConnectionCore.Attempt<T> step, Completion<T> completion) {
        try {
            completion.onDone(step.run());
        } catch (JMSException e) {
            Failure failure = JmsExceptions.failureOf(e);
            JMSException restored = JmsExceptions.of(failure);
            if (restored.getClass() != e.getClass() || !restored.getErrorCode().equals(e.getErrorCode())) {
                throw new Abandoned(e);
            }
            completion.onFailed(failure);
        }
    }

    @Override
    public <T> void call(BiConsumer<ClientEngine, Completion<T>> request, Completion<T> completion) {
        complete(() -> core.ask(request), completion);
    }

    @Override
    public <T> void callInterruptibly(BiConsumer<ClientEngine, Completion<T>> request, Completion<T> completion) {
        complete(() -> core.askInterruptibly(request), completion);
    }
}

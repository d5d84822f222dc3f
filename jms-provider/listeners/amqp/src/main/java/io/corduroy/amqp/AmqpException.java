package io.corduroy.amqp;

import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.transport.ErrorCondition;
import org.jspecify.annotations.Nullable;

/** A client's mistake, with the condition that reports it. */
final class AmqpException extends Exception {
    private static final long serialVersionUID = 1;

    final transient ErrorCondition error;

    AmqpException(Symbol condition, @Nullable String description) {
        super(description, null, false, false);
        error = AmqpErrors.of(condition, String.valueOf(description));
    }
}

package io.corduroy.amqp;

import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.value.ErrorCode;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.transactions.TransactionErrors;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.ConnectionError;
import org.apache.qpid.protonj2.types.transport.ErrorCondition;
import org.apache.qpid.protonj2.types.transport.LinkError;

/** Turns failures into error conditions. */
final class AmqpErrors {
    /** So that an error fits the smallest frame that a client may ask for. */
    private static final int MAX_DESCRIPTION_BYTES = 300;

    private AmqpErrors() {}

    static ErrorCondition of(Symbol condition, String description) {
        byte[] text = description.getBytes(StandardCharsets.UTF_8);
        return new ErrorCondition(
                condition, new String(text, 0, Math.min(text.length, MAX_DESCRIPTION_BYTES), StandardCharsets.UTF_8));
    }

    /** Such a failure ends the connection instead of one request, whose outcome may be unknown. */
    static boolean isOfConnection(Failure failure) {
        return failure.kind() != Failure.Kind.REFUSED || failure.code().passes();
    }

    static ErrorCondition of(Failure failure) {
        ErrorCondition error = of(conditionOf(failure), failure.text());
        return failure.code() != ErrorCode.CLIENT_ID_IN_USE
                ? error
                : new ErrorCondition(
                        AmqpError.INVALID_FIELD,
                        error.getDescription(),
                        Map.of(Symbol.valueOf("invalid-field"), Symbol.valueOf("container-id")));
    }

    private static Symbol conditionOf(Failure failure) {
        return switch (failure.code()) {
            case AUTHENTICATION_FAILED, NOT_AUTHORIZED -> AmqpError.UNAUTHORIZED_ACCESS;
            case DESTINATION_UNKNOWN, SUBSCRIPTION_UNKNOWN -> AmqpError.NOT_FOUND;
            case IN_USE, SUBSCRIPTION_CONFLICT -> AmqpError.RESOURCE_LOCKED;
            case RESOURCE_EXHAUSTED, SEND_BLOCKED -> AmqpError.RESOURCE_LIMIT_EXCEEDED;
            case MESSAGE_TOO_LARGE -> LinkError.MESSAGE_SIZE_EXCEEDED;
            case TRANSACTION_ROLLED_BACK -> TransactionErrors.TRANSACTION_ROLLBACK;
            case INVALID_SELECTOR, INVALID_ARGUMENT, DESTINATION_CONFLICT -> AmqpError.INVALID_FIELD;
            default -> isOfConnection(failure) ? ConnectionError.CONNECTION_FORCED : AmqpError.INTERNAL_ERROR;
        };
    }
}

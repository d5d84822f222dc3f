package io.corduroy.kafka.api;

import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.listener.RequestFailure;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Translates failures to Kafka's error codes. */
public final class KafkaErrors {

    private static final Logger LOG = LoggerFactory.getLogger(KafkaErrors.class);
    private static final int MAX_TEXT_LENGTH = 2_000;

    private KafkaErrors() {}

    /** The error of a request about a topic. */
    public static Errors of(ErrorCode code) {
        return switch (code) {
            case NOT_LEADER, PARTITION_FAILED, SHUTTING_DOWN -> Errors.NOT_LEADER_OR_FOLLOWER;
            case NOT_AUTHORIZED -> Errors.TOPIC_AUTHORIZATION_FAILED;
            case AUTHENTICATION_FAILED -> Errors.SASL_AUTHENTICATION_FAILED;
            case DESTINATION_UNKNOWN -> Errors.UNKNOWN_TOPIC_OR_PARTITION;
            case DESTINATION_CONFLICT -> Errors.INVALID_TOPIC_EXCEPTION;
            case MESSAGE_TOO_LARGE -> Errors.MESSAGE_TOO_LARGE;
            case RESOURCE_EXHAUSTED -> Errors.KAFKA_STORAGE_ERROR; // clients retry it
            case INVALID_ARGUMENT -> Errors.INVALID_REQUEST;
            case IN_USE -> Errors.POLICY_VIOLATION;
            case UNSUPPORTED_VERSION -> Errors.UNSUPPORTED_VERSION;
            default -> Errors.UNKNOWN_SERVER_ERROR;
        };
    }

    /** The error and message of a {@link RequestFailure} or an {@link ApiException}. Anything else is a bug and is logged. */
    public static ApiError of(Throwable failure) {
        Throwable cause = cause(failure);
        String text = String.valueOf(cause.getMessage());
        text = text.substring(0, Math.min(text.length(), MAX_TEXT_LENGTH));
        if (cause instanceof RequestFailure rejected) {
            return new ApiError(of(rejected.code()), text);
        }
        if (cause instanceof ApiException) {
            return new ApiError(Errors.forException(cause), text);
        }
        LOG.error("a Kafka request failed", cause);
        return new ApiError(Errors.UNKNOWN_SERVER_ERROR, "internal error; see the server log");
    }

    /** Whether the broker rejected a request with this code. */
    public static boolean is(Throwable failure, ErrorCode code) {
        return cause(failure) instanceof RequestFailure rejected && rejected.code() == code;
    }

    private static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException
                ? Objects.requireNonNullElse(failure.getCause(), failure)
                : failure;
    }
}

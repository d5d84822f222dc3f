package io.corduroy.http;

import io.corduroy.client.engine.Failure;
import io.corduroy.http.transport.HttpRefusals;
import io.corduroy.http.transport.Response;
import io.corduroy.protocol.value.ErrorCode;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Ends a request with an error response. */
final class ApiException extends RuntimeException {
    private final int status;
    private final String code;
    private final boolean ofCaller;

    ApiException(int status, String code, @Nullable String message) {
        this(status, code, message, status == 401);
    }

    private ApiException(int status, String code, @Nullable String message, boolean ofCaller) {
        super(message, null, false, false);
        this.ofCaller = ofCaller;
        this.status = status;
        this.code = code;
    }

    ApiException(ErrorCode code, @Nullable String message) {
        this(statusOf(code), code.name(), message);
    }

    /** The caller is not served, whatever the operation and their rights. */
    static ApiException forbidden(String code, String message) {
        return new ApiException(403, code, message, true);
    }

    static ApiException invalid(@Nullable String message) {
        return new ApiException(ErrorCode.INVALID_ARGUMENT, message);
    }

    static ApiException of(Failure failure) {
        return failure.kind() == Failure.Kind.REFUSED
                ? new ApiException(failure.code(), failure.text())
                : outcomeUnknown(failure.text());
    }

    static ApiException outcomeUnknown(String message) {
        return new ApiException(504, "OUTCOME_UNKNOWN", message);
    }

    String code() {
        return code;
    }

    int status() {
        return status;
    }

    /** Why the caller was refused; empty if it was only the operation. */
    Optional<HttpRefusals.Cause> refusal() {
        return ofCaller
                ? Optional.of(status == 401 ? HttpRefusals.Cause.LOGIN_FAILED : HttpRefusals.Cause.FORBIDDEN_REQUEST)
                : Optional.empty();
    }

    Response response() {
        return Json.response(status, Json.object("code", code, "message", String.valueOf(getMessage())));
    }

    private static int statusOf(ErrorCode code) {
        return switch (code) {
            case INVALID_ARGUMENT, INVALID_SELECTOR -> 400;
            case AUTHENTICATION_FAILED -> 401;
            case NOT_AUTHORIZED -> 403;
            case DESTINATION_UNKNOWN, SUBSCRIPTION_UNKNOWN, TRANSACTION_UNKNOWN, DELIVERY_UNKNOWN -> 404;
            case MESSAGE_TOO_LARGE -> 413;
            case INTERNAL, PROTOCOL -> 500;
            case RESOURCE_EXHAUSTED, NOT_LEADER, PARTITION_FAILED, SHUTTING_DOWN -> 503;
            default -> 409;
        };
    }
}

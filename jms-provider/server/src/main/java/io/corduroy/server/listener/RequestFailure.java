package io.corduroy.server.listener;

import io.corduroy.protocol.value.ErrorCode;

/** The broker rejected a request of a {@link NativeSession}, or its outcome is unknown. */
public final class RequestFailure extends RuntimeException {

    private final ErrorCode code;

    /** Has no stack trace: it is an expected result. */
    public RequestFailure(ErrorCode code, String text) {
        super(text, null, false, false);
        this.code = code;
    }

    /** With a code that {@linkplain ErrorCode#passes() is transient}, the request may have been executed. */
    public ErrorCode code() {
        return code;
    }
}

package io.corduroy.broker.attachment;

import io.corduroy.protocol.value.ErrorCode;

/** A rejected request. */
public final class RequestRefused extends Exception {
    private static final long serialVersionUID = 1L;
    public final ErrorCode code;

    public RequestRefused(ErrorCode code, String text) {
        super(text);
        this.code = code;
    }

    public static RequestRefused invalid(String text) {
        return new RequestRefused(ErrorCode.INVALID_ARGUMENT, text);
    }
}

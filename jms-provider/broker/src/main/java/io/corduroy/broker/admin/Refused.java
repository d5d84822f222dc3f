package io.corduroy.broker.admin;

import io.corduroy.protocol.ErrorCode;

/** A rejected request. */
final class Refused extends Exception {
    private static final long serialVersionUID = 1L;
    final ErrorCode code;

    Refused(ErrorCode code, String text) {
        super(text);
        this.code = code;
    }
}

package io.corduroy.server.mirror;

import io.corduroy.protocol.value.ErrorCode;
import java.io.IOException;

/** The source has refused a login or a request, or could not be reached. */
public final class SourceRefusedException extends IOException {

    private static final long serialVersionUID = 1;

    private final ErrorCode code;

    SourceRefusedException(ErrorCode code, String text) {
        super(text);
        this.code = code;
    }

    /** The source's reason, or {@link ErrorCode#INTERNAL} if it gave none. */
    public ErrorCode code() {
        return code;
    }
}

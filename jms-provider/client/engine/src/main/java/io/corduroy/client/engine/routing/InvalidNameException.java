package io.corduroy.client.engine.routing;

import io.corduroy.client.engine.Failure;

/** A name that cannot be interpreted. It leaves this package as a {@link Failure}. */
final class InvalidNameException extends Exception {
    InvalidNameException(String message) {
        super(message);
    }

    Failure failure() {
        return Failure.invalidName(String.valueOf(getMessage()));
    }
}

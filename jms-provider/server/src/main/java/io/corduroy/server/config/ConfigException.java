package io.corduroy.server.config;

/** A configuration that cannot be used. The message says where, which key, which value, and what is allowed. */
public final class ConfigException extends RuntimeException {

    /**
     * Creates an exception without a cause.
     *
     * @param message the location, the problem and the allowed values
     */
    public ConfigException(String message) {
        super(message);
    }

    /**
     * Creates an exception with a cause.
     *
     * @param message the location, the problem and the allowed values
     * @param cause what was caught
     */
    public ConfigException(String message, Throwable cause) {
        super(message, cause);
    }
}

package io.corduroy.cli.command;

import io.corduroy.server.config.ValueType;
import picocli.CommandLine.TypeConversionException;

/**
 * A duration argument: {@code 250ms}, {@code 10s}, {@code 5m}.
 *
 * @param ms in milliseconds
 */
public record DurationArgument(long ms) {

    public static final DurationArgument ZERO = new DurationArgument(0);

    /** The converter that {@code Main} registers for options and parameters of this type. */
    public static DurationArgument parse(String text) {
        return ValueType.parseDuration(text)
                .map(DurationArgument::new)
                .orElseThrow(() -> new TypeConversionException("\"" + text
                        + "\" is not a duration; write a number and a unit of ms, s, m, h or d, such as 10s"));
    }
}

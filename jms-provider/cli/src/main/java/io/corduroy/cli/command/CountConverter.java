package io.corduroy.cli.command;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads a number of messages. A negative one would do nothing and report success. */
public final class CountConverter implements ITypeConverter<Integer> {

    @Override
    public Integer convert(String text) {
        if (!text.matches("\\+?\\d{1,10}") || Long.parseLong(text) > Integer.MAX_VALUE) {
            throw new TypeConversionException("'" + text + "' is not a number from 0 to " + Integer.MAX_VALUE);
        }
        return Integer.valueOf(text);
    }
}

package io.corduroy.cli.message;

import java.util.Locale;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * A message property, typed as {@code NAME=VALUE} or {@code NAME:TYPE=VALUE}.
 *
 * @param name the property's name
 * @param value a string, boolean or number
 */
record PropertyArgument(String name, Object value) {

    static final String TYPES = "string, boolean, byte, short, int, long, float, double";

    static final class Converter implements ITypeConverter<PropertyArgument> {
        @Override
        public PropertyArgument convert(String text) {
            int equals = text.indexOf('=');
            if (equals < 1) {
                throw new TypeConversionException("\"" + text + "\" is not NAME=VALUE or NAME:TYPE=VALUE");
            }
            String value = text.substring(equals + 1);
            int colon = text.lastIndexOf(':', equals);
            if (colon < 0) {
                return new PropertyArgument(text.substring(0, equals), inferred(value));
            }
            String type = text.substring(colon + 1, equals).toLowerCase(Locale.ROOT);
            try {
                return new PropertyArgument(text.substring(0, colon), typed(type, value));
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException("\"" + value + "\" is not a valid " + type);
            }
        }
    }

    /** Converts only values that read back as the same text. */
    private static Object inferred(String text) {
        if (text.equals("true") || text.equals("false")) {
            return Boolean.valueOf(text);
        }
        return text.matches("0|-?[1-9]\\d{0,17}") ? Long.valueOf(text) : text;
    }

    private static Object typed(String type, String text) {
        return switch (type) {
            case "string" -> text;
            case "boolean" -> {
                if (!text.matches("(?i)true|false")) {
                    throw new IllegalArgumentException(text);
                }
                yield Boolean.valueOf(text);
            }
            case "byte" -> Byte.valueOf(text);
            case "short" -> Short.valueOf(text);
            case "int" -> Integer.valueOf(text);
            case "long" -> Long.valueOf(text);
            case "float" -> Float.valueOf(text);
            case "double" -> Double.valueOf(text);
            default -> throw new TypeConversionException("unknown property type \"" + type + "\"; allowed: " + TYPES);
        };
    }
}

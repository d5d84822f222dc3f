package io.corduroy.server.trace;

import io.corduroy.server.text.Printable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Writes a decoded frame as one line, such as {@code Credit(partition=1 consumerId=2 add=500)}. It shows numbers, flags that are
 * set, enums and the sizes of buffers. Text appears only if its field is listed, and maps and arrays never do, so a new field cannot
 * reveal a body or a credential. Any thread.
 */
public final class FrameText {
    private static final int MAX_TEXT_CHARS = 128;
    private static final int MAX_ELEMENTS = 8;
    private static final int MAX_VALUES = 128;

    /** The links between the elements of Kafka's collections. */
    private static final Set<String> LINKS = Set.of("prev", "next");

    private static final ClassValue<List<Property>> PROPERTIES = new ClassValue<>() {
        @Override
        protected List<Property> computeValue(Class<?> type) {
            return propertiesOf(type);
        }
    };

    /** @param presence tells an absent number from 0, if the class can */
    private record Property(String name, Method getter, Optional<Method> presence) {}

    private final String packagePrefix;
    private final Set<String> texts;
    private final UnaryOperator<Object> simplified;

    /**
     * Describes one protocol.
     *
     * @param packagePrefix of the classes whose fields are shown
     * @param texts the names of the fields that hold neither a part of a message nor a credential
     * @param simplified replaces a value before it is shown
     */
    public FrameText(String packagePrefix, Set<String> texts, UnaryOperator<Object> simplified) {
        this.packagePrefix = packagePrefix;
        this.texts = Set.copyOf(texts);
        this.simplified = simplified;
    }

    /** The frame's line. Long texts, long lists and large frames are cut short. */
    public String of(Object frame) {
        return new Line().structure(frame);
    }

    /** Quotes a client's text, so that it cannot pose as another field or line. */
    public static String quoted(String text) {
        String start = text.substring(0, Math.min(text.length(), MAX_TEXT_CHARS));
        return '"'
                + Printable.line(start.replace("\\", "\\\\").replace("\"", "\\\""))
                + (start.length() < text.length() ? "\"..." : "\"");
    }

    /** Each method returns an empty string for what is left out. */
    private final class Line {
        private int valuesLeft = MAX_VALUES;

        String structure(Object owner) {
            StringJoiner fields = new StringJoiner(" ", "(", ")").setEmptyValue("");
            for (Property property : PROPERTIES.get(owner.getClass())) {
                if (valuesLeft <= 0) {
                    fields.add("...");
                    break;
                }
                String shown = value(property.name(), read(property, owner));
                if (!shown.isEmpty()) {
                    fields.add(property.name() + "=" + shown);
                }
            }
            return owner.getClass().getSimpleName() + fields;
        }

        private String value(String name, @Nullable Object field) {
            if (field == null) {
                return "";
            }
            valuesLeft--;
            Object value = simplified.apply(field);
            if (value instanceof Boolean flag) {
                return flag ? "true" : "";
            } else if (value instanceof Number || value instanceof Enum<?>) {
                return value.toString();
            } else if (value instanceof ByteBuffer bytes) {
                return bytes.remaining() + "B";
            } else if (value instanceof Optional<?> optional) {
                return value(name, optional.orElse(null));
            } else if (value instanceof Collection<?> elements) {
                return list(name, elements);
            } else if (value instanceof String text) {
                return texts.contains(name) && !text.isEmpty() ? quoted(text) : "";
            }
            boolean isStructure =
                    !(value instanceof Map<?, ?>) && value.getClass().getName().startsWith(packagePrefix);
            return isStructure ? structure(value) : "";
        }

        private String list(String name, Collection<?> elements) {
            StringJoiner list = new StringJoiner(" ", "[", "]").setEmptyValue("");
            int shownCount = 0;
            for (Object element : elements) {
                String shown = shownCount < MAX_ELEMENTS && valuesLeft > 0 ? value(name, element) : "";
                if (shown.isEmpty()) {
                    list.add("... " + elements.size() + " in all");
                    break;
                }
                list.add(shown);
                shownCount++;
            }
            return list.toString();
        }
    }

    private static @Nullable Object read(Property property, Object owner) {
        try {
            boolean absent = property.presence().isPresent()
                    && Boolean.FALSE.equals(property.presence().get().invoke(owner));
            return absent ? null : property.getter().invoke(owner);
        } catch (ReflectiveOperationException e) {
            return null; // tracing must not end a connection
        }
    }

    /** The fields that have a public getter, in the style of a record or a bean. */
    private static List<Property> propertiesOf(Class<?> type) {
        List<Property> properties = new ArrayList<>();
        for (Field field : type.getDeclaredFields()) {
            String name = field.getName();
            if (!Modifier.isStatic(field.getModifiers()) && (type.isRecord() || !LINKS.contains(name))) {
                String suffix = Character.toUpperCase(name.charAt(0)) + name.substring(1);
                method(type, name)
                        .or(() -> method(type, "get" + suffix))
                        .or(() -> method(type, "is" + suffix))
                        .ifPresent(getter -> properties.add(new Property(
                                name, getter, type.isRecord() ? Optional.empty() : method(type, "has" + suffix))));
            }
        }
        return List.copyOf(properties);
    }

    private static Optional<Method> method(Class<?> type, String name) {
        try {
            return Optional.of(type.getMethod(name));
        } catch (NoSuchMethodException e) {
            return Optional.empty();
        }
    }
}

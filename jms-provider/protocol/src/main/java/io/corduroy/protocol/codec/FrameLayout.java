package io.corduroy.protocol.codec;

import io.corduroy.protocol.frame.Frame;
import io.corduroy.transport.codec.MalformedFrameException;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes a frame by reflection on its record. The components are written in their order, each with the
 * {@linkplain FieldType#defaultFor default encoding} of its Java type. {@link FrameLayouts} declares the exceptions.
 *
 * <p>Thread-safe once it is configured and published.
 */
final class FrameLayout {

    private enum Presence {
        REQUIRED,
        OPTIONAL,
        STRICTLY_OPTIONAL,
        NOT_ENCODED
    }

    private final Constructor<? extends Frame> constructor;
    private final Field[] fields;

    FrameLayout(Class<? extends Frame> frameClass) {
        RecordComponent[] components = frameClass.getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        fields = new Field[components.length];
        for (int i = 0; i < components.length; i++) {
            types[i] = components[i].getType();
            fields[i] = new Field(components[i]);
        }
        try {
            constructor = frameClass.getConstructor(types);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(frameClass + " is not a public record", e);
        }
    }

    /** Gives a field another encoding than the default of its Java type. */
    FrameLayout with(String name, FieldType type) {
        field(name).type = type;
        return this;
    }

    /** Lets the frame end before a field, which then has the default value. No required field may follow. */
    FrameLayout optional(String name, Object defaultValue) {
        return setPresence(name, Presence.OPTIONAL, defaultValue);
    }

    /** Like {@link #optional}, but a frame that ends with the default value, a zero byte, is malformed. */
    FrameLayout strictlyOptional(String name, Object defaultValue) {
        return setPresence(name, Presence.STRICTLY_OPTIONAL, defaultValue);
    }

    /** Keeps a field off the wire. A frame that arrives over a socket has the given value. */
    FrameLayout notEncoded(String name, Object value) {
        return setPresence(name, Presence.NOT_ENCODED, value);
    }

    void write(Frame frame, FieldWriter out) {
        int end = fields.length;
        while (end > 0 && fields[end - 1].canBeOmitted(frame)) {
            end--;
        }
        for (int i = 0; i < end; i++) {
            Field field = fields[i];
            if (field.presence != Presence.NOT_ENCODED) {
                field.type().write(out, field.component.getName(), field.valueIn(frame));
            }
        }
    }

    Frame read(FieldReader in) throws MalformedFrameException {
        Object[] values = new Object[fields.length];
        for (int i = 0; i < fields.length; i++) {
            Field field = fields[i];
            values[i] = field.isNextIn(in)
                    ? field.type().read(in, field.component.getName(), field.component.getType())
                    : Objects.requireNonNull(field.defaultValue);
        }
        try {
            return constructor.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw failure(e);
        }
    }

    private FrameLayout setPresence(String name, Presence presence, Object defaultValue) {
        Field field = field(name);
        field.presence = presence;
        field.defaultValue = defaultValue;
        return this;
    }

    private Field field(String name) {
        for (Field field : fields) {
            if (field.component.getName().equals(name)) {
                return field;
            }
        }
        throw new IllegalStateException(constructor.getName() + " has no component " + name);
    }

    /** Reflection wraps errors too, but the event loop must see an {@link OutOfMemoryError} as what it is. */
    private static IllegalStateException failure(ReflectiveOperationException e) {
        if (e.getCause() instanceof Error error) {
            throw error;
        }
        return new IllegalStateException("cannot access the record of a frame", e);
    }

    private static final class Field {
        final RecordComponent component;
        Presence presence = Presence.REQUIRED;

        @Nullable
        FieldType type;

        @Nullable
        Object defaultValue;

        Field(RecordComponent component) {
            this.component = component;
            this.type = FieldType.defaultFor(component.getType());
        }

        FieldType type() {
            if (type == null) {
                throw new IllegalStateException("FrameLayouts gives no field type for " + component);
            }
            return type;
        }

        boolean isNextIn(FieldReader in) {
            return switch (presence) {
                case REQUIRED -> true;
                case OPTIONAL -> in.remaining() > 0;
                case STRICTLY_OPTIONAL -> in.remaining() > 1 || in.hasNonZeroField();
                case NOT_ENCODED -> false;
            };
        }

        /** Whether the frame may end before this field, provided that all later fields are omitted. */
        boolean canBeOmitted(Frame frame) {
            return presence == Presence.NOT_ENCODED
                    || (presence != Presence.REQUIRED && valueIn(frame).equals(defaultValue));
        }

        Object valueIn(Frame frame) {
            try {
                return component.getAccessor().invoke(frame);
            } catch (ReflectiveOperationException e) {
                throw failure(e);
            }
        }
    }
}

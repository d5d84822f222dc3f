package io.corduroy.ra.wildfly;

import java.lang.reflect.Field;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The fields of an object of WildFly that has no accessors, or whose class this module cannot see. */
record Fields(Class<?> type, @Nullable Object owner) {

    static Fields of(Object owner) {
        return new Fields(owner.getClass(), owner);
    }

    <T> T get(String name, Class<T> valueType) {
        return valueType.cast(Objects.requireNonNull(read(name), name));
    }

    /** An unset attribute is null in a descriptor and empty in an annotation. This returns both as empty. */
    String text(String name) {
        return Objects.toString(read(name), "");
    }

    void set(String name, String value) {
        try {
            field(name).set(owner, value);
        } catch (ReflectiveOperationException e) {
            throw unsupported(e);
        }
    }

    private @Nullable Object read(String name) {
        try {
            return field(name).get(owner);
        } catch (ReflectiveOperationException e) {
            throw unsupported(e);
        }
    }

    private Field field(String name) throws NoSuchFieldException {
        Field field = type.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    private IllegalStateException unsupported(ReflectiveOperationException cause) {
        return new IllegalStateException(
                "the Corduroy extension does not support this version of WildFly: " + type + " has changed", cause);
    }
}

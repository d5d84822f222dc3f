package io.corduroy.ra.inbound;

import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What the server tells about a bean. TomEE 8 has the interfaces of Connectors 1.6, which lack these methods. */
final class BeanIdentity {

    private BeanIdentity() {}

    static Optional<String> name(MessageEndpointFactory endpoints) {
        return ask(() -> endpoints.getActivationName());
    }

    static Optional<Class<?>> type(MessageEndpointFactory endpoints) {
        return ask(() -> endpoints.getEndpointClass());
    }

    /** Callers pass a lambda, because a method reference would fail to link before this method runs. */
    private static <T> Optional<T> ask(Supplier<@Nullable T> method) {
        try {
            return Optional.ofNullable(method.get());
        } catch (NoSuchMethodError | AbstractMethodError e) {
            return Optional.empty();
        }
    }
}

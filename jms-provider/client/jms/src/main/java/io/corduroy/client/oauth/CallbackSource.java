package io.corduroy.client.oauth;

import io.corduroy.protocol.value.AccessTokens;
import jakarta.jms.JMSSecurityException;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Gets tokens from the application's code. */
record CallbackSource(TokenCallback callback) implements TokenSource {
    /** One instance per class, so that factories with the same option share their tokens. */
    private static final ClassValue<TokenCallback> INSTANCES = new ClassValue<>() {
        @Override
        protected TokenCallback computeValue(Class<?> type) {
            try {
                return type.asSubclass(TokenCallback.class).getConstructor().newInstance();
            } catch (ReflectiveOperationException | ClassCastException e) {
                throw new IllegalArgumentException(
                        "option oauth.tokenProvider: cannot create " + type.getName()
                                + "; it must implement CorduroyTokenProvider and have a public constructor without arguments",
                        e);
            }
        }
    };

    static CallbackSource ofClass(String name) {
        Class<?> type = load(name, Thread.currentThread().getContextClassLoader())
                .or(() -> load(name, CallbackSource.class.getClassLoader()))
                .orElseThrow(() -> new IllegalArgumentException("option oauth.tokenProvider: class "
                        + AccessTokens.masked(name) + " is not on the class path"));
        return new CallbackSource(INSTANCES.get(type));
    }

    private static Optional<Class<?>> load(String name, @Nullable ClassLoader loader) {
        try {
            return Optional.of(Class.forName(name, false, loader));
        } catch (ClassNotFoundException e) {
            return Optional.empty();
        }
    }

    @Override
    public AccessToken fetch(long nowMs) throws TokenException {
        String token;
        try {
            token = callback.token();
        } catch (JMSSecurityException e) {
            throw TokenException.refusal(describe(e));
        } catch (Exception e) {
            throw TokenException.outage(describe(e));
        }
        if (token == null || token.isBlank()) {
            throw TokenException.outage("the token provider returned none");
        }
        return AccessToken.of(token, null, nowMs);
    }

    /** Without the message, which may quote a request with its secret. */
    private static String describe(Exception failure) {
        return "the token provider threw " + failure.getClass().getName()
                + Stream.of(failure.getStackTrace())
                        .findFirst()
                        .map(place -> " at " + place)
                        .orElse("");
    }
}

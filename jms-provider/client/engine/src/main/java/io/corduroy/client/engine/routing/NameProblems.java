package io.corduroy.client.engine.routing;

import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.DestinationName;
import io.corduroy.transport.loop.Log;

/** Errors and warnings about destination names. */
final class NameProblems {
    private static final Log LOG = Log.of(NameProblems.class);
    private static final int MAX_WARNINGS = 1_000;
    private static final NameCache<Warning, Boolean> WARNED = new NameCache<>(MAX_WARNINGS);

    private record Warning(DestinationName name, String text) {}

    /** A step that may refuse a name. */
    interface Step<T> {
        void accept(T value) throws InvalidNameException;
    }

    private NameProblems() {}

    /** Like {@link Completion#after}; a refused name also fails the completion. */
    static <T> Completion<T> checking(Completion<?> completion, Step<T> next) {
        return completion.after(value -> {
            try {
                next.accept(value);
            } catch (InvalidNameException e) {
                completion.onFailed(e.failure());
            }
        });
    }

    static InvalidNameException unsupported(DestinationName name, String reason) {
        return new InvalidNameException(name + " is not supported: " + reason);
    }

    /** Logs once per JVM, because frameworks open a connection for each message. */
    static void warn(DestinationName name, String text) {
        if (!WARNED.isFull() && WARNED.add(new Warning(name, text), true)) {
            LOG.warn("{}", (name + " " + text).replaceAll("\\p{Cc}", "?"));
        }
    }
}

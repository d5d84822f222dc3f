package io.corduroy.client.routing;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.ErrorCode;
import jakarta.jms.InvalidDestinationException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Errors and warnings about destination names. */
final class NameProblems {
    private static final Logger LOG = LoggerFactory.getLogger(NameProblems.class);
    private static final int MAX_WARNINGS = 1_000;
    private static final Set<Warning> WARNED = ConcurrentHashMap.newKeySet();

    private record Warning(DestinationName name, String text) {}

    private NameProblems() {}

    static InvalidDestinationException unsupported(DestinationName name, String reason) {
        return new InvalidDestinationException(
                name + " is not supported: " + reason + " (the URL option routing=false makes names literal)",
                ErrorCode.INVALID_ARGUMENT.name());
    }

    /** Logs once per JVM, because frameworks open a connection for each message. */
    static void warn(DestinationName name, String text) {
        if (WARNED.size() < MAX_WARNINGS && WARNED.add(new Warning(name, text))) {
            LOG.warn("{}", (name + " " + text).replaceAll("\\p{Cc}", "?"));
        }
    }
}

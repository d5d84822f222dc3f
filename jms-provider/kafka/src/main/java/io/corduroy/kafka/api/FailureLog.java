package io.corduroy.kafka.api;

import io.corduroy.server.text.Printable;
import java.util.EnumSet;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs reasons that a response cannot carry. Clients retry many times a second, so a connection logs each error once. */
public final class FailureLog {

    private static final Logger LOG = LoggerFactory.getLogger(FailureLog.class);

    private final Set<Errors> logged = EnumSet.noneOf(Errors.class);

    FailureLog() {}

    public static void report(Call call, String request, ApiError error) {
        if (call.connection().get(FailureLog.class, FailureLog::new).admit(error.error())) {
            LOG.info(
                    "Kafka {} request failed: peer={} reason={}",
                    request,
                    call.session().peer(),
                    Printable.line(error.messageWithFallback()));
        }
    }

    boolean admit(Errors error) {
        return error != Errors.UNKNOWN_TOPIC_OR_PARTITION && logged.add(error);
    }
}

package io.corduroy.kafka.api;

import io.corduroy.server.text.Printable;
import io.corduroy.transport.RefusalLog;
import java.util.EnumSet;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs reasons that a response cannot carry. Clients retry many times a second, so a connection logs each error once. */
public final class FailureLog {

    private static final Logger LOG = LoggerFactory.getLogger(FailureLog.class);

    private final RefusalLog rate;
    private final Set<Errors> logged = EnumSet.noneOf(Errors.class);

    /**
     * The log of one connection.
     *
     * @param rate limits the lines of all connections together
     */
    public FailureLog(RefusalLog rate) {
        this.rate = rate;
    }

    public static void report(Call call, String request, ApiError error) {
        call.failures()
                .admit(error.error(), call.session().loop().nowNs())
                .ifPresent(suppressed -> LOG.info(
                        "Kafka {} request failed: peer={} suppressed={} reason={}",
                        request,
                        call.session().peer(),
                        suppressed,
                        Printable.line(error.messageWithFallback())));
    }

    /** The number of lines suppressed before this one; empty if this one is not logged. */
    OptionalLong admit(Errors error, long nowNs) {
        return error != Errors.UNKNOWN_TOPIC_OR_PARTITION && logged.add(error)
                ? rate.admit(error, nowNs)
                : OptionalLong.empty();
    }
}

package io.corduroy.client.xa;

import io.corduroy.client.engine.xa.XAOutcome;
import io.corduroy.client.error.JmsExceptions;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import javax.transaction.xa.XAException;

/** Converts the outcomes of XA steps to exceptions. */
final class XAErrors {

    private XAErrors() {}

    static XAException of(int code, String text) {
        XAException e = new XAException(text);
        e.errorCode = code;
        return e;
    }

    static XAException of(int code, String text, Exception cause) {
        XAException e = of(code, text + ": " + cause.getMessage());
        e.initCause(cause);
        return e;
    }

    /** Runs a step over {@link XACalls}, so that it is complete on return. Returns its code unless that is an error. */
    static int check(Consumer<Consumer<XAOutcome>> step) throws XAException {
        AtomicReference<XAOutcome> result = new AtomicReference<>();
        step.accept(result::set);
        XAOutcome outcome = Objects.requireNonNull(result.get());
        if (!outcome.isError()) {
            return outcome.code();
        }
        XAException e = of(outcome.code(), outcome.text());
        if (outcome.cause() != null) {
            e.initCause(JmsExceptions.of(outcome.cause()));
        }
        throw e;
    }
}

package io.corduroy.ra.operation;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The time and cause of the last failure, as text for JMX. Thread-safe. */
public final class LastFailure {
    private volatile String text = "";

    /** Starts with no failure. */
    public LastFailure() {}

    /** Records a failure at the current time. */
    public void set(Throwable why) {
        text = now() + " " + why;
    }

    /** The current time in UTC, to the second. */
    public static String now() {
        return Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** Empty if nothing has failed. */
    @Override
    public String toString() {
        return text;
    }
}

package io.corduroy.ra.inbound;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/** Recognizes a delivery that failed because the server stops an application before it deactivates the application's beans. */
final class Undeployment {

    /** WildFly refuses the call. TomEE ends the CDI scopes that a bean otherwise has. */
    private static final Pattern SIGNS = Pattern.compile("(EJBComponentUnavailable|ComponentIsStopped)Exception"
            + "|ContextNotActiveException.*(Application|Request|Transaction)Scoped");

    private static final int MAX_CAUSES = 10;

    private static final AtomicInteger DEACTIVATIONS = new AtomicInteger();

    private Undeployment() {}

    static void deactivating(Runnable deactivation) {
        DEACTIVATIONS.incrementAndGet();
        try {
            deactivation.run();
        } finally {
            DEACTIVATIONS.decrementAndGet();
        }
    }

    /** Servers deactivate beans one by one. This is the only sign for a later one that catches its exceptions and rolls back. */
    static boolean isUnderWay() {
        return DEACTIVATIONS.get() > 0;
    }

    static boolean explains(Throwable failure) {
        Throwable each = failure;
        for (int i = 0; each != null && i < MAX_CAUSES; i++, each = each.getCause()) {
            // From the start only: a message's content in an exception's text must not slow the bean.
            if (SIGNS.matcher(each.getClass().getSimpleName() + ": " + each.getMessage())
                    .lookingAt()) {
                return true;
            }
        }
        return false;
    }
}

package io.corduroy.client.session;

import io.corduroy.client.CorduroyConnectionFactory;
import jakarta.jms.Session;
import java.util.Optional;

/** The session modes: those of the specification, and individual acknowledgment under both other brokers' constants. */
public final class SessionModes {
    private static final int CLASSIC_INDIVIDUAL = CorduroyConnectionFactory.INDIVIDUAL_ACKNOWLEDGE;
    private static final int ARTEMIS_PRE_ACKNOWLEDGE = 100;
    private static final int ARTEMIS_INDIVIDUAL = 101;

    private SessionModes() {}

    /** Why a mode is refused; empty if it is supported. */
    public static Optional<String> problemOf(int mode) {
        if ((mode >= Session.SESSION_TRANSACTED && mode <= Session.DUPS_OK_ACKNOWLEDGE) || isIndividual(mode)) {
            return Optional.empty();
        }
        return Optional.of(
                mode == ARTEMIS_PRE_ACKNOWLEDGE
                        ? "session mode 100, Artemis's PRE_ACKNOWLEDGE, is not supported; use DUPS_OK_ACKNOWLEDGE"
                        : "session mode " + mode + " is unknown, expected SESSION_TRANSACTED (0), AUTO_ACKNOWLEDGE (1),"
                                + " CLIENT_ACKNOWLEDGE (2), DUPS_OK_ACKNOWLEDGE (3) or INDIVIDUAL_ACKNOWLEDGE (4 or 101)");
    }

    static boolean isIndividual(int mode) {
        return mode == CLASSIC_INDIVIDUAL || mode == ARTEMIS_INDIVIDUAL;
    }

    /** Whether an exception in a listener returns only the messages of its consumer, as in Classic. */
    static boolean recoversOneConsumer(int mode) {
        return mode == CLASSIC_INDIVIDUAL;
    }

    /** Whether {@code JMSContext.acknowledge} takes effect. In individual mode it does in Classic, but not in Artemis. */
    static boolean acknowledgesAsAWhole(int mode) {
        return mode == Session.CLIENT_ACKNOWLEDGE || mode == CLASSIC_INDIVIDUAL;
    }
}

package io.corduroy.client.naming;

import io.corduroy.protocol.DestinationName;
import jakarta.jms.JMSException;
import org.jspecify.annotations.Nullable;

/** Checks the names that an application gives. */
public final class DestinationNames {
    private DestinationNames() {}

    /** Checks the length of the name of a queue, topic or subscription. */
    public static void requireName(@Nullable String name, String what) throws JMSException {
        if (name == null || name.isEmpty() || name.length() > DestinationName.MAX_NAME_LENGTH) {
            throw new JMSException("the name of a " + what + " is "
                    + (name == null ? "null" : name.length() + " characters long") + ", expected 1 to "
                    + DestinationName.MAX_NAME_LENGTH);
        }
    }
}

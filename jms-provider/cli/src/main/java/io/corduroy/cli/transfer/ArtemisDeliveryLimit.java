package io.corduroy.cli.transfer;

import io.corduroy.protocol.value.ErrorCode;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Artemis counts a lost connection as a failed delivery of all prefetched messages. On their last attempt, a kill would
 * make it drop or dead-letter them, so a migration must not start then.
 */
final class ArtemisDeliveryLimit {
    private static final Pattern LIMIT = Pattern.compile("maxDeliveryAttempts\\W*?(-?\\d+)");

    private static final Pattern DELAY = Pattern.compile("redeliveryDelay\\W*[1-9]");

    /** Artemis omits a setting that has its default value from its response. */
    private static final int DEFAULT_LIMIT = 10;

    private final String address;
    private final int limit;

    /** Also if the source does not report its redelivery delay. */
    final boolean mayDelay;

    private ArtemisDeliveryLimit(String address, int limit, boolean mayDelay) {
        this.address = address;
        this.limit = limit;
        this.mayDelay = mayDelay;
    }

    boolean isLimited() {
        return limit > 0;
    }

    String remedy() {
        return "set max-delivery-attempts to -1 for address " + address;
    }

    /** Checks a message that has been delivered this often. */
    void requireSpareAttempt(int used) throws JMSException {
        if (isLimited() && used + 1 >= limit) {
            throw new JMSException(
                    "an interruption would use up the source's " + limit + " delivery attempts; " + remedy(),
                    ErrorCode.IN_USE.name());
        }
    }

    static ArtemisDeliveryLimit query(Connection connection, String address, Optional<Integer> stated)
            throws JMSException {
        try (ArtemisManagement management = new ArtemisManagement(connection)) {
            String settings = management.call("broker", "getAddressSettingsAsJSON", address);
            Matcher limit = LIMIT.matcher(settings);
            return new ArtemisDeliveryLimit(
                    address,
                    limit.find() ? Integer.parseInt(limit.group(1)) : DEFAULT_LIMIT,
                    DELAY.matcher(settings).find());
        } catch (JMSException e) {
            int limit = stated.orElseThrow(() -> new JMSException(
                    "cannot read the source's max-delivery-attempts for address " + address
                            + ", so an interruption could lose messages; give the source user the manage permission,"
                            + " or state the value with --from-max-delivery-attempts. Cause: " + e.getMessage(),
                    ErrorCode.INVALID_ARGUMENT.name(),
                    e));
            return new ArtemisDeliveryLimit(address, limit, true);
        }
    }
}

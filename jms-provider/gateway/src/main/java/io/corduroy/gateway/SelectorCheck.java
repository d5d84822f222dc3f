package io.corduroy.gateway;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.routing.ConsumerTarget;
import io.corduroy.client.engine.routing.Names;
import io.corduroy.client.message.VendorProperties;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.selector.Selector;
import io.corduroy.selector.SelectorException;

/**
 * Refuses a selector on the delivery count. Classic evaluates that; here it is NULL, and the consumer would wait for ever. Logs
 * the other identifiers that only Classic or Artemis evaluate.
 */
final class SelectorCheck {
    private static final String DELIVERY_COUNT = "JMSXDeliveryCount";
    /** How Artemis's selectors name a message annotation. */
    private static final String ANNOTATION_PREFIX = "m.x-";

    private SelectorCheck() {}

    /** A durable subscription that already has the selector stays readable. */
    static void run(Names names, ConsumerTarget target, Completion<?> failed, Runnable next) {
        if (!namesDeliveryCount(target.selector())) {
            warnOfForeignIdentifiers(target.selector());
            next.run();
            return;
        }
        Failure refusal = Failure.refused(
                ErrorCode.INVALID_SELECTOR,
                "a selector cannot use " + DELIVERY_COUNT
                        + "; read it from the received message, or set the destination's max-deliveries");
        if (target.name().kind().isQueue() || !target.subscription().kind().isDurable()) {
            failed.onFailed(refusal);
            return;
        }
        names.findDurable(
                target.subscription(),
                Completion.of(
                        stored -> {
                            if (stored.selector().equals(target.selector())) {
                                next.run();
                            } else {
                                failed.onFailed(refusal);
                            }
                        },
                        failure ->
                                failed.onFailed(failure.code() == ErrorCode.SUBSCRIPTION_UNKNOWN ? refusal : failure)));
    }

    private static void warnOfForeignIdentifiers(String selector) {
        VendorProperties.checkSelector(selector);
        if (selector.contains(ANNOTATION_PREFIX)) {
            VendorProperties.warnOnce(
                    "Corduroy gives AMQP annotations no value in a selector; use an application property");
        }
    }

    private static boolean namesDeliveryCount(String selector) {
        try {
            return selector.contains(DELIVERY_COUNT)
                    && Selector.parse(selector).identifiers().contains(DELIVERY_COUNT);
        } catch (SelectorException e) {
            return false; // the broker reports it
        }
    }
}

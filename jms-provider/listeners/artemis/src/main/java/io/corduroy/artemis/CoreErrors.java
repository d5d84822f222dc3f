package io.corduroy.artemis;

import io.corduroy.artemis.wire.CoreResponse;
import io.corduroy.client.engine.Failure;

/** Turns failures into the codes from which the client chooses its exceptions. */
final class CoreErrors {
    static final int INCOMPATIBLE_VERSION = 108;
    static final int ROLLED_BACK = 111;
    static final int OUTCOME_UNKNOWN = 115;

    private CoreErrors() {}

    static Failure unsupported(String feature, String alternative) {
        return Failure.invalid(feature + " is not supported by Corduroy; " + alternative);
    }

    /** Such a failure ends the socket instead of one call, so that the client fails over. */
    static boolean isOfConnection(Failure failure) {
        return failure.kind() == Failure.Kind.CONNECTION_LOST || failure.kind() == Failure.Kind.CLOSED;
    }

    static CoreResponse refusal(Failure failure, long correlation) {
        int code = switch (failure.code()) {
            case DESTINATION_UNKNOWN, SUBSCRIPTION_UNKNOWN -> 100;
            case DESTINATION_CONFLICT -> 101;
            case INVALID_SELECTOR -> 103;
            case IN_USE, SUBSCRIPTION_CONFLICT, DELIVERY_UNKNOWN -> 104;
            case AUTHENTICATION_FAILED, NOT_AUTHORIZED -> 105;
            case TRANSACTION_ROLLED_BACK -> ROLLED_BACK;
            case CLIENT_ID_IN_USE -> 114;
            case RESOURCE_EXHAUSTED -> 210;
            default -> 999;
        };
        return new CoreResponse.Refused(code, failure.text(), correlation);
    }
}

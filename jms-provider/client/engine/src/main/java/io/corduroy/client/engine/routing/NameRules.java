package io.corduroy.client.engine.routing;

import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import java.util.Map;

/**
 * The options of a connection that affect its names.
 *
 * @param interprets whether names in the syntax of Classic or Artemis are interpreted
 * @param sharedLink whether the connection shares its engine with others
 * @param redelivery the destination settings that its consumers request
 * @param trusted false for a server's remote clients, whose names are validated and get less memory
 */
public record NameRules(
        boolean interprets, boolean sharedLink, Map<String, String> redelivery, boolean trusted, NameSyntax syntax) {
    private static final int MAX_MEMBERS = 100;

    static NameRules ofGateway(NameSyntax syntax) {
        return new NameRules(true, false, Map.of(), false, syntax);
    }

    /** Adds to the refusal of a name the option that would make it literal, if this client has one. */
    Failure withAdvice(DestinationName name, Failure failure) {
        String advice = "";
        if (trusted) {
            advice = " (the URL option routing=false makes names literal)";
        } else if (syntax != NameSyntax.CLASSIC
                && (name.name().contains("::") || name.name().contains("#"))) {
            advice = " (the server setting gateway.name-syntax=classic makes :: and # ordinary characters)";
        }
        return failure.isInvalidName() ? Failure.invalidName(failure.text() + advice) : failure;
    }

    int maxCached() {
        return trusted ? 1_000 : 100;
    }

    void validate(DestinationName name) throws InvalidNameException {
        requireLength(name.name(), "destination");
        if (!trusted && name.name().contains(",") && name.name().split(",", -1).length > MAX_MEMBERS) {
            throw new InvalidNameException(name + " lists more than " + MAX_MEMBERS + " destinations");
        }
    }

    void validate(ConsumerTarget requested) throws InvalidNameException {
        validate(requested.name());
        SubscriptionSpec spec = requested.subscription();
        if (spec.kind() != SubscriptionSpec.Kind.QUEUE
                && (spec.kind().isDurable() || spec.kind().isShared())) {
            requireLength(spec.name(), "subscription");
        }
    }

    private void requireLength(String name, String what) throws InvalidNameException {
        if (!trusted && (name.isEmpty() || name.length() > DestinationName.MAX_NAME_LENGTH)) {
            throw new InvalidNameException("the name of a " + what + " is " + name.length()
                    + " characters long, expected 1 to " + DestinationName.MAX_NAME_LENGTH);
        }
    }
}

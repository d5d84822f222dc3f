package io.corduroy.gateway;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.routing.NameTranslator;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Finds out what exists, as far as a connection's user may see it, and creates nothing. Later calls wait for a lookup only if
 * many are running.
 */
public final class DestinationFinder {
    private final GatewayEngine host;

    /** A lookup is an administrative request, and the broker refuses those that exceed its budget. */
    private final int maxConcurrent;

    private int concurrent;

    DestinationFinder(GatewayEngine host, int maxConcurrent) {
        this.host = host;
        this.maxConcurrent = maxConcurrent;
    }

    /** Whether a destination is stored under exactly this name. */
    public void exists(DestinationName name, Completion<Boolean> completion) {
        lookUp(completion, done -> host.names.exists(name, done));
    }

    /** Whether a wildcard has been subscribed to that matches a topic. */
    public void hasWildcardFor(String topic, Completion<Boolean> completion) {
        lookUp(completion, done -> host.names.hasWildcardFor(topic, done));
    }

    /** Describes a permanent queue; empty if it does not exist. */
    public void queue(DestinationName name, Completion<Optional<NameTranslator.Described>> completion) {
        lookUp(completion, done -> host.names.describeQueue(name, done));
    }

    /** Describes the subscription with this client ID, name and durability, on any topic. */
    public void subscription(SubscriptionSpec named, Completion<Optional<NameTranslator.Described>> completion) {
        lookUp(completion, done -> host.names.describeSubscription(named, done));
    }

    private <T> void lookUp(Completion<T> completion, Consumer<Completion<T>> step) {
        if (concurrent >= maxConcurrent) {
            host.steps.await(completion, step);
            return;
        }
        concurrent++;
        host.steps.start(completion.precededBy(() -> concurrent--), step);
    }
}

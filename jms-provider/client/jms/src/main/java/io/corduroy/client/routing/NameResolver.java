package io.corduroy.client.routing;

import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.config.ClientOptions;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.routing.ConsumerTarget;
import io.corduroy.client.engine.routing.NameRules;
import io.corduroy.client.engine.routing.NameSyntax;
import io.corduroy.client.engine.routing.NameTranslator;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** A connection's {@link NameTranslator} with blocking calls and JMS types. Thread-safe. */
public final class NameResolver {
    private final ClientOptions options;
    private final NameTranslator names;

    /** Opens a consumer. */
    public interface Opener<T> {
        T open(ConsumerTarget target) throws JMSException;
    }

    public NameResolver(ConnectionCore core, ClientOptions options, IntSupplier sessionIds, IntSupplier consumerIds) {
        this.options = options;
        NameRules rules =
                new NameRules(options.routing(), options.sharedLink(), options.redelivery(), true, NameSyntax.MIXED);
        this.names = new NameTranslator(new BlockingCalls(core), rules, sessionIds, consumerIds);
    }

    /** The destinations that a send goes to. */
    public List<CorduroyDestination> targetsOf(CorduroyDestination destination) throws JMSException {
        DestinationName name = destination.destinationName();
        if (names.isPlain(name)) {
            return List.of(destination);
        }
        List<DestinationName> targets = BlockingCalls.resultOf(result -> names.targetsOf(name, result));
        return targets.stream()
                .map(target -> target.equals(name) ? destination : CorduroyDestination.of(target))
                .toList();
    }

    /** Resolves a consumer's destination and opens the consumer. */
    public <T> T openConsumer(
            CorduroyDestination destination, SubscriptionSpec subscription, @Nullable String selector, Opener<T> opener)
            throws JMSException {
        ConsumerTarget requested = literal(destination, subscription, selector);
        BiConsumer<ConsumerTarget, Completion<T>> open =
                (target, opened) -> BlockingCalls.complete(() -> opener.open(target), opened);
        return BlockingCalls.resultOf(result -> names.openConsumer(requested, open, result));
    }

    /** Resolves a browser's destination and selector. */
    public ConsumerTarget forBrowser(CorduroyDestination destination, @Nullable String selector) throws JMSException {
        ConsumerTarget requested = literal(destination, SubscriptionSpec.OF_QUEUE, selector);
        return BlockingCalls.resultOf(result -> names.forBrowser(requested, result));
    }

    private ConsumerTarget literal(
            CorduroyDestination destination, SubscriptionSpec subscription, @Nullable String selector) {
        return new ConsumerTarget(
                destination.destinationName(),
                subscription,
                selector == null || selector.isBlank() ? "" : selector,
                options.exclusive(),
                options.prefetch());
    }

    /** See {@link NameTranslator#administer}. */
    public List<Map<String, String>> administer(AdminVerb verb, Map<String, String> given) throws JMSException {
        return BlockingCalls.resultOf(result -> names.administer(verb, given, result));
    }

    /** The destination that the application sees: its own object if the name is literal. */
    public static CorduroyDestination destinationOf(ConsumerTarget target, CorduroyDestination given) {
        return given.destinationName().equals(target.name()) ? given : CorduroyDestination.of(target.visibleName());
    }

    /** Throws {@link ConsumerTarget#refusalIn}, if there is one. */
    public static void requireSubscription(ConsumerTarget target, String where) throws JMSException {
        Optional<Failure> refusal = target.refusalIn(where);
        if (refusal.isPresent()) {
            throw JmsExceptions.of(refusal.get());
        }
    }
}

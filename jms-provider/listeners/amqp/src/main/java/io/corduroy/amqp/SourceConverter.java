package io.corduroy.amqp;

import io.corduroy.amqp.message.AddressConverter;
import io.corduroy.client.engine.routing.ConsumerTarget;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.destination.SubscriptionSpec.Kind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.qpid.protonj2.types.DescribedType;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.UnknownDescribedType;
import org.apache.qpid.protonj2.types.UnsignedLong;
import org.apache.qpid.protonj2.types.messaging.Source;
import org.apache.qpid.protonj2.types.messaging.TerminusDurability;
import org.apache.qpid.protonj2.types.messaging.TerminusExpiryPolicy;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.jspecify.annotations.Nullable;

/** Converts between a link's source and a consumer, as the AMQP JMS mapping does. */
final class SourceConverter {
    private static final UnsignedLong SELECTOR = UnsignedLong.valueOf(0x468c_0000_0004L);
    private static final UnsignedLong NO_LOCAL = UnsignedLong.valueOf(0x468c_0000_0003L);

    private SourceConverter() {}

    static ConsumerTarget toTarget(Source source, DestinationName name, String linkName, AmqpConnection connection)
            throws AmqpException {
        String selector = "";
        boolean noLocal = false;
        for (Map.Entry<Symbol, Object> entry : Objects.requireNonNullElse(source.getFilter(), Map.<Symbol, Object>of())
                .entrySet()) {
            Object filter = entry.getValue();
            if (is(filter, SELECTOR, "apache.org:selector-filter:string")
                    && ((DescribedType) filter).getDescribed() instanceof String text
                    && selector.isEmpty()) {
                selector = text.isBlank() ? "" : text;
            } else if (is(filter, NO_LOCAL, "apache.org:no-local-filter:list")) {
                noLocal = true;
            } else if (filter != null) { // few clients notice a filter that the response leaves out
                throw new AmqpException(
                        AmqpError.NOT_IMPLEMENTED,
                        "only one selector and no-local are supported, not the filter " + entry.getKey());
            }
        }
        boolean shared = AddressConverter.has(source.getCapabilities(), "shared");
        boolean durable = source.getDurable() != TerminusDurability.NONE;
        SubscriptionSpec spec;
        if (name.kind().isQueue()) {
            spec = SubscriptionSpec.OF_QUEUE;
        } else if (shared || durable) {
            Kind kind = !shared ? Kind.UNSHARED_DURABLE : durable ? Kind.SHARED_DURABLE : Kind.SHARED;
            spec = subscription(kind, linkName, source.getCapabilities(), connection, noLocal);
        } else {
            spec = new SubscriptionSpec(Kind.UNSHARED, connection.clientId, "", noLocal);
        }
        return new ConsumerTarget(name, spec, selector, false, 0);
    }

    static ConsumerTarget asShared(ConsumerTarget durable) {
        SubscriptionSpec own = durable.subscription();
        SubscriptionSpec shared = new SubscriptionSpec(Kind.SHARED_DURABLE, own.clientId(), own.name(), own.noLocal());
        return new ConsumerTarget(durable.name(), shared, durable.selector(), false, 0);
    }

    private static boolean is(@Nullable Object filter, UnsignedLong code, String symbol) {
        return filter instanceof DescribedType described
                && (code.equals(described.getDescriptor()) || symbol.equals(String.valueOf(described.getDescriptor())));
    }

    /** The links of a shared subscription differ after a "|". */
    static SubscriptionSpec subscription(
            Kind kind, String linkName, Symbol @Nullable [] capabilities, AmqpConnection connection, boolean noLocal) {
        boolean global = kind.isShared() && AddressConverter.has(capabilities, "global");
        return new SubscriptionSpec(
                kind,
                global ? "" : connection.container,
                kind.isShared() ? linkName.split("\\|", 2)[0] : linkName,
                noLocal);
    }

    /** Describes a durable subscription that the client has looked up. */
    static Source of(ConsumerTarget stored) {
        Map<Symbol, Object> filters = new LinkedHashMap<>();
        if (!stored.selector().isEmpty()) {
            filters.put(Symbol.valueOf("jms-selector"), new UnknownDescribedType(SELECTOR, stored.selector()));
        }
        if (stored.subscription().noLocal()) {
            filters.put(Symbol.valueOf("no-local"), new UnknownDescribedType(NO_LOCAL, List.of()));
        }
        List<String> capabilities = !stored.subscription().kind().isShared()
                ? List.of("topic")
                : stored.subscription().clientId().isEmpty()
                        ? List.of("topic", "shared", "global")
                        : List.of("topic", "shared");
        return new Source()
                .setAddress(AddressConverter.text(stored.visibleName()))
                .setDurable(TerminusDurability.UNSETTLED_STATE)
                .setExpiryPolicy(TerminusExpiryPolicy.NEVER)
                .setCapabilities(capabilities.stream().map(Symbol::valueOf).toArray(Symbol[]::new))
                .setFilter(filters.isEmpty() ? null : filters);
    }
}

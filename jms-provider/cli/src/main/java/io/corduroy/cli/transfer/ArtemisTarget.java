package io.corduroy.cli.transfer;

import io.corduroy.artemis.message.CoreNames;
import io.corduroy.artemis.message.FilterConverter;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.destination.SubscriptionSpec;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Artemis as the target of a move. Each message is routed to one queue by its ID, past filters, other queues and diverts that copy. */
final class ArtemisTarget implements BrokerSide.Target, ForeignSender.Dialect {

    private final ForeignBroker broker;
    private final ArtemisSide artemis;
    private final List<String> amqpPatterns;

    /** The addresses, which may be patterns, that had an exclusive divert at the last list. */
    private List<String> diverted = List.of();

    /** How a client names and filters the queue of a subscription. It deletes a queue that has another filter. */
    private record Form(String queue, String filter) {}

    /** @param amqpPatterns the subscriptions whose subscribers use AMQP, which Corduroy does not record */
    ArtemisTarget(ForeignBroker broker, ArtemisSide artemis, List<String> amqpPatterns) {
        this.broker = broker;
        this.artemis = artemis;
        this.amqpPatterns = amqpPatterns;
    }

    @Override
    public List<Backlog> list() throws JMSException {
        diverted = artemis.manage(management -> {
            List<String> addresses = new ArrayList<>();
            for (Object name : JsonTree.items(management.result("broker", "getDivertNames"))) {
                if (management.call("divert." + name, "isExclusive").equals("true")) {
                    addresses.add(management.call("divert." + name, "getAddress"));
                }
            }
            return addresses;
        });
        return artemis.list();
    }

    @Override
    public Backlog counterpartOf(Backlog source, Optional<Backlog> present, List<Backlog> all) {
        String address = source.isWildcard() ? source.name().replace('>', '#') : source.name();
        if (source.isWildcard() && address.contains(",")) {
            return source.as("").blockedIf(true, "Artemis has no subscription to a list of topics");
        }
        Backlog target = source.as(present.map(Backlog::own).orElse(address));
        if (source.subscription().isPresent()) {
            List<Form> forms = List.of(formOf(source, false), formOf(source, true));
            boolean hasBoth = !forms.get(0).queue().equals(forms.get(1).queue())
                    && forms.stream()
                            .allMatch(form -> artemis.listed(form.queue()).isPresent());
            if (present.isEmpty() || hasBoth) {
                if (amqpPatterns.isEmpty() && !forms.get(0).equals(forms.get(1))) {
                    return source.as("")
                            .blockedIf(
                                    true,
                                    "Artemis gives it another queue or filter if its subscriber uses AMQP;"
                                            + " name such subscriptions with --amqp PATTERN, or state --amqp none");
                }
                target = source.as(address + "::" + statedFormOf(source).queue());
            }
            String filter = artemis.listed(CoreNames.queueOf(target.own()))
                    .map(queue -> JsonTree.text(queue, "filter"))
                    .orElse(forms.get(0).filter());
            target = target.blockedIf(
                    forms.stream().noneMatch(form -> form.filter().equals(filter)),
                    "its queue on Artemis has another filter, so its subscriber would delete it; delete it first");
        }
        target = target.blockedIf(
                source.isWildcard(),
                "Artemis cannot deliver to one wildcard subscription; let its subscriber empty it");
        return withLosses(target, source.counts().messages());
    }

    private Form statedFormOf(Backlog subscription) {
        return formOf(subscription, subscription.matchesAny(amqpPatterns));
    }

    private static Form formOf(Backlog subscription, boolean amqp) {
        SubscriptionSpec spec = subscription.subscription().orElseThrow();
        String selector = subscription.selector();
        if (!amqp) {
            return new Form(
                    CoreNames.queueOf(spec.clientId(), spec.name()), FilterConverter.toFilter(selector, spec, true));
        }
        return new Form(
                spec.clientId().isEmpty() ? spec.name() + ":global" : spec.clientId() + "." + spec.name(),
                spec.noLocal()
                        ? selector + (selector.isEmpty() ? "" : " AND ") + "__AMQ_CID<>'" + spec.clientId() + "'"
                        : selector);
    }

    /** Adds the obstacle if Artemis would accept the messages and not keep them in this queue. */
    private Backlog withLosses(Backlog target, long arriving) {
        Object queue = artemis.listed(CoreNames.queueOf(target.own())).orElse(Map.of());
        long ringSize = JsonTree.number(queue, "ringSize");
        String address = addressOf(target);
        return target.blockedIf(
                        diverted.stream().anyMatch(each -> Backlog.covers(each, address)),
                        "an exclusive divert on Artemis would take its messages; remove the divert during the move")
                .blockedIf(JsonTree.text(queue, "enabled").equals("false"), "it is disabled on Artemis; enable it")
                .blockedIf(
                        JsonTree.flag(queue, "purgeOnNoConsumers"),
                        "Artemis would drop its messages; set purge-on-no-consumers to false")
                .blockedIf(
                        ringSize > 0 && JsonTree.number(queue, "messageCount") + arriving > ringSize,
                        "Artemis would drop messages beyond its ring-size of " + ringSize + "; raise it");
    }

    private static String addressOf(Backlog counterpart) {
        return counterpart.own().split("::", 2)[0];
    }

    @Override
    public void create(Backlog counterpart) throws JMSException {
        if (!counterpart.isQueue() && counterpart.subscription().isEmpty()) {
            artemis.manage(management -> management.call("broker", "createAddress", counterpart.own(), "MULTICAST"));
            return;
        }
        Map<String, Object> queue = new TreeMap<>(Map.of(
                "name",
                CoreNames.queueOf(counterpart.own()),
                "address",
                addressOf(counterpart),
                "routing-type",
                counterpart.isQueue() ? "ANYCAST" : "MULTICAST",
                "durable",
                true,
                "auto-create-address",
                true));
        if (!counterpart.isQueue() && !statedFormOf(counterpart).filter().isEmpty()) {
            queue.put("filter-string", statedFormOf(counterpart).filter());
        }
        artemis.manage(management -> management.call("broker", "createQueue", JsonTree.format(queue)));
    }

    /** A send to {@code topic::queue} would keep that as the JMSDestination, so it routes as Artemis' own import does. */
    @Override
    public TargetQueue open(Backlog counterpart, String job) throws JMSException {
        String queue = "queue." + CoreNames.queueOf(counterpart.own());
        String address = addressOf(counterpart);
        String settings = artemis.manage(management -> management.call("broker", "getAddressSettingsAsJSON", address));
        if (JsonTree.text(JsonTree.parse(settings), "addressFullMessagePolicy").equals("DROP")) {
            throw new JMSException(
                    "Artemis would drop what does not fit; set address-full-policy to PAGE for " + address);
        }
        String id = artemis.manage(management -> management.call(queue, "getID"));
        boolean isAnycast = artemis.manage(management -> management.call(queue, "getRoutingType"))
                .equals("ANYCAST");
        ForeignSender.Route route = new ForeignSender.Route(
                broker.destination(isAnycast, isAnycast ? counterpart.own() : address),
                Map.of(
                        "_AMQ_ROUTE_TO",
                        ByteBuffer.allocate(Long.BYTES)
                                .putLong(Long.parseLong(id))
                                .array()),
                () -> { // Artemis can delete an empty queue, and drops a message for an ID that it does not know
                    if (!artemis.manage(management -> management.call(queue, "getID"))
                            .equals(id)) {
                        throw new JMSException("Artemis has replaced the queue; run the command again");
                    }
                });
        return ForeignSender.open(broker, this, counterpart.selector(), route, job);
    }

    @Override
    public boolean openProgressQueue(String name) throws JMSException {
        Map<String, Object> queue = Map.of(
                "name", name, "address", name, "routing-type", "ANYCAST", "durable", true, "auto-create-address", true);
        return artemis.manage(management -> {
            management.call("broker", "createQueue", JsonTree.format(queue), true);
            return !management.call("queue." + name, "getMessageCount").equals("0");
        });
    }

    @Override
    public void deleteQueue(String name) throws JMSException {
        artemis.manage(management -> management.call("broker", "deleteAddress", name, true));
    }

    /** The JMS API accepts only Java identifiers as names. */
    @Override
    public void setProperty(Message message, String name, @Nullable Object value) throws JMSException {
        JmsBridge.call(JmsBridge.get(message, "getCoreMessage"), "putObjectProperty", name, value);
    }

    @Override
    public void setSerializedObject(Message message, byte[] bytes) throws JMSException {
        JmsBridge.write(message, "data", bytes);
    }

    @Override
    public void setDueTime(Message message, long dueMs, long nowMs) throws JMSException {
        setProperty(message, "_AMQ_SCHED_DELIVERY", dueMs);
    }

    @Override
    public void setOrigin(Message message, DestinationName origin, Optional<SubscriptionAddress> subscription)
            throws JMSException {
        boolean ofQueue = origin.kind().isQueue();
        setProperty(message, "_AMQ_ORIG_ADDRESS", origin.name());
        setProperty(message, "_AMQ_ORIG_ROUTING_TYPE", (byte) (ofQueue ? 1 : 0));
        if (ofQueue || subscription.isPresent()) {
            setProperty(
                    message,
                    "_AMQ_ORIG_QUEUE",
                    ofQueue
                            ? origin.name()
                            : CoreNames.queueOf(
                                    subscription.get().clientId(),
                                    subscription.get().name()));
        }
    }
}

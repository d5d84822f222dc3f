package io.corduroy.cli.transfer;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.value.ErrorCode;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** ActiveMQ Classic as one side of a move. OpenWire cannot list durable subscriptions, so it reads the broker's MBeans. */
final class ClassicSide implements BrokerSide.Source, BrokerSide.Target, ForeignSender.Dialect {
    private static final String SCHEDULER = "(scheduler)";

    private final ForeignBroker broker;
    private final Jolokia management;
    private final List<String> noLocalPatterns;
    private final String bean;
    private boolean hasScheduler;

    /** @param noLocalPatterns the subscriptions that have noLocal, which Classic does not show while they are offline */
    ClassicSide(ForeignBroker broker, URI managementUrl, List<String> noLocalPatterns) throws JMSException {
        this.broker = broker;
        this.management = new Jolokia(managementUrl, broker);
        this.noLocalPatterns = noLocalPatterns;
        try (Connection connection = broker.connect("", open -> open)) {
            Object info = JmsBridge.get(connection, "getBrokerInfo");
            String id = JmsBridge.get(info, "getBrokerId").toString();
            bean = "org.apache.activemq:type=Broker,brokerName="
                    + JmsBridge.get(info, "getBrokerName").toString().replaceAll("[:,'\"]", "_");
            if (management.read("org.apache.activemq:type=Broker,brokerName=*", "BrokerId").stream()
                    .noneMatch(each -> JsonTree.text(each, "BrokerId").equals(id))) {
                throw new JMSException(
                        "--management-url does not show the broker at " + broker
                                + "; check the host, and that the broker has useJmx",
                        ErrorCode.INVALID_ARGUMENT.name());
            }
        }
    }

    @Override
    public List<Backlog> list() throws JMSException {
        List<Backlog> all = new ArrayList<>();
        for (String type : List.of("Queue", "Topic")) {
            for (Object each : management.read(
                    bean + ",destinationType=" + type + ",destinationName=*", "Name", "QueueSize", "ConsumerCount")) {
                String name = JsonTree.text(each, "Name");
                Backlog.Counts counts = new Backlog.Counts(
                        JsonTree.number(each, "QueueSize"), 0, JsonTree.number(each, "ConsumerCount"));
                if (!name.startsWith("ActiveMQ.Advisory.")
                        && !name.equals("ActiveMQ.Scheduler.Management")
                        && !Backlog.isPattern(name)) {
                    all.add(
                            type.equals("Queue")
                                    ? Backlog.ofQueue(name, name, counts)
                                    : Backlog.ofTopic(name, Backlog.Counts.NONE));
                } else if (type.equals("Queue") && counts.messages() > 0) {
                    all.add(Backlog.ofQueue(name, name, counts)
                            .blockedIf(true, "its name is a pattern; move its messages to another queue"));
                }
            }
        }
        all.addAll(subscriptions());
        all.addAll(hiddenSubscriptions());
        List<Object> schedulers = management.read(bean + ",service=JobScheduler,name=*", "ScheduledMessageCount");
        hasScheduler = !schedulers.isEmpty();
        long scheduled = schedulers.stream()
                .mapToLong(each -> JsonTree.number(each, "ScheduledMessageCount"))
                .sum();
        if (scheduled > 0) {
            all.add(
                    Backlog.ofQueue(SCHEDULER, SCHEDULER, new Backlog.Counts(scheduled, scheduled, 0))
                            .blockedIf(
                                    true,
                                    "a running Classic cannot give up scheduled messages safely; stop it, and run the command with --scheduler-directory"));
        }
        return all;
    }

    /** Classic replaces some characters in the name of an MBean, and has only one MBean for two subscriptions that differ in them. */
    private List<Backlog> hiddenSubscriptions() throws JMSException {
        List<Backlog> all = new ArrayList<>();
        SubscriptionSpec unknown = new SubscriptionSpec(SubscriptionSpec.Kind.UNSHARED_DURABLE, "", "(hidden)", false);
        for (Object topic :
                management.read(bean + ",destinationType=Topic,destinationName=*", "Name", "Subscriptions")) {
            List<Object> beans = JsonTree.items(JsonTree.field(topic, "Subscriptions"));
            String name = JsonTree.text(topic, "Name");
            if (Set.copyOf(beans).size() < beans.size()) {
                all.add(
                        Backlog.ofSubscription(name, name, unknown, "", Backlog.Counts.NONE)
                                .blockedIf(
                                        true,
                                        "Classic shows only one of two subscriptions whose names differ just in punctuation;"
                                                + " after the move, unsubscribe that one, restart Classic, and run the command again"));
            }
        }
        return all;
    }

    private List<Backlog> subscriptions() throws JMSException {
        List<Backlog> all = new ArrayList<>();
        for (Object each : management.read(
                bean + ",destinationType=Topic,endpoint=Consumer,consumerId=Durable(*,*",
                "DestinationName",
                "ClientId",
                "SubscriptionName",
                "Selector",
                "NoLocal",
                "Active",
                "PendingQueueSize",
                "DispatchedQueueSize")) {
            boolean active = JsonTree.flag(each, "Active");
            Backlog plain = subscription(each, false);
            all.add(subscription(
                    each, JsonTree.flag(each, "NoLocal") || (!active && plain.matchesAny(noLocalPatterns))));
        }
        return all;
    }

    private static Backlog subscription(Object attributes, boolean noLocal) {
        boolean active = JsonTree.flag(attributes, "Active");
        String topic = JsonTree.text(attributes, "DestinationName");
        SubscriptionSpec spec = new SubscriptionSpec(
                SubscriptionSpec.Kind.UNSHARED_DURABLE,
                JsonTree.text(attributes, "ClientId"),
                JsonTree.text(attributes, "SubscriptionName"),
                noLocal);
        long messages = JsonTree.number(attributes, "PendingQueueSize")
                + (active ? JsonTree.number(attributes, "DispatchedQueueSize") : 0);
        return Backlog.ofSubscription(
                topic,
                topic,
                spec,
                JsonTree.text(attributes, "Selector"),
                new Backlog.Counts(messages, 0, active ? 1 : 0));
    }

    // As the source

    @Override
    public String address() {
        return broker.address();
    }

    /** With keepDurableSubsActive=false, an offline subscription has no count. */
    @Override
    public boolean mayUndercount(Backlog backlog) {
        return backlog.subscription().isPresent();
    }

    @Override
    public SourceQueue open(Backlog backlog) throws JMSException {
        if (backlog.subscription().isEmpty()) {
            return broker.connect("", connection -> new ClassicQueue(connection, backlog.own()));
        }
        return broker.connect(
                backlog.subscription().get().clientId(),
                connection -> new ClassicQueue(
                        connection,
                        backlog,
                        () -> subscriptions().stream()
                                .anyMatch(each -> each.label().equals(backlog.label())
                                        && each.counts().messages() > 0)));
    }

    // As the target

    /** Classic has no way to one subscription but its topic. */
    @Override
    public Backlog counterpartOf(Backlog source, Optional<Backlog> present, List<Backlog> all) {
        SubscriptionSpec spec = source.subscription().orElse(null);
        if (spec == null) {
            return source.as(source.name());
        }
        if (spec.kind().isShared()) {
            return source.as("")
                    .blockedIf(
                            true,
                            "Classic has no shared subscriptions; move its messages to a queue with \"corduroy message move\"");
        }
        boolean reachesOthers = source.isWildcard()
                || source.name().startsWith("VirtualTopic.")
                || all.stream()
                        .anyMatch(other -> other.subscription().isPresent()
                                && !other.key().equals(source.key())
                                && Backlog.covers(other.name(), source.name()));
        return present.orElse(source)
                .as(source.name())
                .blockedIf(
                        reachesOthers,
                        "on Classic its messages would reach other subscriptions too; let its subscriber empty it first");
    }

    @Override
    public void create(Backlog counterpart) throws JMSException {
        if (counterpart.subscription().isEmpty()) {
            management.call(bean, counterpart.isQueue() ? "addQueue" : "addTopic", counterpart.own());
            return;
        }
        try (Connection connection =
                broker.connect(counterpart.subscription().get().clientId(), open -> open)) {
            ClassicQueue.subscribe(connection.createSession(false, Session.CLIENT_ACKNOWLEDGE), counterpart)
                    .close();
        }
    }

    @Override
    public TargetQueue open(Backlog counterpart, String job) throws JMSException {
        Destination destination = broker.destination(counterpart.isQueue(), counterpart.own());
        return ForeignSender.open(
                broker, this, counterpart.selector(), new ForeignSender.Route(destination, Map.of(), () -> {}), job);
    }

    @Override
    public boolean openProgressQueue(String name) throws JMSException {
        management.call(bean, "addQueue", name);
        return management.read(bean + ",destinationType=Queue,destinationName=" + name + "*", "QueueSize").stream()
                .anyMatch(queue -> JsonTree.number(queue, "QueueSize") > 0);
    }

    @Override
    public void deleteQueue(String name) throws JMSException {
        management.call(bean, "removeQueue", name);
    }

    @Override
    public void setProperty(Message message, String name, @Nullable Object value) throws JMSException {
        JmsBridge.call(message, "setProperty", name, value);
    }

    @Override
    public void setSerializedObject(Message message, byte[] bytes) throws JMSException {
        JmsBridge.call(message, "setContent", broker.library().create("org.apache.activemq.util.ByteSequence", (Object)
                bytes));
    }

    @Override
    public void setDueTime(Message message, long dueMs, long nowMs) throws JMSException {
        if (!hasScheduler) {
            throw new JMSException("Classic would deliver the delayed messages at once; set schedulerSupport to true");
        }
        setProperty(message, "AMQ_SCHEDULED_DELAY", dueMs - nowMs);
    }

    @Override
    public void setOrigin(Message message, DestinationName origin, Optional<SubscriptionAddress> subscription)
            throws JMSException {
        JmsBridge.call(
                message,
                "setOriginalDestination",
                broker.destination(origin.kind().isQueue(), origin.name()));
    }
}

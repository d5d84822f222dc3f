package io.corduroy.cli.transfer;

import io.corduroy.artemis.message.CoreNames;
import io.corduroy.artemis.message.FilterConverter;
import io.corduroy.protocol.destination.SubscriptionSpec;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Artemis as the source of a move, and the management connection that {@link ArtemisTarget} uses too. */
final class ArtemisSide implements BrokerSide.Source, AutoCloseable {
    /** How the JMS client ends the filter of a noLocal subscription. */
    private static final Pattern NO_LOCAL = Pattern.compile("(?:^| AND )__AMQ_CID<>'[^']*'$");

    private static final Pattern UNESCAPED_DOT = Pattern.compile("(?<!\\\\)\\.");
    private static final List<String> OWN_PREFIXES =
            List.of("activemq.", "$sys.mqtt.", "$.artemis.internal.", "$ACTIVEMQ_ARTEMIS_MIRROR");

    private final ForeignBroker broker;
    private final CorduroySide corduroy;
    private final List<String> sharedPatterns;
    private final Optional<Integer> statedAttempts;
    private final DueTimes dueTimes = new DueTimes();
    /** The job whose progress holds the due times; empty until it is read. */
    private String dueTimesJob = "";

    private boolean hasUnstoredTimes;

    /** The rows of the last list, by the queue's name. */
    private final Map<String, Object> listed = new HashMap<>();

    /** What Corduroy calls each subscription, by the name of its queue. */
    private final Map<String, String> subscriptions = new HashMap<>();

    /** Null before the first call, and after a failure. */
    private @Nullable Connection connection;

    private @Nullable ArtemisManagement management;

    interface Calls<T> {
        T on(ArtemisManagement management) throws JMSException;
    }

    /** @param sharedPatterns the subscriptions that are shared although they have a client ID, which Artemis does not record */
    ArtemisSide(
            ForeignBroker broker,
            CorduroySide corduroy,
            List<String> sharedPatterns,
            Optional<Integer> statedAttempts) {
        this.broker = broker;
        this.corduroy = corduroy;
        this.sharedPatterns = sharedPatterns;
        this.statedAttempts = statedAttempts;
    }

    synchronized <T> T manage(Calls<T> calls) throws JMSException {
        try {
            if (management == null) {
                connection = broker.connect("", open -> open);
                management = new ArtemisManagement(connection);
            }
            return calls.on(management);
        } catch (JMSException e) {
            close();
            throw e;
        }
    }

    @Override
    public synchronized void close() throws JMSException {
        Connection closing = connection;
        connection = null;
        management = null;
        if (closing != null) {
            closing.close();
        }
    }

    @Override
    public List<Backlog> list() throws JMSException {
        return manage(management -> {
            List<Backlog> all = new ArrayList<>();
            for (Object address : management.list("listAddresses")) {
                String name = JsonTree.text(address, "name");
                if (JsonTree.text(address, "routingTypes").contains("MULTICAST")
                        && !JsonTree.flag(address, "temporary")
                        && !JsonTree.flag(address, "internal")
                        && !isOwn(name)
                        && !Backlog.isPattern(name)) {
                    all.add(Backlog.ofTopic(name, Backlog.Counts.NONE));
                }
            }
            listed.clear();
            for (Object queue : management.list("listQueues")) {
                listed.put(JsonTree.text(queue, "name"), queue);
                backlogOf(queue).ifPresent(all::add);
            }
            return all;
        });
    }

    /** A queue's row in the last list. */
    Optional<Object> listed(String queue) {
        return Optional.ofNullable(listed.get(queue));
    }

    private static boolean isOwn(String address) {
        return OWN_PREFIXES.stream().anyMatch(address::startsWith);
    }

    private Optional<Backlog> backlogOf(Object queue) {
        String name = JsonTree.text(queue, "name");
        String address = JsonTree.text(queue, "address");
        String filter = JsonTree.text(queue, "filter");
        String own = name.equals(address) ? name : address + "::" + name;
        Backlog.Counts counts = new Backlog.Counts(
                JsonTree.number(queue, "messageCount"),
                JsonTree.number(queue, "scheduledCount"),
                JsonTree.number(queue, "consumerCount"));
        // Artemis creates the dead-letter and expiry queues of each address as multicast queues with this filter.
        boolean isQueue =
                JsonTree.text(queue, "routingType").equals("ANYCAST") || filter.startsWith("_AMQ_ORIG_ADDRESS");
        if (JsonTree.flag(queue, "temporary") || (!isQueue && !JsonTree.flag(queue, "durable"))) {
            return Optional.empty(); // it ends with its consumers
        }
        if (isOwn(address) || JsonTree.flag(queue, "internalQueue")) {
            return counts.messages() == 0 || address.startsWith("activemq.") || address.equals("$sys.mqtt.sessions")
                    ? Optional.empty()
                    : Optional.of(Backlog.ofQueue(own, name, counts)
                            .blockedIf(true, "it is an internal queue of Artemis; let the broker empty it"));
        }
        Backlog backlog = isQueue ? Backlog.ofQueue(own, name, counts) : subscription(queue, own, counts);
        return Optional.of(backlog.blockedIf(
                JsonTree.flag(queue, "paused") && counts.messages() > 0, "it is paused on Artemis; resume it"));
    }

    private Backlog subscription(Object queue, String own, Backlog.Counts counts) {
        String name = JsonTree.text(queue, "name");
        String address = JsonTree.text(queue, "address");
        Matcher noLocal = NO_LOCAL.matcher(JsonTree.text(queue, "filter"));
        boolean isNoLocal = noLocal.find();
        String selector = FilterConverter.toSelector(noLocal.replaceFirst(""), true);
        Backlog shared = Backlog.ofSubscription(own, address, subscriptionOf(name, true, isNoLocal), selector, counts);
        boolean hasClientId = !shared.subscription().orElseThrow().clientId().isEmpty();
        if (!hasClientId
                && !name.endsWith(":global")
                && UNESCAPED_DOT.matcher(name).find()) {
            // An operator has named it, or an AMQP client, whose dots Artemis does not escape.
            SubscriptionSpec unknown =
                    new SubscriptionSpec(SubscriptionSpec.Kind.UNSHARED_DURABLE, "", name, isNoLocal);
            return Backlog.ofSubscription(own, address, unknown, selector, counts);
        }
        return !hasClientId || shared.matchesAny(sharedPatterns)
                ? shared
                : Backlog.ofSubscription(own, address, subscriptionOf(name, false, isNoLocal), selector, counts);
    }

    /** AMQP's shared subscriptions without a client ID have a suffix. */
    static SubscriptionSpec subscriptionOf(String queue, boolean shared, boolean noLocal) {
        SubscriptionSpec.Kind kind =
                shared ? SubscriptionSpec.Kind.SHARED_DURABLE : SubscriptionSpec.Kind.UNSHARED_DURABLE;
        SubscriptionSpec named = queue.endsWith(":global")
                ? new SubscriptionSpec(kind, "", queue.substring(0, queue.lastIndexOf(':')), false)
                : CoreNames.subscriptionOf(kind, queue);
        return new SubscriptionSpec(kind, named.clientId(), named.name(), noLocal && !shared);
    }

    @Override
    public String address() {
        return broker.address();
    }

    @Override
    public void prepare(List<Backlog> backlogs, Map<Backlog, Backlog> counterparts) throws JMSException {
        counterparts.forEach((here, there) -> subscriptions.put(CoreNames.queueOf(here.own()), there.label()));
        manage(management -> {
            if (dueTimesJob.isEmpty()) {
                String job = "due times of " + management.call("broker", "getNodeID");
                dueTimes.load(corduroy.readProgress(job));
                dueTimesJob = job;
            }
            for (Backlog each : backlogs) {
                String queue = CoreNames.queueOf(each.own());
                List<Object> scheduled = each.counts().scheduled() == 0
                        ? List.of()
                        : JsonTree.items(
                                JsonTree.parse(management.call("queue." + queue, "listScheduledMessagesAsJSON")));
                hasUnstoredTimes |= dueTimes.onListed(queue, scheduled, System.currentTimeMillis());
            }
            return true;
        });
        if (hasUnstoredTimes) {
            corduroy.writeProgress(dueTimesJob, dueTimes.format(System.currentTimeMillis()));
            hasUnstoredTimes = false;
        }
    }

    @Override
    public SourceQueue open(Backlog backlog) throws JMSException {
        return broker.connect(
                "",
                connection ->
                        new ArtemisQueue(connection, backlog.own(), statedAttempts, true, dueTimes, subscriptions));
    }

    @Override
    public void finish(List<Backlog> remaining) throws JMSException {
        boolean isEmpty = remaining.stream().allMatch(each -> each.counts().messages() == 0);
        if (!dueTimesJob.isEmpty()
                && (isEmpty || dueTimes.format(System.currentTimeMillis()).isEmpty())) {
            corduroy.deleteProgress(dueTimesJob);
        }
    }
}

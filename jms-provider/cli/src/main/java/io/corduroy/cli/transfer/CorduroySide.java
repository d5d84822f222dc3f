package io.corduroy.cli.transfer;

import io.corduroy.cli.command.ConnectionOptions;
import io.corduroy.cli.command.DestinationArgument;
import io.corduroy.client.AdminConnection;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.routing.Binding;
import io.corduroy.protocol.routing.VirtualQueue;
import io.corduroy.protocol.value.ErrorCode;
import jakarta.jms.JMSException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Corduroy as one side of a move. */
final class CorduroySide implements BrokerSide.Source, BrokerSide.Target, AutoCloseable {
    private final ConnectionOptions server;
    private final TransferOptions transfer;
    private final boolean isSource;
    private final AdminConnection admin;

    CorduroySide(ConnectionOptions server, TransferOptions transfer, boolean isSource) {
        this.server = server;
        this.transfer = transfer;
        this.isSource = isSource;
        admin = server.connect();
    }

    @Override
    public List<Backlog> list() throws JMSException {
        List<Backlog> all = new ArrayList<>();
        for (Map<String, String> row : admin.administer(AdminVerb.QUEUE_LIST, Map.of())) {
            String name = AdminColumn.NAME.textIn(row);
            Backlog queue = Backlog.ofQueue(name, name, countsIn(row));
            if (AdminColumn.KIND.textIn(row).equals("queue")) {
                all.add(queue.blockedIf(queue.destination().isOutbox(), "the server is still forwarding these messages")
                        .blockedIf(
                                isSource && SubscriptionAddress.parse(name).isPresent(),
                                "its name reads as that of a subscription"));
            }
        }
        for (Map<String, String> row : admin.administer(AdminVerb.TOPIC_LIST, Map.of())) {
            Backlog topic = Backlog.ofTopic(AdminColumn.NAME.textIn(row), Backlog.Counts.NONE);
            if (AdminColumn.KIND.textIn(row).equals("topic") && !topic.isWildcard()) {
                all.add(isSource ? withDelayed(topic) : topic);
            }
        }
        for (Map<String, String> row : admin.administer(AdminVerb.SUBSCRIPTION_LIST, Map.of())) {
            String clientId = AdminColumn.CLIENT_ID.textIn(row);
            if (AdminColumn.KIND.textIn(row).endsWith("shared-durable") && !clientId.equals(VirtualQueue.CLIENT_ID)) {
                SubscriptionAddress address = new SubscriptionAddress(
                        AdminColumn.TOPIC.textIn(row), clientId, AdminColumn.SUBSCRIPTION.textIn(row));
                all.add(subscription(address, new DestinationArgument(address).stat(admin)));
            }
        }
        return all;
    }

    private static Backlog.Counts countsIn(Map<String, String> row) {
        return new Backlog.Counts(
                AdminColumn.MESSAGES.numberIn(row),
                AdminColumn.DELAYED.numberIn(row),
                AdminColumn.CONSUMERS.numberIn(row));
    }

    /** A topic's count of delayed messages includes the redelivery delays of its subscriptions, which are moved with those. */
    private Backlog withDelayed(Backlog topic) throws JMSException {
        Map<String, String> row = topic.argument().stat(admin);
        long delayed = AdminColumn.DELAYED.numberIn(row);
        return topic.with(new Backlog.Counts(delayed, delayed, 0))
                .blockedIf(delayed > 0, "messages that were published with a delay can move only once they are due")
                .blockedIf(
                        "true".equals(row.get(DestinationSetting.STREAM.key())),
                        "a stream's records stay; only the backlogs of its subscriptions move");
    }

    private Backlog subscription(SubscriptionAddress address, Map<String, String> row) {
        SubscriptionSpec spec = new SubscriptionSpec(
                AdminColumn.KIND.textIn(row).startsWith("shared")
                        ? SubscriptionSpec.Kind.SHARED_DURABLE
                        : SubscriptionSpec.Kind.UNSHARED_DURABLE,
                address.clientId(),
                address.name(),
                AdminColumn.NO_LOCAL.textIn(row).equals("true"));
        return Backlog.ofSubscription(
                        address.toString(), address.topic(), spec, AdminColumn.SELECTOR.textIn(row), countsIn(row))
                .blockedIf(
                        address.clientId().equals(Binding.CLIENT_ID),
                        "it is a binding; configure a divert or a composite topic instead")
                .blockedIf(
                        !isSource && AdminColumn.INBOX.textIn(row).isEmpty(),
                        "it takes no messages in Corduroy: " + AdminColumn.DETAIL.textIn(row));
    }

    // As the source

    @Override
    public String address() {
        return "corduroy";
    }

    @Override
    public SourceQueue open(Backlog backlog) throws JMSException {
        AdminConnection connection = server.connect();
        return ForeignBroker.closingOnFailure(connection, open -> new CorduroySource(connection, backlog.argument()));
    }

    // As the target

    /** A subscription that exists stays as it is: its subscriber, or the operator, knows more than the source tells. */
    @Override
    public Backlog counterpartOf(Backlog source, Optional<Backlog> present, List<Backlog> all) {
        boolean lacksClientId = source.subscription()
                .filter(spec -> !spec.kind().isShared() && spec.clientId().isEmpty())
                .isPresent();
        return present.orElseGet(
                () -> source.as(lacksClientId ? "" : source.label())
                        .blockedIf(
                                lacksClientId,
                                "its name on Artemis does not tell whether it has a client ID, and where that ends; first run \"corduroy topic create\" and \"corduroy subscription create\""));
    }

    @Override
    public void create(Backlog counterpart) throws JMSException {
        String name = counterpart.destination().name();
        try {
            if (!counterpart.isWildcard()) {
                admin.administer(
                        counterpart.isQueue() ? AdminVerb.QUEUE_CREATE : AdminVerb.TOPIC_CREATE,
                        Map.of(AdminArgument.NAME.key(), name));
            }
        } catch (JMSException e) {
            if (!ErrorCode.DESTINATION_CONFLICT.name().equals(e.getErrorCode())) {
                throw e;
            }
        }
        if (counterpart.subscription().isPresent()) {
            SubscriptionSpec spec = counterpart.subscription().get();
            Map<String, String> arguments = new TreeMap<>(Map.of(
                    AdminArgument.TOPIC.key(), name,
                    AdminArgument.CLIENT_ID.key(), spec.clientId(),
                    AdminArgument.SUBSCRIPTION.key(), spec.name(),
                    AdminArgument.SHARED.key(), String.valueOf(spec.kind().isShared()),
                    AdminArgument.NO_LOCAL.key(), String.valueOf(spec.noLocal())));
            if (!counterpart.selector().isBlank()) {
                arguments.put(AdminArgument.SELECTOR.key(), counterpart.selector());
            }
            admin.administer(AdminVerb.SUBSCRIPTION_CREATE, arguments);
        }
    }

    @Override
    public TargetQueue open(Backlog counterpart, String job) throws JMSException {
        AdminConnection connection = server.connect();
        return ForeignBroker.closingOnFailure(
                connection, open -> transfer.open(connection, job, counterpart.argument()));
    }

    /** Empty if the job has no progress. */
    String readProgress(String job) throws JMSException {
        if (!hasProgress(job)) {
            return "";
        }
        try (AdminConnection connection = server.connect()) {
            return progressOf(connection, job).value();
        }
    }

    void writeProgress(String job, String value) throws JMSException {
        try (AdminConnection connection = server.connect()) {
            progressOf(connection, job).commit(value);
        }
    }

    void deleteProgress(String job) throws JMSException {
        if (hasProgress(job)) {
            admin.administer(
                    AdminVerb.QUEUE_DELETE,
                    Map.of(AdminArgument.NAME.key(), ProgressQueue.nameOf(job), AdminArgument.FORCE.key(), "true"));
        }
    }

    private boolean hasProgress(String job) throws JMSException {
        return !admin.administer(AdminVerb.QUEUE_LIST, Map.of(AdminArgument.PATTERN.key(), ProgressQueue.nameOf(job)))
                .isEmpty();
    }

    private static ProgressQueue progressOf(AdminConnection connection, String job) throws JMSException {
        connection.setClientID(ProgressQueue.nameOf(job));
        return ProgressQueue.open(connection, ProgressQueue.nameOf(job));
    }

    @Override
    public void close() throws JMSException {
        admin.close();
    }
}

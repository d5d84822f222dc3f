package io.corduroy.simulation.application;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.destination.SubscriptionSpec.Kind;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.simulation.history.Consumption;
import io.corduroy.simulation.history.Ledger;
import io.corduroy.simulation.history.SubscriptionRecord;
import io.corduroy.simulation.history.TestMessage;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One consumer of a session, which is reopened after it closes. */
final class ConsumerSlot {

    private static final int PREFETCH_BYTES = 64 * 1024;

    private final ReceivingSession session;
    private final SimulatedClient client;
    private final ConsumerPlan plan;
    private @Nullable Inbox inbox;

    ConsumerSlot(ReceivingSession session, ConsumerPlan plan) {
        this.session = session;
        this.client = session.client;
        this.plan = plan;
    }

    boolean isVacant() {
        return inbox == null || inbox.state == Inbox.State.CLOSED;
    }

    boolean hasUnseen() {
        return inbox != null && inbox.unseenCount() > 0;
    }

    int consumerId() {
        return current().consumerId;
    }

    String consumerName() {
        return current().name;
    }

    SubscriptionRecord subscription() {
        return current().subscription;
    }

    private Inbox current() {
        return Objects.requireNonNull(inbox);
    }

    /** Opens a consumer; the session waits for the response. */
    void open(Consumer<Failure> onFailed) {
        int consumerId = client.nextConsumerId();
        String name = session.name() + "/" + consumerId;
        SubscriptionRecord subscription = subscriptionFor(consumerId);
        Inbox opening = new Inbox(session, consumerId, name, subscription, plan.prefetch());
        inbox = opening;
        client.register(opening);
        client.ledger.opening(subscription, this, name);
        if (plan.kind().isShared()) {
            client.ledger.reassignments().onCompetingConsumer(name, client.config.instance(), consumerId);
        }
        session.await();
        client.engine.openConsumer(
                new ConsumerSpec(
                        consumerId,
                        session.id(),
                        plan.destination(),
                        new SubscriptionSpec(plan.kind(), client.config.clientId(), plan.name(), false),
                        plan.colour() == SubscriptionRecord.ALL_COLOURS
                                ? ""
                                : TestMessage.selector(
                                        plan.colour(),
                                        client.world.seed()
                                                + plan.colour()
                                                + plan.name().hashCode()),
                        plan.mode(),
                        plan.prefetch(),
                        PREFETCH_BYTES),
                Completion.of(
                        done -> {
                            if (opening.state == Inbox.State.OPENING) {
                                opening.state = Inbox.State.OPEN;
                            }
                            if (plan.destination().kind().isTemporary()) {
                                client.replyAddresses.add(plan.destination());
                            }
                            if (plan.kind() != Kind.QUEUE) {
                                client.ledger.exists(subscription, name);
                            }
                            client.ledger.totals().count("consumers");
                            session.onOpened();
                            session.proceed();
                        },
                        failure -> {
                            client.world.note("not opened", name + ": " + failure, consumerId);
                            client.ledger.totals().count("consumers refused");
                            opening.state = Inbox.State.CLOSED;
                            onFailed.accept(failure);
                        }));
    }

    private SubscriptionRecord subscriptionFor(int consumerId) {
        Ledger ledger = client.ledger;
        return switch (plan.kind()) {
            case QUEUE -> ledger.queue(plan.destination());
            case UNSHARED ->
                ledger.subscribing(
                        plan.destination(), "of " + client.name + " consumer " + consumerId, false, plan.colour());
            case SHARED -> {
                // It exists only while it has consumers, so it must get only the messages sent while one stays open.
                SubscriptionRecord shared =
                        ledger.subscribing(plan.destination(), "shared " + qualifiedName(), false, plan.colour());
                ledger.ended(shared);
                yield shared;
            }
            case UNSHARED_DURABLE, SHARED_DURABLE -> durableSubscription();
        };
    }

    /** Its subscription, which must be durable, also while it has no consumer. */
    SubscriptionRecord durableSubscription() {
        return client.ledger.subscribing(plan.destination(), qualifiedName(), true, plan.colour());
    }

    private String qualifiedName() {
        return (client.config.clientId().isEmpty() ? "" : client.config.clientId() + ":") + plan.name();
    }

    Inbox.Arrived take() {
        return current().removeFirst();
    }

    /** The taken message has been fetched completely, or is lost. */
    void onTaken() {
        client.engine.taken(current().consumerId, 1, client.world.nowMs());
    }

    void checkSelected(Consumption consumption) {
        if (plan.colour() != SubscriptionRecord.ALL_COLOURS && plan.colour() != consumption.colour()) {
            client.world.violated("not selected, and delivered: " + consumption + " to " + current().name);
        }
    }

    /** Pulls a message if the consumer has no prefetch. */
    void pull() {
        Inbox asking = current();
        if (plan.prefetch() == 0 && asking.state == Inbox.State.OPEN && !asking.pulling) {
            asking.pulling = true;
            client.engine.pull(asking.consumerId);
        }
    }

    /** Closes the consumer and releases its prefetched messages. */
    void close() {
        Inbox closing = current();
        if (closing.state != Inbox.State.OPEN) {
            return;
        }
        closing.state = Inbox.State.CLOSING;
        if (!closing.subscription.isDurable()) {
            client.ledger.ended(closing.subscription, closing.name);
        }
        client.ledger.totals().add("unseen at close", closing.unseenCount());
        client.engine.closeConsumer(
                closing.consumerId, closing.dropUnseen(), session.then(outcome -> closing.state = Inbox.State.CLOSED));
    }

    /** Releases a message that expired in the prefetch buffer. */
    void releaseExpired(Delivery delivery) {
        client.ledger.totals().count("deliveries passed over");
        List<LaneRange> ranges = List.of(Inbox.rangeOf(delivery));
        client.engine.release(current().consumerId, false, ranges, Completion.ignored());
        session.wake();
    }

    /** Drains the consumer, as receiveNoWait does. */
    void drain() {
        client.ledger.totals().count("drains");
        drainIfOpen();
    }

    void drainIfOpen() {
        if (!isVacant() && current().state == Inbox.State.OPEN) {
            client.engine.drain(current().consumerId, session.then(outcome -> {}));
        }
    }
}

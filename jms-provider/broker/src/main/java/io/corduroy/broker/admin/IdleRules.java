package io.corduroy.broker.admin;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.attachment.RequestRefused;
import io.corduroy.broker.connection.AttachedClients;
import io.corduroy.broker.delivery.SubscriptionDelivery;
import io.corduroy.broker.destination.DestinationDeleter;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.routing.VirtualQueue;
import io.corduroy.protocol.value.ErrorCode;
import java.util.Optional;

/**
 * Decides whether a destination or subscription may be deleted for being idle. The list of candidates and the check of each
 * deletion use the same rules. A command's check runs in a prepared step, which keeps out sends and consumers until the outcome.
 */
record IdleRules(PartitionState state, AttachedClients clients, DestinationDeleter deletions) {
    void check(AdminRequest request, Destination destination) throws RequestRefused {
        long idleMs = idleMs(destination);
        check(request, destination.name().toString(), idleMs, obstacle(request, destination));
    }

    void check(AdminRequest request, Subscription subscription) throws RequestRefused {
        long idleMs = idleMs(subscription);
        check(request, subscription.describe(), idleMs, obstacle(request, subscription));
    }

    private static void check(AdminRequest request, String subject, long idleMs, Optional<String> obstacle)
            throws RequestRefused {
        if (idleMs < request.durationMs(AdminArgument.IF_IDLE).orElseThrow()) {
            throw new RequestRefused(
                    ErrorCode.IN_USE,
                    subject + (idleMs == 0 ? " is in use" : " is known to be idle for only " + idleMs + " ms"));
        }
        if (obstacle.isPresent()) {
            throw new RequestRefused(ErrorCode.IN_USE, subject + " " + obstacle.get());
        }
    }

    long idleMs(Destination destination) {
        boolean hasConsumers =
                destination.subscriptions().stream().anyMatch(each -> SubscriptionTotals.consumersOf(each) > 0);
        return hasConsumers ? 0 : state.uses().idleMs(destination.usedMs());
    }

    long idleMs(Subscription subscription) {
        return SubscriptionTotals.consumersOf(subscription) > 0
                ? 0
                : state.uses().idleMs(subscription.usedMs());
    }

    Optional<String> obstacle(AdminRequest request, Destination destination) {
        return obstacle(destination).or(() -> losing(request, messagesOf(destination)));
    }

    /** What keeps a destination even if its messages may be deleted. */
    Optional<String> obstacle(Destination destination) {
        if (isTemporaryOrInternal(destination)) {
            return Optional.of("is temporary or internal");
        }
        if (destination.settings().stream()) { // a paused member of a group leaves no trace here
            return Optional.of("is a stream; delete it by name");
        }
        if (destination.isBound()) {
            return Optional.of((destination.settings().bound() ? "is bound to a topic" : "belongs to a virtual topic")
                    + "; delete it by name");
        }
        if (destination.scheduledCount() > 0 || state.replays().awaitsDelayed(destination)) {
            return Optional.of("has messages that are not due yet");
        }
        if (state.hasUncommittedSends(destination)) {
            return Optional.of("has messages in an open transaction");
        }
        return state.replays()
                .obstacleToDeleting(destination)
                .or(() -> destination.isQueue() ? Optional.empty() : deletions.useOf(destination))
                .map(use -> "has " + use)
                .or(() -> destination.isQueue()
                        ? unsettled(destination.subscriptions().get(0))
                        : reconnecting());
    }

    Optional<String> obstacle(AdminRequest request, Subscription subscription) {
        if (VirtualQueue.boundBy(subscription.spec()).isPresent()) {
            return Optional.of("binds a queue to a virtual topic; delete it by name");
        }
        if (subscription.binding().isPresent()) {
            return Optional.of("binds a queue; use \"corduroy topic unbind\"");
        }
        return unsettled(subscription).or(() -> losing(request, subscription.depth()));
    }

    private Optional<String> unsettled(Subscription subscription) {
        boolean[] held = {
            subscription.watcher() instanceof SubscriptionDelivery delivery
                    && delivery.consumers().hasHolder()
        };
        state.transactions()
                .forEach(open -> open.forEachAcknowledged((id, range) -> held[0] |= id == subscription.id()));
        return held[0] ? Optional.of("has messages that a session or transaction holds") : reconnecting();
    }

    /** The consumers of such a client are not known yet. */
    private Optional<String> reconnecting() {
        return clients.all().stream().anyMatch(AttachedClient::isAwaitedFromEarlierEpoch)
                ? Optional.of("may have consumers that are reconnecting; try again")
                : Optional.empty();
    }

    private static Optional<String> losing(AdminRequest request, long messages) {
        return messages > 0 && !request.flag(AdminArgument.WITH_MESSAGES)
                ? Optional.of("holds messages; add --with-messages to delete them")
                : Optional.empty();
    }

    static boolean isTemporaryOrInternal(Destination destination) {
        return destination.name().kind().isTemporary()
                || destination.name().isOutbox()
                || TopicPattern.isWildcardTopic(destination.name());
    }

    static long messagesOf(Destination destination) {
        return destination.waitingCount() + destination.retainedCount();
    }
}

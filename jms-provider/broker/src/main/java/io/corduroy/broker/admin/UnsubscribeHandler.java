package io.corduroy.broker.admin;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.attachment.RequestRefused;
import io.corduroy.broker.port.Forwarder;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.ErrorCode;
import java.util.HashMap;
import java.util.Map;

/**
 * Turns the {@code Unsubscribe} of a partitioned subscription, or one with a deep backlog, into a recorded operation. A
 * client sends the frame to every log partition. The one with the subscription's first part deletes all parts, and the
 * others report nothing to delete.
 *
 * <p>A replacement does the same: the client claims the name on all log partitions but one, and
 * opens the consumer on that one.
 */
final class UnsubscribeHandler {
    private static final int MAX_PENDING = 1_024;
    private static final int MAX_ATTEMPTS = 3;

    private final int partition;
    private final PartitionState state;
    private final PartitionEffects shell;

    /** By ticket. */
    private final Map<String, Pending> pending = new HashMap<>();

    private long tickets;

    private record Pending(
            AttachedClient client,
            AttachedClient.LinkSide link,
            long requestId,
            Subscription subscription,
            boolean opensConsumer,
            Runnable deleteHere,
            Runnable onFailed) {
        void fail(ErrorCode code, String text) {
            onFailed.run();
            link.failed(requestId, code, text);
        }

        boolean isAwaited() {
            return link.isOpen() && client.link == link;
        }
    }

    UnsubscribeHandler(int partition, PartitionState state, PartitionEffects shell) {
        this.partition = partition;
        this.state = state;
        this.shell = shell;
    }

    void onUnsubscribe(AttachedClient client, ClientFrame.Unsubscribe command, Runnable deleteHere) {
        Subscription found = state.subscription(command.subscription());
        if (found != null && isDeletedBy(command, found) && needsOperation(client, found)) {
            admit(new Pending(client, client.link, command.requestId(), found, false, deleteHere, () -> {}));
        } else {
            deleteHere.run();
        }
    }

    boolean onReplace(
            AttachedClient client, long requestId, Subscription replaced, Runnable deleteHere, Runnable onFailed) {
        boolean needed = needsOperation(client, replaced);
        if (needed) {
            admit(new Pending(client, client.link, requestId, replaced, true, deleteHere, onFailed));
        }
        return needed;
    }

    /** A frame for only one kind claims the name for a topic. */
    private static boolean isDeletedBy(ClientFrame.Unsubscribe command, Subscription found) {
        return command.anyKind()
                ? command.keptTopic().isEmpty()
                : found.spec().kind() == command.subscription().kind()
                        && !found.destination().name().name().equals(command.keptTopic());
    }

    private void admit(Pending request) {
        if (pending.size() < MAX_PENDING) {
            start(request, 1);
        } else {
            failAsUnknown(request, "partition " + partition + " is deleting " + MAX_PENDING + " subscriptions");
        }
    }

    private boolean needsOperation(AttachedClient client, Subscription subscription) {
        Destination topic = subscription.destination();
        boolean hasQueuePartitions = TopicPattern.isWildcardTopic(topic.name())
                ? shell.partitionCount() > 1
                : QueueLayout.partitionsIn(topic.settings().layout()).size() > 1;
        return subscription.isDurable()
                && !client.instance.isInternal()
                && shell.forwarder().isPresent()
                && (hasQueuePartitions || StepVerbs.isDeep(subscription));
    }

    private void start(Pending request, int attempt) {
        String ticket = state.epoch() + "-" + ++tickets;
        pending.put(ticket, request);
        shell.forwarder().orElseThrow().unsubscribe(deletionOf(request.subscription()), partition, ticket, reply -> {
            pending.remove(ticket);
            if (request.isAwaited()) {
                onReply(request, attempt, reply);
            } else {
                request.onFailed().run();
            }
        });
    }

    static AdminRequest deletionOf(Subscription subscription) {
        SubscriptionSpec spec = subscription.spec();
        return new AdminRequest(
                AdminVerb.SUBSCRIPTION_DELETE,
                Map.of(
                        AdminArgument.TOPIC.key(),
                                subscription.destination().name().name(),
                        AdminArgument.SUBSCRIPTION.key(), spec.name(),
                        AdminArgument.CLIENT_ID.key(), spec.clientId(),
                        AdminArgument.SHARED.key(), String.valueOf(spec.kind().isShared())));
    }

    private void onReply(Pending request, int attempt, Forwarder.Reply reply) {
        ErrorCode code = reply.failure().orElse(null);
        boolean deleted = code == null || request.subscription().isDeleted();
        if (request.opensConsumer() && (deleted || code == ErrorCode.SUBSCRIPTION_UNKNOWN)) {
            request.deleteHere().run();
        } else if (deleted) {
            request.link().done(request.requestId());
        } else if (code == ErrorCode.DESTINATION_UNKNOWN) {
            request.deleteHere().run();
        } else if (code == ErrorCode.SUBSCRIPTION_UNKNOWN
                || (code == ErrorCode.IN_USE && !isPrepared(request.subscription()))) {
            request.fail(request.opensConsumer() ? ErrorCode.SUBSCRIPTION_CONFLICT : code, reply.text());
        } else if (attempt < MAX_ATTEMPTS) {
            start(request, attempt + 1);
        } else {
            failAsUnknown(request, reply.text());
        }
    }

    /** Whether an earlier attempt may still delete it. */
    private boolean isPrepared(Subscription subscription) {
        return state.operations().preparedOn(subscription.destination().name()).stream()
                .anyMatch(step -> step.blocksConsumer(subscription.spec()));
    }

    /** Never a refusal: another partition or an earlier attempt may succeed. */
    private static void failAsUnknown(Pending request, String why) {
        request.fail(
                ErrorCode.INTERNAL,
                "the subscription is deleted on all partitions or on none; repeat the call to be sure: " + why);
    }

    /** A late operation must not go on: its client may have been refused elsewhere, or have subscribed again. */
    void requireAwaited(String ticket) throws RequestRefused {
        Pending request = pending.get(ticket);
        if (request == null || !request.isAwaited() || request.subscription().isDeleted()) {
            throw new RequestRefused(ErrorCode.SUBSCRIPTION_CONFLICT, "the request to unsubscribe is out of date");
        }
    }
}

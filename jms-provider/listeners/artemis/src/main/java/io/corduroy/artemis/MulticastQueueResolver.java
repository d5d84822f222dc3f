package io.corduroy.artemis;

import io.corduroy.artemis.message.CoreNames;
import io.corduroy.artemis.message.FilterConverter;
import io.corduroy.artemis.wire.CoreRequest;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.engine.routing.ConsumerTarget;
import io.corduroy.client.engine.routing.NameTranslator;
import io.corduroy.gateway.DeliveryOutcome;
import io.corduroy.gateway.GatewayConnection;
import io.corduroy.gateway.OutcomeJoiner;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.destination.SubscriptionSpec.Kind;
import io.corduroy.protocol.value.ErrorCode;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds and creates the subscriptions that Core knows as multicast queues. */
record MulticastQueueResolver(CoreSession session) {
    /** Begins the name of a JMS client's shared non-durable subscription. */
    private static final String NON_DURABLE = "nonDurable.";

    private GatewayConnection connection() {
        return session.client.connection();
    }

    static boolean isSharedByJms(String queue) {
        return queue.startsWith(NON_DURABLE);
    }

    /** Finds a durable subscription by JMS's name or by the whole name, or another socket's temporary one. */
    void find(String queue, Completion<Optional<QueueSource>> completion) {
        Set<SubscriptionSpec> candidates = new LinkedHashSet<>();
        if (!queue.isEmpty()) {
            candidates.add(CoreNames.subscriptionOf(Kind.SHARED_DURABLE, queue));
            candidates.add(new SubscriptionSpec(Kind.SHARED_DURABLE, "", queue, false));
        }
        if (!queue.isEmpty()
                && (!session.client.isJms || (CoreNames.mayBeTemporary(queue) && !session.rewritesSelectors()))) {
            candidates.add(new SubscriptionSpec(Kind.SHARED, "", queue, false));
        }
        candidates.removeIf(each -> each.name().length() > DestinationName.MAX_NAME_LENGTH);
        find(queue, candidates.iterator(), completion);
    }

    private void find(
            String queue, Iterator<SubscriptionSpec> candidates, Completion<Optional<QueueSource>> completion) {
        if (!candidates.hasNext()) {
            completion.onDone(Optional.empty());
            return;
        }
        connection()
                .lookups()
                .subscription(
                        candidates.next(),
                        completion.after(found -> found.ifPresentOrElse(
                                stored -> completion.onDone(Optional.of(sourceOf(queue, stored))),
                                () -> find(queue, candidates, completion))));
    }

    private QueueSource sourceOf(String queue, NameTranslator.Described stored) {
        ConsumerTarget target = stored.target();
        String filter = FilterConverter.toFilter(target.selector(), target.subscription(), session.rewritesSelectors());
        return QueueSource.ofSubscription(
                        queue, filter, !target.subscription().kind().isDurable(), target)
                .withCounts(stored.consumers(), stored.messages());
    }

    /** What a request for a non-durable subscription means. */
    QueueSource nonDurable(CoreRequest.CreateQueue request) {
        String queue = request.queue();
        SubscriptionSpec spec;
        if (isSharedByJms(queue)) {
            spec = CoreNames.subscriptionOf(Kind.SHARED, queue.substring(NON_DURABLE.length()));
        } else if (session.rewritesSelectors() && request.temporary()) {
            spec = new SubscriptionSpec(Kind.UNSHARED, "", "", false);
        } else {
            spec = new SubscriptionSpec(Kind.SHARED, "", queue, false);
        }
        return QueueSource.ofSubscription(queue, request.filter(), request.temporary(), targetOf(request, spec));
    }

    private ConsumerTarget targetOf(CoreRequest.CreateQueue request, SubscriptionSpec spec) {
        return new ConsumerTarget(
                QueueSource.withOptions(session.client.addresses.topicOf(request.address()), request.options()),
                spec,
                // Only the text of a durable one is compared, and the sockets of a shared one must agree on it.
                FilterConverter.toSelector(
                        request.filter(),
                        session.rewritesSelectors() || !spec.kind().isDurable()),
                false,
                0);
    }

    /** Never replaces a subscription: as on Artemis, the client has to delete it first. */
    void createDurable(CoreRequest.CreateQueue request, Completion<Nothing> completion) {
        find(request.queue(), completion.after(found -> {
            if (found.isEmpty()) {
                create(request, completion);
            } else if (request.shared() && !matches(found.get(), request)) {
                completion.onFailed(Failure.refused(
                        ErrorCode.SUBSCRIPTION_CONFLICT,
                        "subscription \"" + request.queue() + "\" has another topic or selector; unsubscribe first"));
            } else if (request.shared() || !request.awaited()) {
                completion.onDone(Nothing.NOTHING);
            } else {
                completion.onFailed(QueueRequestHandler.exists(request.queue()));
            }
        }));
    }

    private static boolean matches(QueueSource stored, CoreRequest.CreateQueue request) {
        return stored.info().address().equals(request.address())
                && stored.info().filter().equals(request.filter());
    }

    private void create(CoreRequest.CreateQueue request, Completion<Nothing> completion) {
        boolean hasJmsName = session.client.isJms && !request.automatic();
        Kind kind =
                hasJmsName && !request.shared() && !session.isOfAdapter ? Kind.UNSHARED_DURABLE : Kind.SHARED_DURABLE;
        SubscriptionSpec spec = hasJmsName
                ? CoreNames.subscriptionOf(kind, request.queue())
                : new SubscriptionSpec(kind, "", request.queue(), false);
        OutcomeJoiner steps = new OutcomeJoiner();
        connection()
                .receiver(targetOf(request, spec), false, TemporaryQueueTable.Idle.LISTENER, steps.part())
                .close(List.of(), DeliveryOutcome.UNSEEN, steps.part());
        steps.then(completion.after(created -> verify(request, spec, completion)));
    }

    /** If the client does not recognize its subscription, it deletes the backlog at its next start. */
    private void verify(CoreRequest.CreateQueue request, SubscriptionSpec spec, Completion<Nothing> completion) {
        find(request.queue(), completion.after(found -> {
            if (found.isEmpty()
                    || matches(found.get(), request)
                    || (request.filter().isBlank() && !request.filter().isEmpty())) {
                completion.onDone(Nothing.NOTHING);
                return;
            }
            Failure refusal = CoreErrors.unsupported(
                    "this spelling of a durable subscription's topic or selector",
                    "write them as \"" + found.get().info().address() + "\" and \""
                            + found.get().info().filter() + '"');
            connection()
                    .unsubscribe(spec, Completion.<Nothing>ignored().precededBy(() -> completion.onFailed(refusal)));
        }));
    }
}

package io.corduroy.artemis;

import io.corduroy.artemis.message.CoreNames;
import io.corduroy.artemis.message.FilterConverter;
import io.corduroy.artemis.wire.CoreRequest;
import io.corduroy.artemis.wire.CoreResponse;
import io.corduroy.artemis.wire.RoutingKind;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.engine.routing.ConsumerTarget;
import io.corduroy.gateway.OutcomeJoiner;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationName.Kind;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.routing.VirtualQueue;
import io.corduroy.protocol.value.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Executes a session's requests about addresses and queues. They name a queue without its kind, although a queue and a
 * subscription may share a name here.
 *
 * <p>A JMS client is therefore never told that an address has its queue. It then creates the queue right before each consumer,
 * and that request states the kind, unless only a subscription has the name. Any other name is a subscription, if there is one.
 */
final class QueueRequestHandler {
    private final CoreClient client;
    private final MulticastQueueResolver subscriptions;

    /** What the session's latest request has created, for the consumer that follows. */
    private @Nullable QueueSource created;

    /** The anycast address that the client has just created, in order to send to it. */
    private String createdAddress = "";

    QueueRequestHandler(CoreSession session) {
        client = session.client;
        subscriptions = new MulticastQueueResolver(session);
    }

    static Failure exists(String queue) {
        return Failure.refused(ErrorCode.DESTINATION_CONFLICT, "queue \"" + queue + "\" exists already");
    }

    private static Failure missing(String queue) {
        return Failure.refused(ErrorCode.DESTINATION_UNKNOWN, "queue \"" + queue + "\" does not exist");
    }

    // Queries

    void describeAddress(String address, Completion<CoreResponse> completion) {
        created = null;
        String queue = CoreNames.queueOf(address);
        if (address.equals(Management.ADDRESS)) {
            completion.onDone(new CoreResponse.AddressInfo(true, List.of(address)));
        } else if (client.temporaries.destinationOf(address).isPresent()) {
            completion.onDone(new CoreResponse.AddressInfo(true, client.temporaries.queuesOf(address)));
        } else if (!queue.equals(address)) {
            find(
                    queue,
                    completion.after(found -> completion.onDone(
                            new CoreResponse.AddressInfo(true, found.isPresent() ? List.of(queue) : List.of()))));
        } else {
            refreshUnlessJms(address);
            client.addresses.find(
                    address,
                    completion.after(found -> completion.onDone(new CoreResponse.AddressInfo(
                            found.exists(), found.queue == null || client.isJms ? List.of() : List.of(address)))));
        }
    }

    private void refreshUnlessJms(String address) {
        if (!client.isJms) {
            client.addresses.forget(address);
        }
    }

    void describe(String name, Completion<CoreResponse> completion) {
        created = null;
        if (name.equals(Management.ADDRESS)) {
            completion.onDone(QueueSource.ofQueue(name, CoreNames.of(Kind.QUEUE, name), "", false)
                    .info());
            return;
        }
        find(
                CoreNames.queueOf(name),
                completion.after(found -> completion.onDone(
                        found.map(QueueSource::info).orElseGet(() -> CoreResponse.QueueInfo.missing(name)))));
    }

    /** Finds what a name means, with its present counts. */
    private void find(String queue, Completion<Optional<QueueSource>> completion) {
        Optional<QueueSource> own = client.temporaries.find(queue);
        refreshUnlessJms(queue);
        if (own.isPresent()) {
            completion.onDone(Optional.of(own.get().withCounts(client.consumersOf(queue), 0)));
        } else if (client.addresses
                .cached(queue)
                .filter(known -> known.isOnlyQueue)
                .isPresent()) {
            findQueue(queue, completion);
        } else {
            subscriptions.find(queue, completion.after(found -> {
                if (found.isPresent()) {
                    completion.onDone(found);
                } else {
                    findQueue(queue, completion);
                }
            }));
        }
    }

    private void findQueue(String queue, Completion<Optional<QueueSource>> completion) {
        client.addresses.find(queue, completion.after(found -> {
            if (found.queue == null) {
                completion.onDone(Optional.empty());
                return;
            }
            found.isOnlyQueue = true;
            QueueSource source = QueueSource.ofQueue(queue, found.queue, "", false);
            if (found.queue.kind().isTemporary()) {
                completion.onDone(Optional.of(source));
                return;
            }
            client.connection().lookups().queue(found.queue, completion.after(stored -> {
                if (stored.isEmpty()) {
                    client.addresses.forget(queue);
                }
                completion.onDone(stored.map(counts -> source.withCounts(counts.consumers(), counts.messages())));
            }));
        }));
    }

    // Consumers

    /** Yields what a consumer reads. */
    void sourceOf(CoreRequest.CreateConsumer request, Completion<QueueSource> completion) {
        String queue = request.queue();
        QueueSource known = created != null && created.info().queue().equals(queue)
                ? created
                : client.temporaries.find(queue).orElse(null);
        created = null;
        Completion<QueueSource> found = completion.after(source -> select(source, request, completion));
        QueueSource byName = QueueSource.ofQueue(queue, CoreNames.of(Kind.QUEUE, queue), "", false);
        if (known != null) {
            found.onDone(known);
        } else if (request.browses() && client.isJms) {
            found.onDone(byName);
        } else if (!CoreNames.queueOf(queue).equals(queue)) {
            findQualified(queue, found.after(stored -> found.onDone(stored.orElse(byName))));
        } else {
            find(
                    queue,
                    found.after(stored -> stored.ifPresentOrElse(found::onDone, () -> found.onFailed(missing(queue)))));
        }
    }

    /**
     * Finds the subscription that {@code address::queue} means. If the first part is no address, it is that of a client ID or
     * subscription name with two colons, which the client leaves out when it creates the subscription.
     */
    private void findQualified(String name, Completion<Optional<QueueSource>> completion) {
        String address = name.substring(0, name.indexOf("::"));
        subscriptions.find(CoreNames.queueOf(name), completion.after(stored -> {
            if (stored.isEmpty() || stored.get().info().address().equals(address)) {
                completion.onDone(stored);
            } else {
                client.addresses.find(
                        address, completion.after(found -> completion.onDone(stored.filter(each -> !found.exists()))));
            }
        }));
    }

    /** The selector of another socket's non-durable subscription is unknown, so the broker compares it with the consumer's. */
    private void select(QueueSource source, CoreRequest.CreateConsumer request, Completion<QueueSource> completion) {
        String filter = request.filter();
        if (!source.isQueue() && request.browses()) {
            completion.onFailed(CoreErrors.unsupported("browsing a subscription", "bind a queue to the topic"));
        } else if (filter.isBlank()
                || FilterConverter.areSame(filter, source.info().filter())) {
            completion.onDone(source);
        } else if (source.isQueue()
                || (source.info().filter().isEmpty() && !source.info().durable())) {
            String selector = FilterConverter.toSelector(filter, true);
            if (!refuses(filter, source.isQueue(), completion)) {
                completion.onDone(source.withSelector(selector));
            }
        } else {
            completion.onFailed(CoreErrors.unsupported(
                    "a consumer with another filter than its subscription's", "give the filter to the subscription"));
        }
    }

    /** Fails the request if a subscription could not have its filter. */
    private static boolean refuses(String filter, boolean ofQueue, Completion<?> completion) {
        Optional<String> name = ofQueue ? Optional.empty() : FilterConverter.nameOnlyForQueues(filter);
        name.ifPresent(found -> completion.onFailed(CoreErrors.unsupported(
                "this use of " + found + " in a filter",
                "use JMSXGroupID, JMS_CORDUROY_OriginalDestination or a property that the sender sets")));
        return name.isPresent();
    }

    // Changes

    /** An anycast address means nothing without its queue, which the client creates next. */
    void createAddress(CoreRequest.CreateAddress request, Completion<Nothing> completion) {
        DestinationName topic = CoreNames.of(Kind.TOPIC, request.address());
        if (!request.multicast() || TopicPattern.hasWildcard(request.address())) {
            createdAddress = request.automatic() ? request.address() : "";
            completion.onDone(Nothing.NOTHING);
        } else if (request.automatic()) {
            client.connection().resolve(topic, completion);
        } else {
            client.connection().create(topic, ignoringConflict(completion));
        }
    }

    /** For a creation that may be repeated. */
    static Completion<Nothing> ignoringConflict(Completion<Nothing> completion) {
        return Completion.of(completion::onDone, failure -> {
            if (failure.code() == ErrorCode.DESTINATION_CONFLICT) {
                completion.onDone(Nothing.NOTHING);
            } else {
                completion.onFailed(failure);
            }
        });
    }

    void create(CoreRequest.CreateQueue request, Completion<Nothing> completion) {
        String queue = request.queue();
        boolean ofOwnAddress = queue.equals(request.address());
        boolean isForReply = queue.equals(createdAddress);
        created = null;
        createdAddress = "";
        if (refuses(request.filter(), false, completion)) {
            return;
        }
        if (request.temporary() && ofOwnAddress) {
            createTemporary(request, isForReply, completion);
        } else if (request.routing() == RoutingKind.ANYCAST) {
            createAnycast(request, completion);
        } else if (request.temporary()
                || (!request.durable() && (request.shared() || MulticastQueueResolver.isSharedByJms(queue)))) {
            subscribe(request, completion);
        } else {
            client.addresses.forget(queue);
            subscriptions.createDurable(request, completion);
        }
    }

    /** A replier would create the queue of a requester that has left, or is failing over and needs the name. */
    private void createTemporary(CoreRequest.CreateQueue request, boolean isForReply, Completion<Nothing> completion) {
        String address = request.address();
        if (!request.options().isEmpty()) {
            completion.onFailed(
                    CoreErrors.unsupported("a temporary queue with " + request.options(), "remove the option"));
        } else if (isForReply) {
            client.addresses.remember(address, AddressResolver.Found.of(CoreNames.of(Kind.TEMPORARY_QUEUE, address)));
            completion.onDone(Nothing.NOTHING);
        } else {
            client.temporaries.createDestination(address, request.filter(), completion);
        }
    }

    private void createAnycast(CoreRequest.CreateQueue request, Completion<Nothing> completion) {
        String queue = request.queue();
        DestinationName name = client.addresses
                .cached(queue)
                .map(found -> found.queue)
                .orElseGet(() -> CoreNames.of(Kind.QUEUE, queue));
        boolean isOfVirtualTopic = VirtualQueue.of(queue)
                .filter(virtual -> virtual.isOf(request.address()))
                .isPresent();
        if (!queue.equals(request.address()) && !isOfVirtualTopic) {
            completion.onFailed(CoreErrors.unsupported(
                    "the anycast queue \"" + queue + "\" on the address \"" + request.address() + '"',
                    "send to the queue's own name, or use a multicast address"));
        } else if (!request.filter().isEmpty()) {
            completion.onFailed(CoreErrors.unsupported("a queue with a filter", "give the filter to its consumers"));
        } else if (name.kind().isTemporary()) { // it had no consumer to restore it at a reconnect
            client.temporaries.createDestination(queue, "", completion);
        } else {
            QueueSource source = QueueSource.ofQueue(queue, name, request.options(), true);
            created = source;
            if (request.options().equals("exclusive=true")) {
                createExclusive(name, request.automatic(), completion);
            } else if (request.automatic()
                    && request.awaited()
                    && request.options().isEmpty()) {
                createUnlessMulticast(name, completion);
            } else if (request.automatic() || !request.options().isEmpty()) {
                client.connection().resolve(source.target().name(), completion);
            } else {
                client.connection().create(name, completion);
            }
        }
    }

    /** A JMS client creates the queue that it is about to read, and Artemis then lets it read a multicast queue of that name. */
    private void createUnlessMulticast(DestinationName name, Completion<Nothing> completion) {
        Completion<Optional<QueueSource>> multicast = completion.after(found -> {
            if (found.isPresent()) {
                created = found.get();
                completion.onDone(Nothing.NOTHING);
            } else {
                client.connection().resolve(name, completion);
            }
        });
        client.addresses.find(name.name(), multicast.after(found -> {
            if (found.queue == null) {
                subscriptions.find(name.name(), multicast);
            } else {
                multicast.onDone(Optional.empty());
            }
        }));
    }

    /** As on Artemis, a queue that exists keeps its settings. */
    private void createExclusive(DestinationName name, boolean automatic, Completion<Nothing> completion) {
        Completion<Nothing> made = automatic ? ignoringConflict(completion) : completion;
        client.addresses.find(name.name(), made.after(found -> {
            if (automatic && found.queue != null) {
                made.onDone(Nothing.NOTHING);
            } else {
                client.connection().create(name, Map.of("exclusive", "true"), made);
            }
        }));
    }

    private void subscribe(CoreRequest.CreateQueue request, Completion<Nothing> completion) {
        OutcomeJoiner steps = new OutcomeJoiner();
        if (!request.awaited() && request.automatic()) {
            client.temporaries.restoreTopic(request.address(), steps.part());
        }
        QueueSource source = subscriptions.nonDurable(request);
        if (MulticastQueueResolver.isSharedByJms(request.queue()) || (client.isJms && !request.temporary())) {
            created = source; // it lasts as long as its consumers
        } else {
            client.temporaries.subscribe(source, steps.part());
        }
        steps.then(completion);
    }

    /** A JMS client deletes only what it takes for a subscription, and must not hit a queue of that name. After a reconnect, it may have created its temporary queue again as a lasting one. */
    void delete(String name, Completion<Nothing> completion) {
        String queue = CoreNames.queueOf(name);
        if (client.temporaries.find(queue).isPresent()) {
            client.temporaries.delete(queue, completion);
            return;
        }
        client.addresses.forget(queue);
        find(queue, completion.after(found -> {
            client.addresses.forget(queue);
            ConsumerTarget target = found.map(QueueSource::target).orElse(null);
            if (target == null) {
                completion.onFailed(missing(queue));
            } else if (!target.name().kind().isQueue()
                    && target.subscription().kind().isDurable()) {
                client.connection().unsubscribe(target.subscription(), completion);
            } else if (!target.name().kind().isQueue()) {
                completion.onDone(Nothing.NOTHING); // it ends with its consumers
            } else if ((client.isJms && !(client.clientIds.reconnects && CoreNames.mayBeTemporary(queue)))
                    || target.name().kind().isTemporary()) {
                completion.onFailed(Failure.refused(
                        ErrorCode.SUBSCRIPTION_UNKNOWN,
                        '"' + queue + "\" is a queue, and not a subscription or a temporary queue of this connection"));
            } else {
                client.connection().delete(target.name(), completion);
            }
        }));
    }
}

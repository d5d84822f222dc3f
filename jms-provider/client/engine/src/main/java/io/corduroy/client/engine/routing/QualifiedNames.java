package io.corduroy.client.engine.routing;

import static io.corduroy.client.engine.routing.NameProblems.checking;

import io.corduroy.client.engine.AsyncLoop;
import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Resolves Artemis's {@code address::queue}: to a queue if it is anycast, to a shared durable subscription if it is multicast.
 *
 * @param createsQueues whether a send may create the queue of another address, in which case names such as a::created
 *     and b::created share one queue
 */
record QualifiedNames(BrokerCatalog catalog, boolean createsQueues) {
    /** Artemis names a subscription's queue {@code clientID.name}, with a backslash before other dots. */
    private static final Pattern UNESCAPED_DOT = Pattern.compile("(?<!\\\\)\\.");

    void forProducer(ForeignName name, Completion<List<DestinationName>> completion) {
        Completion<Boolean> isQueue = checking(completion, queue -> {
            if (!queue) {
                throw NameProblems.unsupported(
                        name.written(), "a message cannot be sent to one subscription; send it to the topic");
            }
            completion.onDone(name.members());
        });
        if (isOwnAddress(name) || !name.first().kind().isQueue()) {
            isQueue.onDone(isOwnAddress(name));
        } else {
            existingSubscription(name, completion.after(existing -> {
                if (existing.isPresent() || createsQueues) {
                    isQueue.onDone(existing.isEmpty());
                } else {
                    catalog.exists(
                            name.first(),
                            checking(completion, exists -> completion.onDone(List.of(anycastQueue(name, exists)))));
                }
            }));
        }
    }

    void forConsumer(ForeignName name, ConsumerTarget requested, Completion<ConsumerTarget> completion) {
        if (isOwnAddress(name)) {
            completion.onDone(requested.on(name.first()));
            return;
        }
        existingSubscription(name, checking(completion, existing -> {
            if (existing.isEmpty() && isOfVirtualTopic(name)) {
                completion.onDone(requested.on(name.first()));
            } else if (existing.isEmpty() && name.first().kind().isQueue()) {
                catalog.exists(
                        name.first(),
                        checking(completion, exists -> completion.onDone(requested.on(anycastQueue(name, exists)))));
            } else {
                subscribe(name, requested, existing.orElse(null), completion);
            }
        }));
    }

    private void subscribe(
            ForeignName name,
            ConsumerTarget requested,
            @Nullable SubscriptionSpec existing,
            Completion<ConsumerTarget> completion)
            throws InvalidNameException {
        SubscriptionSpec.Kind kind = requested.subscription().kind();
        if (requested.subscription().noLocal()
                || kind == SubscriptionSpec.Kind.UNSHARED_DURABLE
                || (requested.exclusive() && kind == SubscriptionSpec.Kind.QUEUE)) {
            throw NameProblems.unsupported(
                    name.written(), "it is a shared subscription, which cannot be unshared, exclusive or noLocal");
        }
        SubscriptionSpec spec =
                existing != null ? existing : shared("", name.first().name());
        Completion<String> withSelector = checking(completion, selector -> {
            if (!requested.selector().isEmpty() && !requested.selector().equals(selector)) {
                throw NameProblems.unsupported(
                        name.written(), "all its consumers share the subscription's selector, \"" + selector + "\"");
            }
            completion.onDone(new ConsumerTarget(name.addressTopic(), spec, selector, false, requested.prefetch()));
        });
        if (existing == null) {
            withSelector.onDone(requested.selector());
        } else { // opening it with another selector would replace it, and delete its messages
            catalog.describe(
                    name.addressTopic(),
                    existing,
                    withSelector.after(stored -> withSelector.onDone(stored.selector())));
        }
    }

    private static boolean isOwnAddress(ForeignName name) {
        return name.first().kind().isQueue()
                && name.address().equals(name.first().name());
    }

    private static boolean isOfVirtualTopic(ForeignName name) {
        return ForeignName.virtualQueue(name.first())
                .filter(virtual -> virtual.isOf(name.address()))
                .isPresent();
    }

    private static DestinationName anycastQueue(ForeignName name, boolean exists) throws InvalidNameException {
        if (!exists) {
            throw NameProblems.unsupported(
                    name.written(),
                    "a queue does not receive what is sent to another name. For a multicast address,"
                            + " use this name as a topic or create the shared subscription first; for an anycast address, create "
                            + name.first() + " and send to it");
        }
        NameProblems.warn(
                name.written(),
                "is " + name.first() + ", which does not receive what is sent to \"" + name.address() + "\" alone");
        return name.first();
    }

    private void existingSubscription(ForeignName name, Completion<Optional<SubscriptionSpec>> completion) {
        String queue = name.first().name();
        List<SubscriptionSpec> candidates = new ArrayList<>(List.of(shared("", queue)));
        String[] parts = UNESCAPED_DOT.split(queue, -1);
        if (parts.length == 2 && !parts[1].isEmpty()) {
            candidates.add(shared(parts[0], parts[1]));
        }
        BiConsumer<SubscriptionSpec, Runnable> search =
                (candidate, next) -> catalog.durables(candidate, checking(completion, stored -> {
                    for (BrokerCatalog.Stored each : stored) {
                        if (!each.topic().equals(name.addressTopic())
                                || !each.kind().isShared()) {
                            throw NameProblems.unsupported(
                                    name.written(),
                                    "\"" + queue + "\" is " + (each.kind().isShared() ? "a" : "an unshared")
                                            + " subscription of " + each.topic());
                        }
                    }
                    if (stored.isEmpty()) {
                        next.run();
                    } else {
                        completion.onDone(Optional.of(candidate));
                    }
                }));
        AsyncLoop.forEach(candidates, search, () -> completion.onDone(Optional.empty()));
    }

    private static SubscriptionSpec shared(String clientId, String name) {
        return new SubscriptionSpec(
                SubscriptionSpec.Kind.SHARED_DURABLE, clientId.replace("\\.", "."), name.replace("\\.", "."), false);
    }
}

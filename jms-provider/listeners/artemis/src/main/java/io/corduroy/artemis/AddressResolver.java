package io.corduroy.artemis;

import io.corduroy.artemis.message.CoreNames;
import io.corduroy.artemis.wire.RoutingKind;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.engine.routing.TemporaryNames;
import io.corduroy.gateway.DestinationFinder;
import io.corduroy.gateway.Gateway;
import io.corduroy.gateway.OutcomeJoiner;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationName.Kind;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the destinations of an address, and remembers those that exist: a JMS client asks before every send. */
final class AddressResolver {
    static final int REMEMBERED = 100;

    /** What would have a meaning in a list of destinations. */
    private static final Pattern SYNTAX = Pattern.compile("[,?*>#]|::|://|^\\s|\\s$");

    private final CoreClient client;

    /** The least recently used comes first. */
    private final Map<String, Found> known = new LinkedHashMap<>(2, 0.75f, true);

    /** The queue and the topic of an address. */
    static final class Found {
        final @Nullable DestinationName queue;
        final @Nullable DestinationName topic;

        /** Whether a search for a subscription with the queue's name has found none. */
        boolean isOnlyQueue;

        /** How often the socket had read when the lookup began. It holds for those packets. */
        long readCount = -1;

        Found(@Nullable DestinationName queue, @Nullable DestinationName topic) {
            this.queue = queue;
            this.topic = topic;
            isOnlyQueue = queue != null && queue.kind().isTemporary();
        }

        boolean isTemporary() {
            return (queue != null && queue.kind().isTemporary())
                    || (topic != null && topic.kind().isTemporary());
        }

        @Nullable
        DestinationName targetOf(RoutingKind routing) {
            if (routing == RoutingKind.UNSTATED && queue != null && topic != null) {
                return new DestinationName(Kind.QUEUE, queue.name() + ",topic://" + topic.name());
            }
            return routing == RoutingKind.MULTICAST || (routing == RoutingKind.UNSTATED && queue == null)
                    ? topic
                    : queue;
        }

        static Found of(DestinationName only) {
            return only.kind().isQueue() ? new Found(only, null) : new Found(null, only);
        }

        boolean exists() {
            return queue != null || topic != null;
        }
    }

    AddressResolver(CoreClient client) {
        this.client = client;
    }

    Optional<Found> cached(String address) {
        return client.temporaries
                .destinationOf(address)
                .map(Found::of)
                .or(() -> Optional.ofNullable(known.get(address)));
    }

    void remember(String address, Found found) {
        forget(address);
        known.put(address, found);
        client.connection().addDeliveryHandles(Gateway.handlesOf(address));
        if (known.size() > REMEMBERED) {
            forget(known.keySet().iterator().next());
        }
    }

    void forget(String address) {
        if (known.remove(address) != null) {
            client.connection().addDeliveryHandles(-Gateway.handlesOf(address));
        }
    }

    void find(String address, Completion<Found> completion) {
        Optional<Found> cached = cached(address);
        if (cached.isPresent()) {
            completion.onDone(cached.get());
            return;
        } else if (address.isEmpty() || address.length() > DestinationName.MAX_NAME_LENGTH) {
            completion.onDone(new Found(null, null));
            return;
        }
        long readCount = client.socket.readCount();
        Completion<Found> found = completion.after(result -> {
            result.readCount = readCount;
            if (result.exists()) {
                remember(address, result);
            }
            completion.onDone(result);
        });
        // Anyone can give a temporary destination any address, so it must not take the messages of a lasting one.
        findBoth(CoreNames.of(Kind.QUEUE, address), CoreNames.of(Kind.TOPIC, address), found.after(lasting -> {
            if (lasting.exists() || !CoreNames.mayBeTemporary(address)) {
                found.onDone(lasting);
            } else {
                findOr(
                        CoreNames.of(Kind.TEMPORARY_QUEUE, address),
                        found,
                        () -> findOr(CoreNames.of(Kind.TEMPORARY_TOPIC, address), found, () -> found.onDone(lasting)));
            }
        }));
    }

    /** The same, but does not trust what was known before the present packet arrived. */
    void findAnew(String address, Completion<Found> completion) {
        forgetIfOlder(address);
        find(address, completion);
    }

    private void forgetIfOlder(String address) {
        Found earlier = known.get(address);
        if (earlier != null && earlier.readCount != client.socket.readCount()) {
            forget(address);
        }
    }

    private void findOr(DestinationName name, Completion<Found> found, Runnable otherwise) {
        client.connection().lookups().exists(name, found.after(exists -> {
            if (exists) {
                found.onDone(Found.of(name));
            } else {
                otherwise.run();
            }
        }));
    }

    private void findBoth(DestinationName queue, DestinationName topic, Completion<Found> found) {
        DestinationFinder lookups = client.connection().lookups();
        OutcomeJoiner both = new OutcomeJoiner();
        Set<DestinationName> existing = new HashSet<>(2);
        for (DestinationName name : List.of(queue, topic)) {
            Completion<Nothing> part = both.part();
            lookups.exists(name, part.after(exists -> {
                if (exists) {
                    existing.add(name);
                }
                part.onDone(Nothing.NOTHING);
            }));
        }
        both.then(found.after(done -> found.onDone(
                new Found(existing.contains(queue) ? queue : null, existing.contains(topic) ? topic : null))));
    }

    /** The destinations that a send to an address may go to, whatever its routing type. */
    void findTargets(String address, Completion<List<DestinationName>> completion) {
        find(address, completion.after(found -> {
            boolean isInterpreted = !found.exists()
                    && address.length() <= DestinationName.MAX_NAME_LENGTH
                    && SYNTAX.matcher(address).find();
            completion.onDone(
                    isInterpreted
                            ? List.of(CoreNames.of(Kind.QUEUE, address), CoreNames.of(Kind.TOPIC, address))
                            : Stream.concat(Stream.ofNullable(found.queue), Stream.ofNullable(found.topic))
                                    .toList());
        }));
    }

    /** The topic of an address, which the client has asked for before. */
    DestinationName topicOf(String address) {
        return cached(address).map(found -> found.topic).orElseGet(() -> CoreNames.of(Kind.TOPIC, address));
    }

    /**
     * Further input waits for a lookup. A message without a routing type goes to the queue and the topic of its address, either of
     * which may have been created since the previous send. So may a lasting queue that replaces a temporary one.
     */
    void resolveForSend(String address, RoutingKind routing, Completion<DestinationName> completion) {
        DestinationName plain = CoreNames.of(routing == RoutingKind.MULTICAST ? Kind.TOPIC : Kind.QUEUE, address);
        Found earlier = known.get(address);
        if (routing != RoutingKind.UNSTATED && !CoreNames.mayBeTemporary(address)) {
            if (earlier != null && earlier.targetOf(routing) == null) { // the send creates it
                forget(address);
            }
            completion.onDone(plain);
            return;
        }
        if (earlier != null && (routing == RoutingKind.UNSTATED || earlier.isTemporary())) {
            forgetIfOlder(address);
        }
        Completion<Found> found = completion.after(result -> {
            Found present = result;
            if (!result.exists() && earlier != null) {
                present = earlier;
                present.readCount = result.readCount;
                remember(address, present);
            } else if (!result.exists() && TemporaryNames.isGenerated(address)) { // its owner has left
                Kind kind = routing == RoutingKind.MULTICAST ? Kind.TEMPORARY_TOPIC : Kind.TEMPORARY_QUEUE;
                present = Found.of(CoreNames.of(kind, address));
            }
            if (routing == RoutingKind.UNSTATED
                    && present.queue != null
                    && present.topic != null
                    && SYNTAX.matcher(address).find()) {
                completion.onFailed(CoreErrors.unsupported(
                        "sending to both the queue and the topic \"" + address + '"',
                        "give the message a routing type"));
            } else {
                completion.onDone(Objects.requireNonNullElse(present.targetOf(routing), plain));
            }
        });
        Completion<Found> held = cached(address).isPresent() ? found : client.socket.holdingSend(found);
        find(address, held.after(result -> {
            if (result.exists()
                    || earlier != null
                    || routing != RoutingKind.UNSTATED
                    || TemporaryNames.isGenerated(address)) {
                held.onDone(result);
                return;
            }
            chooseFor(address, held.after(kind -> {
                Found chosen = Found.of(CoreNames.of(kind, address));
                chosen.readCount = result.readCount;
                if (address.length() <= DestinationName.MAX_NAME_LENGTH) {
                    remember(address, chosen);
                }
                held.onDone(chosen);
            }));
        }));
    }

    /**
     * What an unknown address means for a message without a routing type. On Artemis, only wildcard subscribers would get it, and
     * without one it would be discarded.
     */
    private void chooseFor(String address, Completion<Kind> completion) {
        Gateway gateway = client.socket.gateway;
        if (SYNTAX.matcher(address).find() || gateway.isQueueByRule(address)) {
            completion.onDone(Kind.QUEUE);
        } else if (gateway.isTopicIfNew(address)) {
            completion.onDone(Kind.TOPIC);
        } else {
            client.connection().lookups().hasWildcardFor(address, completion.after(matched -> {
                if (matched) {
                    completion.onDone(Kind.TOPIC);
                } else {
                    completion.onFailed(
                            CoreErrors.unsupported(
                                    "a message without a routing type to the unknown address \"" + address + '"',
                                    "give it a routing type, create its queue or topic, or set gateway.default-kinds=queue:* or topic:*"));
                }
            }));
        }
    }
}

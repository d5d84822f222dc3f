package io.corduroy.artemis;

import io.corduroy.artemis.message.CoreMessageConverter;
import io.corduroy.artemis.message.CoreNames;
import io.corduroy.artemis.wire.CoreResponse;
import io.corduroy.artemis.wire.CoreWireMessage;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.gateway.DeliveryOutcome;
import io.corduroy.gateway.Gateway;
import io.corduroy.gateway.InboundMessage;
import io.corduroy.gateway.OutcomeJoiner;
import io.corduroy.gateway.Receiver;
import io.corduroy.gateway.UnsettledMessage;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationName.Kind;
import io.corduroy.protocol.value.ErrorCode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The Core queues that end with their socket: temporary queues and topics, and non-durable subscriptions. */
final class TemporaryQueueTable {
    /** The filter of the queue by which a JMS client marks a temporary topic. */
    private static final String OF_TOPIC = "_AMQX=-1";

    /** A socket replaces at most so many lost temporary queues. */
    static final int MAX_REPLACED = 100;

    private final CoreClient client;
    private final Map<String, Entry> own = new HashMap<>(0);
    private final Set<String> used = new HashSet<>(0);
    private int replacedCount;

    /** @param holder keeps a shared subscription while it has no consumer */
    private record Entry(QueueSource source, @Nullable Receiver holder, int handles) {
        boolean isDestination() {
            return source.info().queue().equals(source.info().address());
        }
    }

    /** A receiver without credit gets nothing. */
    enum Idle implements Receiver.Listener {
        LISTENER;

        @Override
        public void onMessage(InboundMessage message, UnsettledMessage handle) {
            throw new IllegalStateException("a receiver without credit got a message");
        }

        @Override
        public void onBrowsed() {
            // It does not browse.
        }

        @Override
        public void onClosed(Failure failure) {
            // The subscription's consumers are told.
        }
    }

    TemporaryQueueTable(CoreClient client) {
        this.client = client;
    }

    Optional<QueueSource> find(String queue) {
        return Optional.ofNullable(own.get(queue)).map(Entry::source);
    }

    Optional<DestinationName> destinationOf(String address) {
        return Optional.ofNullable(own.get(address))
                .filter(Entry::isDestination)
                .map(entry -> entry.source.target().name());
    }

    /** The names of this socket's queues on an address. */
    List<String> queuesOf(String address) {
        return own.values().stream()
                .map(entry -> entry.source.info())
                .filter(info -> info.address().equals(address))
                .map(CoreResponse.QueueInfo::queue)
                .toList();
    }

    private Entry add(QueueSource source, @Nullable Receiver holder) {
        CoreResponse.QueueInfo info = source.info();
        Entry entry = new Entry(source, holder, Gateway.handlesOf(info.queue() + info.address() + info.filter()));
        own.put(info.queue(), entry);
        client.connection().addHandles(entry.handles);
        return entry;
    }

    private @Nullable Entry remove(String queue) {
        used.remove(queue);
        client.socket.temporaryOwners.onRemoved(queue, client);
        Entry entry = own.remove(queue);
        if (entry != null) {
            client.connection().addHandles(-entry.handles);
        }
        return entry;
    }

    private Completion<Nothing> removingOnFailure(String queue, Completion<Nothing> completion) {
        return Completion.of(completion::onDone, failure -> {
            remove(queue);
            completion.onFailed(failure);
        });
    }

    /** Creates a temporary queue or topic. After a reconnect, each of its consumers does so. */
    void createDestination(String address, String filter, Completion<Nothing> completion) {
        if (own.containsKey(address)) {
            completion.onDone(Nothing.NOTHING);
        } else if (!CoreNames.isOwnTemporary(address)) {
            completion.onFailed(CoreErrors.unsupported(
                    "the temporary queue \"" + address + "\"", "its name must contain a UUID, and not begin with ID:"));
        } else if (!filter.isEmpty() && !filter.equals(OF_TOPIC)) {
            completion.onFailed(CoreErrors.unsupported("a queue with a filter", "give the filter to its consumers"));
        } else {
            DestinationName name =
                    CoreNames.of(filter.isEmpty() ? Kind.TEMPORARY_QUEUE : Kind.TEMPORARY_TOPIC, address);
            add(QueueSource.ofQueue(address, name, "", false), null);
            client.addresses.forget(address);
            client.socket.temporaryOwners.onCreating(address, client);
            client.connection().createTemporary(name, removingOnFailure(address, completion));
        }
    }

    /** After a reconnect, a subscriber's temporary topic has to be created first. */
    void restoreTopic(String address, Completion<Nothing> completion) {
        createDestination(address, OF_TOPIC, completion);
    }

    /**
     * A reconnect does not restore a temporary queue without a consumer, and its next consumer creates a lasting queue. That is
     * done here already if a request names it, so that an earlier reply is kept. It cannot become temporary again, because the request
     * may be a copy of another client's, who would lose the name. Further input waits.
     */
    void prepareForReplies(CoreWireMessage request, Runnable next) {
        boolean isForwarded = request.number() != 0;
        String address = !client.clientIds.reconnects || isForwarded || replacedCount == MAX_REPLACED
                ? ""
                : CoreNames.ownTemporaryQueueIn(request.properties().get(CoreMessageConverter.REPLY_TO));
        if (address.isEmpty() || own.containsKey(address)) {
            next.run();
            return;
        }
        Completion<Nothing> ready = client.socket.holdingSend(Completion.of(done -> next.run(), failure -> {
            client.socket.warn("a temporary queue that a reconnect has lost cannot be replaced", failure.text());
            next.run();
        }));
        client.addresses.findAnew(address, ready.after(found -> {
            if (found.exists()) {
                ready.onDone(Nothing.NOTHING);
            } else {
                replacedCount++;
                client.connection().resolve(CoreNames.of(Kind.QUEUE, address), ready);
            }
        }));
    }

    /** An unshared subscription begins with its consumer. A shared one, which several sockets of a bean read, begins now. */
    void subscribe(QueueSource source, Completion<Nothing> completion) {
        String queue = source.info().queue();
        if (find(queue).filter(held -> !held.target().equals(source.target())).isPresent()) {
            completion.onFailed(Failure.refused(
                    ErrorCode.SUBSCRIPTION_CONFLICT, "queue \"" + queue + "\" has another address or filter"));
        } else if (own.containsKey(queue)) {
            completion.onDone(Nothing.NOTHING);
        } else if (source.target().subscription().kind().isShared()) {
            add(source, null);
            Receiver holder = client.connection()
                    .receiver(source.target(), false, Idle.LISTENER, removingOnFailure(queue, completion));
            own.computeIfPresent(queue, (same, entry) -> new Entry(source, holder, entry.handles));
        } else {
            add(source, null);
            completion.onDone(Nothing.NOTHING);
        }
    }

    /** A JMS client does not delete the subscription of a consumer that it could not open. */
    void onConsumerFailed(String queue) {
        Entry entry = own.get(queue);
        if (entry != null && !entry.isDestination() && entry.holder == null) {
            remove(queue);
        }
    }

    /** A shared queue that is not temporary is held only until it has had consumers. */
    void endUnusedShared(Completion<Nothing> completion) {
        OutcomeJoiner ended = new OutcomeJoiner();
        for (String queue : List.copyOf(used)) {
            if (client.consumersOf(queue) == 0) {
                delete(queue, ended.part());
            }
        }
        ended.then(completion);
    }

    void onConsumerOpened(String queue) {
        if (find(queue).filter(source -> !source.info().temporary()).isPresent()) {
            used.add(queue);
        }
    }

    void onSocketEnded() {
        own.keySet().forEach(queue -> client.socket.temporaryOwners.onRemoved(queue, client));
    }

    /** Deletes a queue that {@link #find} knows. */
    void delete(String queue, Completion<Nothing> completion) {
        Entry entry = Objects.requireNonNull(remove(queue));
        if (entry.isDestination()) {
            client.connection().deleteTemporary(entry.source.target().name(), completion);
        } else if (entry.holder != null) {
            entry.holder.close(List.of(), DeliveryOutcome.UNSEEN, completion);
        } else {
            completion.onDone(Nothing.NOTHING);
        }
    }
}

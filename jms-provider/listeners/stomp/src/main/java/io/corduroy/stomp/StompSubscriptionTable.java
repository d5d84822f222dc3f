package io.corduroy.stomp;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.routing.ConsumerTarget;
import io.corduroy.gateway.GatewayConnection;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.selector.Selector;
import io.corduroy.transport.codec.MalformedFrameException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Opens, finds and closes a connection's subscriptions. */
final class StompSubscriptionTable {
    private static final int MAX_ID_CHARS = 1_100;

    /** Classic's header, its old misspelling, and Artemis's two. */
    private static final List<String> DURABLE_HEADERS = List.of(
            "activemq.subscriptionName",
            "activemq.subcriptionName",
            "durable-subscription-name",
            "durable-subscriber-name");

    /** The messages that an ACK or NACK covers. */
    record Covered(StompSubscription subscription, List<StompSubscription.Held> messages) {}

    private final StompSocket socket;
    private final GatewayConnection connection;
    private final StompDestinationConverter destinations;
    private final StompReceiptWriter receipts;
    private final String clientId;
    private final int senderKey;

    /** As on Classic, subscriptions may share an ID, and UNSUBSCRIBE ends the newest. No list is empty. */
    private final Map<String, List<StompSubscription>> open = new LinkedHashMap<>();

    StompSubscriptionTable(
            StompSocket socket,
            GatewayConnection connection,
            StompDestinationConverter destinations,
            StompReceiptWriter receipts,
            String clientId,
            int senderKey) {
        this.senderKey = senderKey;
        this.socket = socket;
        this.connection = connection;
        this.destinations = destinations;
        this.receipts = receipts;
        this.clientId = clientId;
    }

    void subscribe(StompFrame frame) throws MalformedFrameException {
        DestinationName name = destinations.of(frame, "subscription-type");
        if (name.kind() != DestinationName.Kind.QUEUE
                || !StompDestinationConverter.isBare(frame, "subscription-type")) {
            subscribe(frame, name);
            return;
        }
        connection.resolveBare(
                name,
                socket.holding(Completion.of(
                        found -> {
                            try {
                                subscribe(frame, found);
                            } catch (MalformedFrameException e) {
                                socket.onMalformed(frame, e);
                            }
                        },
                        socket::onFailed)));
    }

    private void subscribe(StompFrame frame, DestinationName name) throws MalformedFrameException {
        String id = idOf(frame);
        StompSubscription subscription = new StompSubscription(socket, destinations, id, frame);
        ConsumerTarget source = sourceOf(frame, name);
        open.computeIfAbsent(id, first -> new ArrayList<>(1)).add(0, subscription);
        receipts.submitSlow(frame, receipt -> subscription.open(connection, source, receipt));
        subscription.receiver().precede(senderKey);
    }

    private String idOf(StompFrame frame) throws MalformedFrameException {
        String id = frame.required(
                socket.version == Version.V1_0 && !frame.headers().containsKey("id") ? "destination" : "id");
        if (id.length() > MAX_ID_CHARS) {
            throw new MalformedFrameException("the id of a subscription may have " + MAX_ID_CHARS + " characters");
        }
        return id;
    }

    private ConsumerTarget sourceOf(StompFrame frame, DestinationName name) throws MalformedFrameException {
        StompMessageConverter.refuseTransformation(frame);
        for (String header :
                List.of("activemq.retroactive", "activemq.priority", "activemq.maximumPendingMessageLimit")) {
            if (!Set.of("", "0", "false").contains(frame.text(header))) {
                throw new MalformedFrameException(
                        "the header " + header + " is not supported; docs/migration.md has the alternatives");
            }
        }
        boolean noLocal = frame.flag("activemq.noLocal") || frame.flag("no-local");
        Optional<SubscriptionSpec> durable = durableOf(frame, noLocal);
        if (name.kind().isQueue() ? durable.isPresent() : frame.flag("browser")) {
            throw new MalformedFrameException("a durable subscription needs a topic, and a browser needs a queue");
        }
        refuseRabbitMq(frame, !name.kind().isQueue() && durable.isEmpty());
        SubscriptionSpec spec = name.kind().isQueue()
                ? SubscriptionSpec.OF_QUEUE
                : durable.orElse(new SubscriptionSpec(SubscriptionSpec.Kind.UNSHARED, clientId, "", noLocal));
        String selector = frame.text("selector").strip();
        String prefix =
                selector.isEmpty() || selector.startsWith(Selector.CONVERT_STRINGS) ? "" : Selector.CONVERT_STRINGS;
        return new ConsumerTarget(name, spec, prefix + selector, frame.flag("activemq.exclusive"), 0);
    }

    /** A subscriber would miss messages or get those of others if these headers were ignored. */
    private static void refuseRabbitMq(StompFrame frame, boolean isNonDurable) throws MalformedFrameException {
        if (frame.headers().containsKey("x-stream-offset")) {
            throw new MalformedFrameException(
                    "the header x-stream-offset is not supported; use /topic/NAME?stream.start=earliest");
        } else if (isNonDurable && frame.headers().containsKey("x-queue-name")) {
            throw new MalformedFrameException(
                    "the header x-queue-name is not supported; for a shared subscription, use /topic/TOPIC::NAME");
        } else if (isNonDurable && frame.headers().containsKey("auto-delete") && !frame.flag("auto-delete")) {
            throw new MalformedFrameException("auto-delete:false does not make a subscription durable;"
                    + " use activemq.subscriptionName, and client-id in CONNECT");
        }
    }

    private Optional<SubscriptionSpec> durableOf(StompFrame frame, boolean noLocal) throws MalformedFrameException {
        Optional<String> named = DURABLE_HEADERS.stream()
                .map(frame::text)
                .filter(name -> !name.isEmpty())
                .findFirst();
        if (named.isPresent() && clientId.isEmpty()) {
            throw new MalformedFrameException("a durable subscription needs the header client-id in CONNECT");
        }
        return named.map(name -> new SubscriptionSpec(SubscriptionSpec.Kind.UNSHARED_DURABLE, clientId, name, noLocal));
    }

    void unsubscribe(StompFrame frame) throws MalformedFrameException {
        String named = idOf(frame);
        String id = frame.headers().containsKey("id")
                ? named
                : open.entrySet().stream()
                        .filter(each -> each.getValue().get(0).destination.equals(named))
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .orElse(named);
        Optional<SubscriptionSpec> durable = durableOf(frame, false);
        List<StompSubscription> sharing = open.get(id);
        if (sharing != null) {
            StompSubscription subscription = sharing.remove(0);
            open.remove(id, List.of());
            if (durable.isPresent()) {
                subscription.close(Completion.ignored());
            } else {
                receipts.submitSlow(frame, subscription::close);
            }
        } else if (durable.isEmpty()) {
            socket.writeError("there is no subscription " + id, frame.headers().get("receipt"));
        }
        durable.ifPresent(spec -> receipts.submitSlow(frame, receipt -> connection.unsubscribe(spec, receipt)));
    }

    /** Many clients of version 1.2 give the message ID instead of the ack header. */
    Optional<Covered> take(StompFrame frame) throws MalformedFrameException {
        boolean byId = frame.headers().containsKey("id")
                || (socket.version == Version.V1_2 && !frame.headers().containsKey("message-id"));
        String[] parts = frame.required(byId ? "id" : "message-id").split("@", 2);
        String id = parts.length == 2 ? parts[1] : frame.headers().get("subscription");
        return (id == null ? open.values().stream() : Stream.ofNullable(open.get(id)))
                .flatMap(List::stream)
                .filter(each -> each.holds(parts[0]))
                .findFirst()
                .map(each -> new Covered(each, each.take(parts[0])));
    }

    void closeAll() {
        open.values().stream().flatMap(List::stream).forEach(each -> each.close(Completion.ignored()));
    }
}

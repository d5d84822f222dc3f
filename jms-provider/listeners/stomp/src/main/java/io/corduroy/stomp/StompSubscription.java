package io.corduroy.stomp;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.engine.routing.ConsumerTarget;
import io.corduroy.client.engine.routing.NameText;
import io.corduroy.gateway.GatewayConnection;
import io.corduroy.gateway.InboundMessage;
import io.corduroy.gateway.Receiver;
import io.corduroy.gateway.UnsettledMessage;
import io.corduroy.transport.codec.MalformedFrameException;
import jakarta.jms.JMSException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** One SUBSCRIBE, and the messages that it has not acknowledged. */
final class StompSubscription implements Receiver.Listener {
    private static final int DEFAULT_PREFETCH = 1_000;
    private static final int MAX_KEY_CHARS = 200;

    private enum Mode {
        AUTO,
        CLIENT,
        INDIVIDUAL
    }

    /** A written message, which ACK and NACK name by its key. */
    record Held(long number, String key, int bodyBytes, UnsettledMessage handle) {}

    final String destination;

    private final StompSocket socket;
    private final StompDestinationConverter destinations;
    private final String id;
    private final Mode mode;
    private final int prefetch;

    /** Artemis's limit, which the last message may exceed; negative for none. */
    private final long windowBytes;

    private final boolean browses;
    /** Whether it gets destinations without a prefix, as on Artemis. Some libraries choose the handler by that header. */
    private final boolean showsBareNames;
    /** Begins its ack headers, so that a late ACK for an earlier subscription matches nothing. No key begins like this. */
    private final String ackPrefix =
            "#" + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt()) + "-";

    private final TreeMap<Long, Held> held = new TreeMap<>();
    private final Map<String, Held> byKey = new HashMap<>(0);
    private @Nullable Receiver receiver;
    private long lastNumber;
    private long heldBytes;

    /** The newest message that an ACK or NACK has named. Later ones may be unread. */
    private long lastSeenNumber;

    StompSubscription(StompSocket socket, StompDestinationConverter destinations, String id, StompFrame frame)
            throws MalformedFrameException {
        this.socket = socket;
        this.destinations = destinations;
        this.id = id;
        destination = frame.required("destination").trim();
        browses = frame.flag("browser");
        showsBareNames = socket.hasBareNames() && !StompDestinationConverter.hasPrefix(destination);
        int classic = (int) frame.number("activemq.prefetchSize", 0, Integer.MAX_VALUE, DEFAULT_PREFETCH);
        int rabbitMq = (int) frame.number("prefetch-count", 0, Integer.MAX_VALUE, 0); // 0 sets no limit
        int wanted = rabbitMq > 0 ? rabbitMq : Math.max(1, classic);
        windowBytes = frame.number("consumer-window-size", -1, Long.MAX_VALUE, -1);
        prefetch = browses
                ? Math.min(wanted, DEFAULT_PREFETCH)
                : wanted; // the gateway does not count a browser's messages
        mode = switch (frame.text("ack")) {
            case "", "auto" -> Mode.AUTO;
            case "client" -> Mode.CLIENT;
            case "client-individual" -> Mode.INDIVIDUAL;
            default -> throw new MalformedFrameException("the header ack must be auto, client or client-individual");
        };
    }

    void open(GatewayConnection connection, ConsumerTarget source, Completion<Nothing> completion) {
        receiver = connection.receiver(source, browses, this, completion.after(done -> {
            completion.onDone(done);
            socket.link.loop().atEndOfTurn(this::grantCredit);
        }));
    }

    Receiver receiver() {
        return Objects.requireNonNull(receiver);
    }

    void grantCredit() {
        int room = prefetch - held.size();
        boolean fits = held.isEmpty() || heldBytes < windowBytes;
        receiver().credit(windowBytes < 0 ? room : Math.min(room, fits ? 1 : 0));
    }

    @Override
    public void onMessage(InboundMessage message, UnsettledMessage handle) throws JMSException {
        StompFrame frame = StompMessageConverter.toFrame(message, destinations, socket.gateway.maxMessageBytes());
        Held written = new Held(
                ++lastNumber,
                keyOf(frame.text("message-id"), message),
                frame.body().remaining(),
                handle);
        frame.headers().put("subscription", id);
        if (showsBareNames) {
            frame.headers().put("destination", NameText.text(message.destination()));
        }
        if (mode != Mode.AUTO && socket.version == Version.V1_2) {
            frame.headers().put("ack", ackPrefix + written.key() + "@" + id);
        } else if (mode != Mode.AUTO) {
            frame.headers().put("message-id", written.key());
        }
        hold(List.of(written));
        socket.write(frame);
        handle.onSent(mode == Mode.AUTO);
        if (windowBytes >= 0) {
            grantCredit();
        }
        if (mode == Mode.AUTO) {
            socket.onConsumedByWriting();
            socket.link.whenWritten(() -> {
                if (socket.link.isOpen()) {
                    forget(take(written.key()));
                    grantCredit();
                }
            });
        }
    }

    /** An ID that another protocol's sender chose may repeat, or not survive the way back. */
    private String keyOf(String messageId, InboundMessage message) {
        boolean usable = messageId.length() <= MAX_KEY_CHARS
                && messageId.chars().allMatch(c -> c > ' ' && c <= '~' && c != '@' && c != '#');
        return usable && !byKey.containsKey(messageId) ? messageId : message.identity() + "#" + lastNumber;
    }

    /** Adds written messages, or those of an aborted transaction. */
    void hold(List<Held> messages) {
        for (Held each : messages) {
            held.put(each.number(), each);
            byKey.put(each.key(), each);
            heldBytes += each.bodyBytes();
        }
    }

    /** Finds a message by its key, or by the part of its ack header before the subscription's ID. */
    private @Nullable Held find(String name) {
        return byKey.get(name.startsWith(ackPrefix) ? name.substring(ackPrefix.length()) : name);
    }

    boolean holds(String name) {
        Held found = find(name);
        return mode != Mode.AUTO && found != null && held.containsKey(found.number());
    }

    /** Removes the messages that an ACK or NACK covers. Their keys stay reserved until {@link #forget}. */
    List<Held> take(String name) {
        long last = Objects.requireNonNull(find(name)).number();
        Map<Long, Held> covered = held.subMap(mode == Mode.CLIENT ? 0 : last, last + 1);
        List<Held> messages = List.copyOf(covered.values());
        covered.clear();
        messages.forEach(each -> heldBytes -= each.bodyBytes());
        receiver().countHandled(messages.size());
        lastSeenNumber = Math.max(lastSeenNumber, last);
        return messages;
    }

    /** Frees the keys of taken messages, and returns their handles. */
    List<UnsettledMessage> forget(List<Held> taken) {
        taken.forEach(each -> byKey.remove(each.key()));
        return taken.stream().map(Held::handle).toList();
    }

    /** What may be unread goes back flagged, but without counting. */
    void close(Completion<Nothing> completion) {
        receiver()
                .closeUnreported(
                        byKey.values().stream()
                                .filter(each -> each.number() <= lastSeenNumber)
                                .sorted(Comparator.comparingLong(Held::number))
                                .map(Held::handle)
                                .toList(),
                        completion);
    }

    @Override
    public void onBrowsed() {
        socket.write(new StompFrame(
                "MESSAGE",
                Map.of("subscription", id, "destination", destination, "message-id", "0", "browser", "end")));
    }

    @Override
    public void onClosed(Failure failure) {
        socket.onFailed(failure);
    }
}

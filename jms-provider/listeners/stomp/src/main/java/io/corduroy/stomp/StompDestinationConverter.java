package io.corduroy.stomp;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.routing.NameText;
import io.corduroy.gateway.Gateway;
import io.corduroy.gateway.GatewayConnection;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationName.Kind;
import io.corduroy.transport.codec.MalformedFrameException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Converts Classic's names. A connection creates {@code /temp-queue/x} by using it; others see {@code /remote-temp-queue/...}. */
final class StompDestinationConverter {
    private static final Pattern STATED_KIND = Pattern.compile("/((remote-)?temp-)?(queue|topic)/|(queue|topic)://");
    private static final Pattern MEMBER = Pattern.compile(",\\s*/(queue|topic)/");

    private final GatewayConnection connection;
    private final Consumer<Failure> onFailed;
    private final Map<String, DestinationName> temporaries = new HashMap<>(0);
    private final Map<DestinationName, String> ownNames = new HashMap<>(0);

    StompDestinationConverter(GatewayConnection connection, Consumer<Failure> onFailed) {
        this.connection = connection;
        this.onFailed = onFailed;
    }

    /** A name without a prefix is a queue, unless Artemis's header says otherwise. */
    DestinationName of(StompFrame frame, String typeHeader) throws MalformedFrameException {
        String type = frame.text(typeHeader);
        if (!type.isEmpty() && !type.equals("ANYCAST") && !type.equals("MULTICAST")) {
            throw new MalformedFrameException("the header " + typeHeader + " must be ANYCAST or MULTICAST");
        }
        return of(frame.required("destination").trim(), type.equals("MULTICAST"));
    }

    /** Whether neither a prefix nor that header states the kind. */
    static boolean isBare(StompFrame frame, String typeHeader) {
        return frame.text(typeHeader).isEmpty()
                && !hasPrefix(frame.text("destination").trim());
    }

    static boolean hasPrefix(String text) {
        return STATED_KIND.matcher(text).lookingAt();
    }

    DestinationName of(String text, boolean multicast) throws MalformedFrameException {
        Optional<DestinationName> prefixed = withPrefix(text);
        return prefixed.isPresent()
                ? prefixed.get()
                : named(multicast || text.startsWith("topic://") ? Kind.TOPIC : Kind.QUEUE, text);
    }

    Optional<DestinationName> withPrefix(String text) throws MalformedFrameException {
        for (Kind kind : Kind.values()) {
            if (text.startsWith(prefixOf(kind))) {
                return Optional.of(named(kind, text.substring(prefixOf(kind).length())));
            }
        }
        if (!text.startsWith("/temp-queue/") && !text.startsWith("/temp-topic/")) {
            return Optional.empty();
        }
        checkLength(text);
        return Optional.of(temporaries.computeIfAbsent(text, this::createTemporary));
    }

    private DestinationName createTemporary(String text) {
        DestinationName name = new DestinationName(
                text.startsWith("/temp-queue/") ? Kind.TEMPORARY_QUEUE : Kind.TEMPORARY_TOPIC, Gateway.temporaryName());
        ownNames.put(name, text);
        connection.addHandles(Gateway.handlesOf(text));
        connection.createTemporary(name, Completion.of(done -> {}, onFailed));
        return name;
    }

    private static DestinationName named(Kind kind, String text) throws MalformedFrameException {
        String name = text.length() > DestinationName.MAX_NAME_LENGTH
                ? text
                : MEMBER.matcher(text).replaceAll(",$1://");
        checkLength(name);
        return kind.isTemporary()
                ? new DestinationName(kind, name)
                : kind.isQueue() ? NameText.queue(name) : NameText.topic(name);
    }

    private static void checkLength(String name) throws MalformedFrameException {
        if (name.isBlank() || name.length() > DestinationName.MAX_NAME_LENGTH) {
            throw new MalformedFrameException(
                    "the name of a destination must have 1 to " + DestinationName.MAX_NAME_LENGTH + " characters");
        }
    }

    String text(DestinationName name) {
        return ownNames.getOrDefault(name, prefixOf(name.kind()) + NameText.text(name));
    }

    private static String prefixOf(Kind kind) {
        return switch (kind) {
            case QUEUE -> "/queue/";
            case TOPIC -> "/topic/";
            case TEMPORARY_QUEUE -> "/remote-temp-queue/";
            case TEMPORARY_TOPIC -> "/remote-temp-topic/";
        };
    }
}

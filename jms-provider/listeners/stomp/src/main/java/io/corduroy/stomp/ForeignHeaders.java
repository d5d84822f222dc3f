package io.corduroy.stomp;

import io.corduroy.client.engine.routing.NameSyntax;
import io.corduroy.transport.codec.MalformedFrameException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Refuses the headers that control Artemis or RabbitMQ and would have no effect here. Applications for Classic may use the same
 * names for their own data, so with Classic's syntax they are plain properties.
 */
final class ForeignHeaders {

    /** What to do instead, by header. */
    private static final Map<String, String> ON_SEND = new HashMap<>();

    private static final Map<String, String> ON_SUBSCRIBE = new HashMap<>();

    /** A topic's subscriber and a temporary queue behave as these ask. */
    private static final Map<String, String> ON_LASTING_QUEUE = new HashMap<>();

    private static final List<String> RABBITMQ_PREFIXES = List.of("/exchange/", "/amq/queue/", "/reply-queue/");

    static {
        instead(ON_SEND, "use expires, in milliseconds since 1970", "expiration");
        instead(ON_SEND, "use AMQ_SCHEDULED_DELAY", "x-delay");
        instead(ON_SEND, "use JMS_CORDUROY_DuplicateId", "x-deduplication-header");
        instead(ON_SEND, "consumers can trust only JMSXUserID", "user-id");
        instead(ON_SEND, "use a composite destination", "CC", "BCC");
        instead(ON_SEND, "use a compacted stream", "_AMQ_LVQ_NAME");
        instead(ON_LASTING_QUEUE, "use activemq.exclusive, or /temp-queue/ for a private queue", "exclusive");
        instead(ON_LASTING_QUEUE, "use /temp-queue/ for a queue that ends with its connection", "auto-delete");
        instead(ON_SUBSCRIBE, "use selector", "x-stream-filter", "x-stream-match-unfiltered");
        instead(ON_SUBSCRIBE, "consumers have no priorities", "x-priority");
        for (Map<String, String> command : List.of(ON_SEND, ON_SUBSCRIBE)) {
            instead(command, "for a shared subscription, use /topic/TOPIC::NAME", "x-queue-name");
            instead(
                    command,
                    "configure the destination with \"corduroy queue alter\"",
                    "x-dead-letter-exchange",
                    "x-dead-letter-routing-key",
                    "x-expires",
                    "x-max-age",
                    "x-max-length",
                    "x-max-length-bytes",
                    "x-message-ttl");
        }
    }

    private ForeignHeaders() {}

    private static void instead(Map<String, String> command, String advice, String... headers) {
        for (String header : headers) {
            command.put(header, advice);
        }
    }

    static void refuse(StompFrame frame, NameSyntax syntax) throws MalformedFrameException {
        if (syntax == NameSyntax.CLASSIC) {
            return;
        }
        switch (frame.command()) {
            case "CONNECT", "STOMP" -> refuseVirtualHost(frame.text("host"));
            case "SEND" -> refuse(frame, ON_SEND);
            case "SUBSCRIBE" -> {
                refuse(frame, ON_SUBSCRIBE);
                String destination = frame.text("destination");
                if (!destination.startsWith("/topic/") && !destination.startsWith("/temp-")) {
                    refuse(frame, ON_LASTING_QUEUE);
                }
            }
            default -> {}
        }
    }

    private static void refuse(StompFrame frame, Map<String, String> adviceByHeader) throws MalformedFrameException {
        for (Map.Entry<String, String> header : frame.headers().entrySet()) {
            String advice = adviceByHeader.get(header.getKey());
            if (advice != null && !header.getValue().equals("false")) {
                throw refusal("the header " + header.getKey(), advice);
            }
        }
        if (frame.text("x-queue-type").equals("stream")) {
            throw refusal("x-queue-type:stream", "run \"corduroy stream create\", and use /topic/");
        }
        for (String prefix : RABBITMQ_PREFIXES) {
            if (frame.text("destination").startsWith(prefix)) {
                throw refusal("a destination under " + prefix, "use /queue/ or /topic/");
            }
        }
    }

    /** Most clients send the server's host name, which cannot be told from a virtual host without a slash. */
    private static void refuseVirtualHost(String host) throws MalformedFrameException {
        if (host.startsWith("/") && host.length() > 1) {
            throw refusal(
                    "a path in the header host",
                    "there are no virtual hosts, so send host:/ and keep the names of destinations apart");
        }
    }

    private static MalformedFrameException refusal(String what, String advice) {
        return new MalformedFrameException(what + " is not supported; " + advice
                + " (the server setting gateway.name-syntax=classic accepts it without that effect)");
    }
}

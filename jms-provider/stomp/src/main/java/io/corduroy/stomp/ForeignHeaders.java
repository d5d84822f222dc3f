package io.corduroy.stomp;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns, once per listener, of each header that controls Artemis or RabbitMQ and has no effect here. None is refused, because
 * applications for Classic may use the same names for their own data. Any thread.
 */
final class ForeignHeaders {

    private static final Logger LOG = LoggerFactory.getLogger(ForeignHeaders.class);

    /** What to do instead, by header. */
    private static final Map<String, String> ON_SEND = new HashMap<>();

    private static final Map<String, String> ON_SUBSCRIBE = new HashMap<>();

    private static final List<String> RABBITMQ_PREFIXES = List.of("/exchange/", "/amq/queue/", "/reply-queue/");

    static {
        instead(ON_SEND, "use expires, in milliseconds since 1970", "expiration");
        instead(ON_SEND, "use AMQ_SCHEDULED_DELAY", "x-delay");
        instead(ON_SEND, "use JMS_CORDUROY_DuplicateId", "x-deduplication-header");
        instead(ON_SEND, "consumers can trust only JMSXUserID", "user-id");
        instead(ON_SEND, "use a composite destination", "CC", "BCC");
        instead(ON_SEND, "use a compacted stream", "_AMQ_LVQ_NAME");
        instead(ON_SUBSCRIBE, "use activemq.exclusive, or /temp-queue/ for a private queue", "exclusive");
        instead(ON_SUBSCRIBE, "use /temp-queue/ for a queue that ends with its connection", "auto-delete");
        instead(ON_SUBSCRIBE, "use selector", "x-stream-filter", "x-stream-match-unfiltered");
        instead(ON_SUBSCRIBE, "consumers have no priorities", "x-priority");
        for (Map<String, String> command : List.of(ON_SEND, ON_SUBSCRIBE)) {
            instead(
                    command,
                    "configure the destination with \"corduroy queue alter\"",
                    "x-dead-letter-exchange",
                    "x-dead-letter-routing-key",
                    "x-expires",
                    "x-max-age",
                    "x-max-length",
                    "x-max-length-bytes",
                    "x-max-priority",
                    "x-message-ttl",
                    "x-queue-name",
                    "x-queue-type",
                    "x-stream-filter-size-bytes",
                    "x-stream-max-segment-size-bytes");
        }
    }

    /** Holds only this class's constants, so it is bounded. */
    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    private static void instead(Map<String, String> command, String advice, String... headers) {
        for (String header : headers) {
            command.put(header, advice);
        }
    }

    void check(StompFrame frame, String peer) {
        boolean sends = frame.command().equals("SEND");
        if (!sends && !frame.command().equals("SUBSCRIBE")) {
            return;
        }
        frame.headers().forEach((name, value) -> {
            String advice = (sends ? ON_SEND : ON_SUBSCRIBE).get(name);
            if (advice != null && !value.equals("false")) {
                warn(frame.command() + " " + name, advice, peer);
            }
        });
        for (String prefix : RABBITMQ_PREFIXES) {
            if (frame.text("destination").startsWith(prefix)) {
                warn("destination:" + prefix, "the whole text names a queue; use /queue/ or /topic/", peer);
            }
        }
    }

    /** Most clients send the server's host name, which cannot be told from a virtual host without a slash. */
    void checkHost(String host, String peer) {
        if (host.startsWith("/") && host.length() > 1) {
            warn("CONNECT host", "there are no virtual hosts, so all clients share their destinations", peer);
        }
    }

    private void warn(String header, String advice, String peer) {
        if (reported.add(header)) {
            LOG.warn(
                    "a STOMP header of another broker has no effect: header=\"{}\" peer={} advice={}",
                    header,
                    peer,
                    advice);
        }
    }
}

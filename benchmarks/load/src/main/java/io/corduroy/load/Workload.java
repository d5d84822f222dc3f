package io.corduroy.load;

import jakarta.jms.DeliveryMode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * The parameters of a load.
 *
 * @param shape the kind of load
 * @param destination queue or topic
 * @param destinations their number; producers and consumers are distributed over them
 * @param producers each with its own connection, session and thread
 * @param consumers likewise; on a topic each receives every message. With none, confirmed sends are counted
 * @param sessionEach whether a consumer has a session for each of its destinations
 * @param style how producers send
 * @param window messages per transaction, or the limit on unconfirmed ones with {@link Style#WINDOW}
 * @param largeEvery if not 0, one in this many bodies has 256 times {@code bodyBytes}
 * @param workMs how long a listener sleeps for each message
 * @param text whether bodies are realistic JSON instead of zeros
 * @param ratePerSecond total over all producers; 0 is unthrottled
 * @param saturate whether the warm-up is unthrottled, so that the rate begins with the measurement
 * @param acknowledgeEvery 0: {@code AUTO_ACKNOWLEDGE}; otherwise {@code CLIENT_ACKNOWLEDGE} after so many messages
 * @param shares if not 0, consumers use a selector that matches one in this many messages; or the number of groups
 * @param killAfterMs if not 0, the server is killed and restarted this long after the warm-up
 * @param messages backlog size over all producers
 * @param drained how many destinations of a backlog are drained; 0: all
 * @param cold whether the page cache is dropped before a backlog is read
 * @param filled whether an earlier turn has stored the messages of a replay or a correlation load
 * @param inputProperty the provider's property for the input stream of a large body
 * @param saveProperty the provider's property for the output stream of a large body
 * @param warmupMs duration of the warm-up
 * @param measureMs duration of the measured sending
 */
public record Workload(
        Shape shape,
        Kind destination,
        int destinations,
        int producers,
        int consumers,
        boolean sessionEach,
        Style style,
        int window,
        boolean persistent,
        int bodyBytes,
        int largeEvery,
        int workMs,
        boolean text,
        int ratePerSecond,
        boolean saturate,
        int acknowledgeEvery,
        int shares,
        int killAfterMs,
        int messages,
        int drained,
        boolean cold,
        boolean filled,
        String inputProperty,
        String saveProperty,
        int warmupMs,
        int measureMs) {

    /** The system property for the first word of destination names, which differs between the drivers of one server. */
    public static final String PREFIX_PROPERTY = "load.prefix";

    private static final String PREFIX = System.getProperty(PREFIX_PROPERTY, "load") + ".";

    private static final int LARGE_FACTOR = 256;

    /** The kind of load. */
    public enum Shape {
        /** Sending and receiving at the same time. */
        STEADY,
        /** Sending first, then receiving. */
        BACKLOG,
        /** Start of the server and one message. */
        FIRST,
        /** Requests and replies. */
        REQUESTS,
        /** One message from a file to a file. */
        LARGE,
        /** Reading a stream from its start, repeatedly. */
        REPLAY,
        /** A consumer per reply, selected by JMSCorrelationID from the end of a backlog. */
        CORRELATION,
        /** A listener with a backlog, and blocking producers on the same connection. */
        ONE_CONNECTION,
        /** A topic with a durable subscription for each consumer, which selects one key by equality. */
        SUBSCRIPTIONS,
        /** The same with {@code LIKE} selectors. */
        LIKE_SUBSCRIPTIONS,
        /** A backlog whose consumers select one key each. */
        SELECTORS,
        /** A backlog of {@code shares} message groups, whose consumers roll one message in a hundred back. */
        GROUPS;

        boolean sharesBacklog() {
            return this == SELECTORS || this == GROUPS;
        }
    }

    /** The destination type. */
    public enum Kind {
        /** One consumer gets a message. */
        QUEUE,
        /** Each consumer gets it. */
        TOPIC,
        /** A topic with durable subscriptions. */
        DURABLE,
        /** A retaining topic that consumers read from its start. */
        STREAM
    }

    /** How producers send. */
    public enum Style {
        /** {@code send} returns when the message is confirmed. */
        BLOCKING,
        /** A CompletionListener, with at most so many unconfirmed ones. */
        WINDOW,
        /** One {@code commit} per window of messages. */
        TRANSACTED
    }

    /**
     * The defaults: one producer and one consumer of one queue. With one processor per process, JIT compilation takes
     * most of the 15 s warm-up.
     */
    static Workload standard() {
        return new Workload(
                Shape.STEADY,
                Kind.QUEUE,
                1,
                1,
                1,
                false,
                Style.BLOCKING,
                1,
                true,
                1024,
                0,
                0,
                false,
                0,
                false,
                0,
                0,
                0,
                300_000,
                0,
                false,
                false,
                "JMS_CORDUROY_InputStream",
                "JMS_CORDUROY_SaveStream",
                15_000,
                10_000);
    }

    /** Validates the parameters. */
    public Workload {
        if (destinations < 1 || producers < 1 || consumers < 0 || window < 1 || measureMs < 1) {
            throw new IllegalArgumentException("a workload needs at least one of each: " + destinations
                    + " destinations, " + producers + " producers, window " + window + ", " + measureMs + " ms");
        }
        if (sessionEach && acknowledgeEvery > 0) {
            throw new IllegalArgumentException("session-each cannot be combined with acknowledge-every");
        }
        if (shape == Shape.GROUPS && shares < 1) {
            throw new IllegalArgumentException("shares must be the number of groups, not " + shares);
        }
        if (bodyBytes < Letter.HEADER_BYTES) {
            throw new IllegalArgumentException(
                    "a message body needs at least " + Letter.HEADER_BYTES + " bytes, not " + bodyBytes);
        }
    }

    /** The body of a message. */
    public byte[] body(Letter letter) {
        boolean isLarge = largeEvery > 0 && letter.number() % largeEvery == largeEvery - 1;
        byte[] body = letter.body(isLarge ? LARGE_FACTOR * bodyBytes : bodyBytes);
        if (text) {
            JsonOrders.fill(body, Letter.HEADER_BYTES, letter.number());
        }
        return body;
    }

    int deliveryMode() {
        return persistent ? DeliveryMode.PERSISTENT : DeliveryMode.NON_PERSISTENT;
    }

    /** The name of a destination. */
    public String destinationName(int index) {
        return PREFIX + index % destinations;
    }

    /** How many each producer sends to, in turn. */
    public int destinationsPerProducer() {
        return Math.max(1, destinations / producers);
    }

    /** Where a producer's message goes. */
    public int destinationOf(int producer, long number) {
        int own = destinationsPerProducer();
        return (producer * own + (int) (number % own)) % destinations;
    }

    /** A consumer's destinations: its part of the queues, or all topics. */
    public List<Integer> destinationsOfConsumer(int consumer) {
        int consumed = drained == 0 ? destinations : drained;
        int own = destination == Kind.QUEUE ? Math.max(1, consumed / consumers) : consumed;
        return IntStream.range(0, own)
                .map(i -> (consumer * own + i) % destinations)
                .boxed()
                .toList();
    }

    /** The options from which {@link #of} rebuilds this workload. */
    Map<String, String> asOptions() {
        Map<String, String> options = new LinkedHashMap<>();
        options.put("shape", shape.name());
        options.put("destination", destination.name());
        options.put("destinations", Integer.toString(destinations));
        options.put("producers", Integer.toString(producers));
        options.put("consumers", Integer.toString(consumers));
        options.put("session-each", Boolean.toString(sessionEach));
        options.put("style", style.name());
        options.put("window", Integer.toString(window));
        options.put("persistent", Boolean.toString(persistent));
        options.put("body-bytes", Integer.toString(bodyBytes));
        options.put("large-every", Integer.toString(largeEvery));
        options.put("work-ms", Integer.toString(workMs));
        options.put("text", Boolean.toString(text));
        options.put("rate", Integer.toString(ratePerSecond));
        options.put("saturate", Boolean.toString(saturate));
        options.put("acknowledge-every", Integer.toString(acknowledgeEvery));
        options.put("shares", Integer.toString(shares));
        options.put("kill-after-ms", Integer.toString(killAfterMs));
        options.put("messages", Integer.toString(messages));
        options.put("drained", Integer.toString(drained));
        options.put("cold", Boolean.toString(cold));
        options.put("filled", Boolean.toString(filled));
        options.put("input-property", inputProperty);
        options.put("save-property", saveProperty);
        options.put("warmup-ms", Integer.toString(warmupMs));
        options.put("measure-ms", Integer.toString(measureMs));
        return options;
    }

    /** Parses options, with the defaults of {@link #standard}. */
    static Workload of(Map<String, String> options) {
        Map<String, String> all = standard().asOptions();
        options.forEach((key, value) -> {
            if (all.put(key, value) == null) {
                throw new IllegalArgumentException(
                        "unknown workload option: " + key + "; expected one of " + all.keySet());
            }
        });
        return new Workload(
                Shape.valueOf(Objects.requireNonNull(all.get("shape"))),
                Kind.valueOf(Objects.requireNonNull(all.get("destination"))),
                Integer.parseInt(all.get("destinations")),
                Integer.parseInt(all.get("producers")),
                Integer.parseInt(all.get("consumers")),
                Boolean.parseBoolean(all.get("session-each")),
                Style.valueOf(Objects.requireNonNull(all.get("style"))),
                Integer.parseInt(all.get("window")),
                Boolean.parseBoolean(all.get("persistent")),
                Integer.parseInt(all.get("body-bytes")),
                Integer.parseInt(all.get("large-every")),
                Integer.parseInt(all.get("work-ms")),
                Boolean.parseBoolean(all.get("text")),
                Integer.parseInt(all.get("rate")),
                Boolean.parseBoolean(all.get("saturate")),
                Integer.parseInt(all.get("acknowledge-every")),
                Integer.parseInt(all.get("shares")),
                Integer.parseInt(all.get("kill-after-ms")),
                Integer.parseInt(all.get("messages")),
                Integer.parseInt(all.get("drained")),
                Boolean.parseBoolean(all.get("cold")),
                Boolean.parseBoolean(all.get("filled")),
                Objects.requireNonNull(all.get("input-property")),
                Objects.requireNonNull(all.get("save-property")),
                Integer.parseInt(all.get("warmup-ms")),
                Integer.parseInt(all.get("measure-ms")));
    }
}

package io.corduroy.load;

import jakarta.jms.DeliveryMode;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a driver does in a turn. {@link #of(Options)} has the keys and their defaults.
 *
 * @param words the options that it was read from
 * @param shape the kind of load
 * @param destination queue or topic
 * @param name what the destinations' names have before their numbers
 * @param destinations their number; producers and consumers are distributed over them
 * @param producers each with its own connection, session and thread
 * @param consumers likewise; on a topic each receives every message. With none, confirmed sends are counted
 * @param style how producers send
 * @param window messages per transaction, or the limit on unconfirmed ones with {@link Style#WINDOW}
 * @param largeEvery if not 0, one in this many bodies has 256 times {@code bodyBytes}
 * @param workMs how long a listener sleeps for each message
 * @param text whether bodies are realistic JSON instead of zeros
 * @param headers whether messages are {@link OrderMessages} instead of bytes without properties
 * @param commitEvery if not 0, consumers are {@link JmsWorkers} that commit so many messages at a time
 * @param steps the number of queues that workers pass a message through
 * @param outstanding if not 0, producers wait while about so many messages have not arrived
 * @param ratePerSecond total over all producers; 0 is unthrottled
 * @param saturate whether the warm-up is unthrottled, so that the rate begins with the measurement
 * @param acknowledgeEvery 0: {@code AUTO_ACKNOWLEDGE}; otherwise {@code CLIENT_ACKNOWLEDGE} after so many messages
 * @param shares if not 0, consumers use a selector that matches one in this many messages; or the number of groups or shared subscriptions
 * @param messages backlog size over all producers
 * @param pattern the calls of {@link Shape#PATTERN}
 * @param sharing what the consumer of {@link Shape#FLOW} has in common with the producers
 * @param cell the name of the {@link GridCell} of {@link Shape#GRID}
 * @param partitions the stream partitions of a topic of Kafka's tools
 * @param replay whether one encoded batch is sent again and again, instead of running Kafka's producer tool
 * @param configs of that tool, each {@code name=value}
 * @param neighbour the application that uses the server meanwhile
 * @param peer whether the server is not Corduroy
 * @param warmupMs duration of the warm-up. With one processor per process, JIT compilation takes most of 15 s
 * @param measureMs duration of the measured sending
 */
public record Workload(
        List<String> words,
        Shape shape,
        Kind destination,
        String name,
        int destinations,
        int producers,
        int consumers,
        Style style,
        int window,
        boolean persistent,
        int bodyBytes,
        int largeEvery,
        int workMs,
        boolean text,
        boolean headers,
        int commitEvery,
        int steps,
        int outstanding,
        int ratePerSecond,
        boolean saturate,
        int acknowledgeEvery,
        int shares,
        int messages,
        CallPattern pattern,
        Sharing sharing,
        String cell,
        int partitions,
        boolean replay,
        List<String> configs,
        Neighbour neighbour,
        boolean peer,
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
        /** The same with a count of what each half costs the client. */
        CLIENT_COST,
        /** A {@link CallPattern}. */
        PATTERN,
        /** Producers that do not wait, beside one consumer. */
        FLOW,
        /** A {@link GridCell}. */
        GRID,
        /** The load of the {@link Neighbour} instead of the one beside it. */
        NEIGHBOUR,
        /** A topic with a durable subscription for each consumer, which selects one key by equality. */
        SUBSCRIPTIONS,
        /** The same with {@code LIKE} selectors. */
        LIKE_SUBSCRIPTIONS,
        /** A backlog whose consumers select one key each. */
        SELECTORS,
        /** A backlog of {@code shares} message groups, whose consumers roll one message in a hundred back. */
        GROUPS,
        /** Kafka's producer performance tool on a new topic. */
        KAFKA_PRODUCE,
        /** Kafka's consumer performance tool, which reads such a topic again and again. */
        KAFKA_CONSUME;

        boolean sharesBacklog() {
            return this == SELECTORS || this == GROUPS;
        }
    }

    /** What a consumer has in common with the producers. */
    public enum Sharing {
        CONNECTION,
        FACTORY,
        NOTHING
    }

    /** The destination type. */
    public enum Kind {
        /** One consumer gets a message. */
        QUEUE,
        /** Each consumer gets it. */
        TOPIC,
        /** A topic with durable subscriptions. */
        DURABLE,
        /** A topic with {@code shares} shared durable subscriptions, over which the consumers are distributed. */
        SHARED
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

    /** Reads a workload. The default is one blocking producer and one consumer of one queue. */
    public static Workload of(Options options) {
        return new Workload(
                options.words(),
                options.choice("shape", Shape.STEADY),
                options.choice("destination", Kind.QUEUE),
                options.text("name", ""),
                options.number("destinations", 1),
                options.number("producers", 1),
                options.number("consumers", 1),
                options.choice("style", Style.BLOCKING),
                options.number("window", 1),
                options.flag("persistent", true),
                options.number("body-bytes", 1_024),
                options.number("large-every", 0),
                options.number("work-ms", 0),
                options.flag("text", false),
                options.flag("headers", false),
                options.number("commit-every", 0),
                options.number("steps", 1),
                options.number("outstanding", 0),
                options.number("rate", 0),
                options.flag("saturate", false),
                options.number("acknowledge-every", 0),
                options.number("shares", 0),
                options.number("messages", 300_000),
                options.choice("pattern", CallPattern.PRODUCER_PER_SEND),
                options.choice("sharing", Sharing.FACTORY),
                options.text("cell", ""),
                options.number("partitions", 1),
                options.flag("replay", false),
                options.list("config"),
                options.choice("neighbour", Neighbour.NONE),
                options.flag("peer", false),
                options.number("warmup-ms", 15_000),
                options.number("measure-ms", 10_000));
    }

    /** Reads a workload from words of the form {@code key=value}. */
    public static Workload of(String... words) {
        return of(new Options(List.of(words)));
    }

    /** This workload with further options, which override its own. */
    public Workload with(String... more) {
        return of(Stream.concat(words.stream(), Stream.of(more)).toArray(String[]::new));
    }

    /** Validates the parameters. */
    public Workload {
        if (destinations < 1 || producers < 1 || consumers < 0 || window < 1 || measureMs < 1) {
            throw new IllegalArgumentException("a workload needs at least one of each: " + destinations
                    + " destinations, " + producers + " producers, window " + window + ", " + measureMs + " ms");
        }
        if ((shape == Shape.GROUPS || destination == Kind.SHARED) && shares < 1) {
            throw new IllegalArgumentException("shares must be the number of groups or subscriptions, not " + shares);
        }
        if (commitEvery > 0 && (destination != Kind.QUEUE || consumers < destinations || steps < 1)) {
            throw new IllegalArgumentException(
                    "commit-every needs queues, a consumer for each of them, and at least one step");
        }
        if (outstanding > 0 && ratePerSecond > 0) {
            throw new IllegalArgumentException("a fixed rate would hide its delays behind a limit; set outstanding=0");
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

    /** How many consumers get each message. Those whose numbers are equal modulo this share their messages. */
    int copies() {
        return switch (destination) {
            case QUEUE -> 1;
            case SHARED -> Math.min(shares, consumers);
            case TOPIC, DURABLE -> consumers;
        };
    }

    /** Whether a producer's messages must arrive in order. Workers that forward from one queue overtake each other. */
    boolean keepsOrder() {
        return steps == 1 || consumers <= destinations;
    }

    /** The name of a destination. */
    public String destinationName(int index) {
        return PREFIX + name + index % destinations;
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
        int own = destination == Kind.QUEUE ? Math.max(1, destinations / consumers) : destinations;
        return IntStream.range(0, own)
                .map(i -> (consumer * own + i) % destinations)
                .boxed()
                .toList();
    }
}

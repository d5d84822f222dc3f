package io.corduroy.client.engine.routing;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.stream.StreamStart;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;

/** The options in a topic name that position a consumer: {@code orders?stream.start=earliest&stream.partition=2}. */
final class StreamOptions {
    static final String MARK = "?stream.";
    static final String USAGE =
            "stream options apply to a single topic, not to a queue, and cannot be mixed with other options";

    private static final List<String> KNOWN = List.of(StreamStart.OPTION, StreamStart.PARTITION_OPTION);

    /** A reader withholds nothing from competitors, so it buffers many messages; prefetchBytes still limits them. */
    private static final int READER_PREFETCH = 4_096;

    private StreamOptions() {}

    static boolean areIn(DestinationName name) {
        return name.kind() == DestinationName.Kind.TOPIC && name.name().indexOf(MARK) > 0;
    }

    /** The stream to send to. A start position is allowed, so that one administered topic serves producers and consumers. */
    static DestinationName forProducer(DestinationName name) throws InvalidNameException {
        partitionIn(name); // rejects invalid options
        return streamOf(name);
    }

    /** The partition that a producer has named. */
    static OptionalInt partitionIn(DestinationName name) throws InvalidNameException {
        String text = parse(name).get(StreamStart.PARTITION_OPTION);
        if (text != null && !text.matches("[0-9]{1,9}")) {
            throw NameProblems.unsupported(name, "stream.partition must be a number from 0");
        }
        return text == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(text));
    }

    private static DestinationName streamOf(DestinationName name) {
        return new DestinationName(
                name.kind(), name.name().substring(0, name.name().indexOf(MARK)));
    }

    private static Map<String, String> parse(DestinationName name) throws InvalidNameException {
        Map<String, String> options = new TreeMap<>();
        for (String option :
                name.name().substring(name.name().indexOf(MARK) + 1).split("&", -1)) {
            String[] parts = option.split("=", 2);
            if (parts.length < 2 || !KNOWN.contains(parts[0]) || options.put(parts[0], parts[1]) != null) {
                throw NameProblems.unsupported(
                        name,
                        "option \"" + option
                                + "\" is invalid or repeated; allowed: stream.start=POSITION, stream.partition=NUMBER");
            }
        }
        return options;
    }

    static ConsumerTarget applyTo(ConsumerTarget requested) throws InvalidNameException {
        DestinationName name = requested.name();
        Map<String, String> options = parse(name);
        options.putIfAbsent(StreamStart.OPTION, "latest");
        SubscriptionSpec subscription = requested.subscription();
        if (subscription.noLocal() || subscription.kind() == SubscriptionSpec.Kind.SHARED) {
            throw NameProblems.unsupported(
                    name, "a start position cannot be combined with noLocal or a shared non-durable subscription");
        }
        if (subscription.kind().isDurable() && options.containsKey(StreamStart.PARTITION_OPTION)) {
            throw NameProblems.unsupported(name, "a durable subscription covers all partitions");
        }
        return new ConsumerTarget(
                streamOf(name),
                subscription,
                requested.selector(),
                requested.exclusive(),
                subscription.kind().isDurable() ? requested.prefetch() : READER_PREFETCH,
                options);
    }
}

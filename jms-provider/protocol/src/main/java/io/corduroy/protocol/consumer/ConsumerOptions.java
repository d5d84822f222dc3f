package io.corduroy.protocol.consumer;

import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer;
import io.corduroy.protocol.stream.StreamStart;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.protocol.value.LaneRange;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads and writes the options in {@link OpenConsumer#redelivery}. That map has the redelivery settings and further keys. Immutable.
 */
public record ConsumerOptions(Map<String, String> map) {
    /** No option. */
    public static final ConsumerOptions NONE = new ConsumerOptions(Map.of());

    private static final String START_OFFSETS = "stream.offsets";
    private static final String SEEN_CLAIMS = "consumer.seen-claims";
    private static final String REOPENS = "consumer.reopens";
    private static final String KEEPS_COPIES = "consumer.keeps-copies";
    private static final String BYTE_LIMIT = "consumer.byte-limit";
    private static final String STRICT_BYTE_LIMIT = "consumer.strict-byte-limit";
    private static final Pattern BYTES = Pattern.compile("[0-9]{1,18}");
    private static final String FOR_READER = OpenConsumer.FOR_READER_OPTION;
    private static final String EXTENDS = "wildcard.extends";
    private static final String NEWEST_FIRST = "browse.newest-first";
    private static final String SHOWS_HELD = "browse.held";
    private static final String SUBSCRIPTION = "browse.subscription";
    private static final String ONLY_MESSAGE = "browse.only";
    /** Precedes the value of {@link #ONLY_MESSAGE}. */
    private static final String DELAYED = "delayed:";

    private static final String ONLY_PARTITION = "browse.share";

    private static final String LANE_AND_SEQUENCE = "[012]?[0-9]:[0-9]{1,18}";
    private static final Pattern ONE_PER_LANE =
            Pattern.compile(LANE_AND_SEQUENCE + "(," + LANE_AND_SEQUENCE + "){0," + (LaneRange.LANES - 1) + "}");

    /** The overrides of the destination's redelivery settings, and any key that a subscription does not take. */
    public Map<String, String> redeliverySettings() {
        Map<String, String> rest = new LinkedHashMap<>(map);
        if (rest.remove(StreamStart.OPTION) != null) {
            rest.remove(START_OFFSETS);
        }
        List.of(
                        OpenConsumer.NO_CREDIT_YET_OPTION,
                        SEEN_CLAIMS,
                        REOPENS,
                        EXTENDS,
                        FOR_READER,
                        KEEPS_COPIES,
                        BYTE_LIMIT,
                        STRICT_BYTE_LIMIT)
                .forEach(rest::remove);
        return rest;
    }

    /** Where a stream reader or a new durable subscription begins, for {@link StreamStart#parse}. */
    public Optional<String> start() {
        return text(StreamStart.OPTION);
    }

    public ConsumerOptions withStart(String position) {
        return with(StreamStart.OPTION, position);
    }

    /** The only stream partition to read, as the application wrote it. The client engine applies it. */
    public Optional<String> streamPartition() {
        return text(StreamStart.PARTITION_OPTION);
    }

    public ConsumerOptions withStreamPartition(String number) {
        return with(StreamStart.PARTITION_OPTION, number);
    }

    /** The offset that the client found in a stream partition for a start time; 0 for a partition added since. */
    public long startOffset(int streamPartition) throws InvalidArgumentException {
        String[] offsets = text(START_OFFSETS).orElse("").split(",", -1);
        return streamPartition < offsets.length
                ? Math.max(0, StreamStart.parse(offsets[streamPartition]).value())
                : 0;
    }

    public ConsumerOptions withStartOffsets(List<Long> offsets) {
        return with(START_OFFSETS, offsets.stream().map(String::valueOf).collect(Collectors.joining(",")));
    }

    /** The consumer has never granted credit, so a new leader reserves no messages for it. */
    public boolean hasNoCreditYet() {
        return map.containsKey(OpenConsumer.NO_CREDIT_YET_OPTION);
    }

    public ConsumerOptions withNoCreditYet() {
        return with(OpenConsumer.NO_CREDIT_YET_OPTION, "true");
    }

    /**
     * Per lane, a claimed message that the application has rolled back before, so that it must not get
     * a competitor's earlier ones.
     */
    public List<LaneRange> seenClaims() {
        return text(SEEN_CLAIMS).stream()
                .flatMap(text -> Stream.of(text.split(",", -1)))
                .map(ConsumerOptions::message)
                .toList();
    }

    /** Must precede {@link #seenClaims} for options from a client. */
    public void checkSeenClaims() throws InvalidArgumentException {
        if (map.containsKey(SEEN_CLAIMS)
                && !ONE_PER_LANE.matcher(map.get(SEEN_CLAIMS)).matches()) {
            throw new InvalidArgumentException(SEEN_CLAIMS + " must list lane:sequence pairs");
        }
    }

    public ConsumerOptions withSeenClaims(List<LaneRange> messages) {
        return with(
                SEEN_CLAIMS,
                messages.stream()
                        .map(each -> each.lane() + ":" + each.lastSequence())
                        .collect(Collectors.joining(",")));
    }

    /**
     * The consumer was open on an earlier link, so it fails instead of replacing a durable
     * subscription. Claimed messages imply it.
     */
    public boolean reopens() {
        return map.containsKey(REOPENS);
    }

    public ConsumerOptions withReopens() {
        return with(REOPENS, "true");
    }

    /** The consumer is a gateway's. It acknowledges through other sessions, and its groups stay with it meanwhile. */
    public boolean isOfGateway() {
        return map.containsKey(KEEPS_COPIES);
    }

    /**
     * Whether the gateway's client redelivers its own copies after a rollback, so that those messages stay with the consumer. A
     * broker before 0.8.0 assumes that of every gateway's consumer.
     */
    public boolean keepsCopies() {
        return "true".equals(map.get(KEEPS_COPIES));
    }

    public ConsumerOptions ofGateway(boolean keepsCopies) {
        return with(KEEPS_COPIES, String.valueOf(keepsCopies));
    }

    /** The first {@linkplain io.corduroy.protocol.frame.ClientFrame.Credit#byteLimit byte limit}; here 0 allows nothing. */
    public long byteLimit() throws InvalidArgumentException {
        String text = map.get(BYTE_LIMIT);
        if (text != null && !BYTES.matcher(text).matches()) {
            throw new InvalidArgumentException(BYTE_LIMIT + " must be a number of bytes");
        }
        return text == null ? Long.MAX_VALUE : Long.parseLong(text);
    }

    public ConsumerOptions withByteLimit(long bytes) {
        return with(BYTE_LIMIT, String.valueOf(bytes));
    }

    /** The leader {@linkplain io.corduroy.protocol.frame.ServerFrame.Drained#neededBytes announces} a message that would exceed the byte limit, instead of sending it. */
    public boolean hasStrictByteLimit() {
        return map.containsKey(STRICT_BYTE_LIMIT);
    }

    public ConsumerOptions withStrictByteLimit() {
        return with(STRICT_BYTE_LIMIT, "true");
    }

    /** A virtual topic's binding is opened to consume from its queue or to create it, and not to send to it. */
    public boolean bindsForReader() {
        return map.containsKey(FOR_READER);
    }

    public ConsumerOptions withBindsForReader() {
        return with(FOR_READER, "true");
    }

    /** An open non-durable wildcard subscriber extends to an added partition, and fails if it may have missed messages. */
    public boolean extendsWildcard() {
        return map.containsKey(EXTENDS);
    }

    public ConsumerOptions withExtendsWildcard() {
        return with(EXTENDS, "true");
    }

    /** A browser gets the newest message first, whatever its priority. */
    public boolean browsesNewestFirst() {
        return "true".equals(map.get(NEWEST_FIRST));
    }

    public ConsumerOptions withBrowsesNewestFirst() {
        return with(NEWEST_FIRST, "true");
    }

    /** A browser also gets the messages that consumers hold. */
    public boolean browsesHeld() {
        return map.containsKey(SHOWS_HELD);
    }

    public ConsumerOptions withBrowsesHeld() {
        return with(SHOWS_HELD, "true");
    }

    /** A topic's browser gets the messages of this durable subscription. */
    public Optional<SubscriptionAddress> browsedSubscription() {
        return text(SUBSCRIPTION).flatMap(SubscriptionAddress::parse);
    }

    public ConsumerOptions withBrowsedSubscription(SubscriptionAddress address) {
        return with(SUBSCRIPTION, address.toString());
    }

    /** The only message that a browser gets. */
    public Optional<LaneRange> browsedMessage() throws InvalidArgumentException {
        Optional<String> text = text(ONLY_MESSAGE)
                .filter(value -> !value.equals(DELAYED))
                .map(value -> browsesDelayed() ? value.substring(DELAYED.length()) : value);
        if (text.isPresent() && !text.get().matches(LANE_AND_SEQUENCE)) {
            throw new InvalidArgumentException(ONLY_MESSAGE + " must be LANE:SEQUENCE");
        }
        return text.map(ConsumerOptions::message);
    }

    public ConsumerOptions withBrowsedMessage(String laneAndSequence) {
        return with(ONLY_MESSAGE, laneAndSequence);
    }

    /** A queue's browser gets only the delayed messages. */
    public boolean browsesDelayed() {
        return map.getOrDefault(ONLY_MESSAGE, "").startsWith(DELAYED);
    }

    /** To browse one delayed message, call {@link #withBrowsedMessage} first. */
    public ConsumerOptions withBrowsesDelayed() {
        return with(ONLY_MESSAGE, DELAYED + map.getOrDefault(ONLY_MESSAGE, ""));
    }

    /** The only queue or stream partition to browse, from 0. The client engine applies it. */
    public Optional<Integer> browsedPartition() {
        return text(ONLY_PARTITION).map(Integer::valueOf);
    }

    public ConsumerOptions withBrowsedPartition(int number) {
        return with(ONLY_PARTITION, String.valueOf(number));
    }

    private Optional<String> text(String key) {
        return Optional.ofNullable(map.get(key));
    }

    private ConsumerOptions with(String key, String value) {
        Map<String, String> changed = new TreeMap<>(map);
        changed.put(key, value);
        return new ConsumerOptions(changed);
    }

    private static LaneRange message(String laneAndSequence) {
        int colon = laneAndSequence.indexOf(':');
        long sequence = Long.parseLong(laneAndSequence.substring(colon + 1));
        return new LaneRange(Integer.parseInt(laneAndSequence.substring(0, colon)), sequence, sequence);
    }
}

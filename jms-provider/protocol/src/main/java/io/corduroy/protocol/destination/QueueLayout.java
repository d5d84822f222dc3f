package io.corduroy.protocol.destination;

import io.corduroy.protocol.DestinationName;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/**
 * The log partition of each queue partition of a destination.
 *
 * <p>An <em>explicit</em> layout is recorded in the {@code layout} setting as {@code 3,4,3@ID}. Without one, the queue
 * partitions follow the home as {@link PartitionSet} computes it.
 *
 * @param partitions the log partition by queue partition number; one may hold several queue partitions
 * @param writable how many queue partitions producers use; fewer than all while a stream is being widened
 * @param id tells a destination from a deleted one of the same name; empty unless the layout is explicit
 */
public record QueueLayout(List<Integer> partitions, int writable, String id) {

    /** The value of the setting that asks for the least used log partitions. */
    public static final String EVEN = "even";

    /** The setting value that puts a topic on {@link #GATHERING_PARTITION}, with the other topics of its patterns. */
    public static final String GATHERED = "gathered";

    /** The value of the setting that places a destination by its name, even if it would be gathered. */
    public static final String HASHED = "hashed";

    /** The log partition of gathered topics. */
    public static final int GATHERING_PARTITION = 1;

    /** The recorded layout of a gathered topic. Its ID is constant, so that clients continue if it is created again. */
    public static final QueueLayout OF_GATHERED = new QueueLayout(List.of(GATHERING_PARTITION), 1, "0");

    /** The argument by which an administrative request to a partition names a queue partition. */
    public static final String QUEUE_PARTITION_ARGUMENT = "share";

    /**
     * The maximum number of queue partitions of a stream. Queues
     * have at most {@link PartitionSet#MOST}.
     */
    public static final int MAX_QUEUE_PARTITIONS = 256;

    private static final Pattern TEXT = Pattern.compile(
            "[1-9][0-9]{0,4}(,[1-9][0-9]{0,4}){0," + (MAX_QUEUE_PARTITIONS - 1) + "}+(@[0-9a-f]{1,16})?");

    public QueueLayout {
        partitions = List.copyOf(partitions);
        if (writable < 1 || writable > partitions.size()) {
            throw new IllegalArgumentException(
                    writable + " writable queue or stream partitions on log partitions " + partitions);
        }
    }

    /** The layout that the settings or the administrative row of a destination's home describe. */
    public static QueueLayout of(Map<String, String> settings, int home, int hashModulus) {
        int count = Integer.parseInt(settings.getOrDefault(DestinationSetting.PARTITIONS.key(), "1"));
        return of(textIn(settings), count, home, hashModulus);
    }

    /** The layout for the values of the {@code layout} and {@code partitions} settings. */
    public static QueueLayout of(String text, int count, int home, int hashModulus) {
        List<Integer> listed = partitionsIn(text);
        // The home of an outbox can be an added partition.
        List<Integer> partitions = listed.isEmpty()
                ? PartitionSet.of(home, count, Math.max(home, hashModulus)).partitions()
                : listed;
        return new QueueLayout(partitions, Math.min(count, partitions.size()), idIn(text));
    }

    /** The value of the {@code layout} setting; empty if there is none. */
    public static String textIn(Map<String, String> settings) {
        return settings.getOrDefault(DestinationSetting.LAYOUT.key(), "");
    }

    /** The log partitions that a valid value of the setting lists. */
    public static List<Integer> partitionsIn(String text) {
        return isKeyword(text)
                ? List.of()
                : Arrays.stream(text.split("@", -1)[0].split(",", -1))
                        .map(Integer::valueOf)
                        .toList();
    }

    /** The ID in a value of the setting; empty if there is none. */
    public static String idIn(String text) {
        int at = text.indexOf('@');
        return at < 0 ? "" : text.substring(at + 1);
    }

    /**
     * A stream's layout ID that contains the destination ID of its home, so that every queue partition can tell it. The
     * highest bit marks this form; 31 bits of the time in seconds and the destination ID follow.
     */
    public static String idWithHome(long timeMs, int homeId) {
        return Long.toHexString(Long.MIN_VALUE | (timeMs / 1_000) << Integer.SIZE | homeId);
    }

    /** The destination ID in a layout ID that {@link #idWithHome} made; empty for any other. */
    public static OptionalInt homeIdIn(String id) {
        long bits = id.isEmpty() ? 0 : Long.parseUnsignedLong(id, 16);
        return bits < 0 ? OptionalInt.of((int) bits) : OptionalInt.empty();
    }

    /** Whether a value of the setting puts queue partition 0 on a partition. Cheap enough for every send. */
    public static boolean startsOn(String text, int partition) {
        int first = 0;
        for (int i = 0; i < text.length() && Character.isDigit(text.charAt(i)); i++) {
            first = 10 * first + text.charAt(i) - '0';
        }
        return first == partition;
    }

    static boolean isValid(String text) {
        return isKeyword(text) || TEXT.matcher(text).matches();
    }

    private static boolean isKeyword(String text) {
        return text.isEmpty() || text.equals(EVEN) || text.equals(GATHERED) || text.equals(HASHED);
    }

    /** This layout as a value of the setting. */
    public String text() {
        return partitions.stream().map(String::valueOf).collect(Collectors.joining(","))
                + (isExplicit() ? "@" + id : "");
    }

    /** Whether the home has recorded it. */
    public boolean isExplicit() {
        return !id.isEmpty();
    }

    /** The number of queue partitions. */
    public int size() {
        return partitions.size();
    }

    /** The log partition that holds a queue partition. */
    public int partitionOf(int queuePartition) {
        return partitions.get(queuePartition);
    }

    /** The name under which its log partition knows a queue partition. */
    public DestinationName nameOf(DestinationName destination, int queuePartition) {
        return destination.withQueuePartition(isExplicit() ? queuePartition : 0);
    }

    /** The queue partition for a JMSXGroupID. */
    public int queuePartitionOfKey(DestinationName destination, String key) {
        return queuePartitionOfKey(destination, key, writable);
    }

    /**
     * The queue partition for a JMSXGroupID among {@code count}: by CRC32C on a queue, and as Kafka places keys on a
     * stream.
     */
    public static int queuePartitionOfKey(DestinationName destination, String key, int count) {
        return destination.kind().isQueue()
                ? queuePartitionOfQueueKey(key, count)
                : (Murmur2.hash(key.getBytes(StandardCharsets.UTF_8)) & Integer.MAX_VALUE) % count;
    }

    static int queuePartitionOfQueueKey(String key, int count) {
        CRC32C hash = new CRC32C();
        hash.update(key.getBytes(StandardCharsets.UTF_8));
        return (int) (hash.getValue() % count);
    }
}

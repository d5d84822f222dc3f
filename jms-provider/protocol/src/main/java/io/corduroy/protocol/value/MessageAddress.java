package io.corduroy.protocol.value;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * Names one message of a destination, which its JMSMessageID does not: copies share that. Users see it as opaque text. Internal.
 *
 * @param queuePartition the queue or stream partition
 * @param lane its lane there
 * @param sequence in that lane; for a delayed message, the number that a browser gets instead
 * @param check tells the message from one that takes its place, as in a queue that was deleted and created again
 * @param delayed whether it is among the delayed messages
 */
public record MessageAddress(int queuePartition, int lane, long sequence, int check, boolean delayed) {
    /** The most that one request may name. */
    public static final int MAX_PER_REQUEST = 1_000;

    private static final String DELAYED = ":delayed";
    private static final Pattern FORM =
            Pattern.compile("(\\d{1,3}):(\\d{1,2}):(\\d{1,18}):([0-9a-f]{8})(" + DELAYED + ")?");

    /** The check of a message on a log partition. */
    public static int checkOf(int partition, String messageId) {
        CRC32C crc = new CRC32C();
        crc.update((partition + " " + messageId).getBytes(StandardCharsets.UTF_8));
        return (int) crc.getValue();
    }

    /** Empty if the text is no address. */
    public static Optional<MessageAddress> parse(String text) {
        Matcher parts = FORM.matcher(text);
        return parts.matches() && Integer.parseInt(parts.group(2)) < LaneRange.LANES
                ? Optional.of(new MessageAddress(
                        Integer.parseInt(parts.group(1)),
                        Integer.parseInt(parts.group(2)),
                        Long.parseLong(parts.group(3)),
                        HexFormat.fromHexDigits(parts.group(4)),
                        parts.group(5) != null))
                : Optional.empty();
    }

    /** The distinct addresses of a list with commas; none if a part is no address, or if there are too many. */
    public static List<MessageAddress> parseAll(String text) {
        List<MessageAddress> all = new ArrayList<>();
        for (String part : text.split(",", MAX_PER_REQUEST)) {
            Optional<MessageAddress> address = parse(part.strip());
            if (address.isEmpty()) {
                return List.of();
            }
            all.add(address.get());
        }
        return all.stream().distinct().toList();
    }

    @Override
    public String toString() {
        return queuePartition + ":" + lane + ":" + sequence + ":"
                + HexFormat.of().toHexDigits(check) + (delayed ? DELAYED : "");
    }
}

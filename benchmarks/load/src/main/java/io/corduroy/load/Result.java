package io.corduroy.load;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.zip.DataFormatException;
import org.HdrHistogram.Histogram;

/**
 * The result of one run.
 *
 * @param received the measured messages over all consumers
 * @param seconds from the first to the last of them
 * @param lost confirmed and not received
 * @param duplicates received again without being marked
 * @param disordered received after a later message of the same producer
 * @param latencies from when a message was due to when its listener was called, ns
 * @param sends from when a message was due to when its send returned, ns; empty if the load does not time sends
 */
public record Result(
        long received,
        double seconds,
        long lost,
        long duplicates,
        long disordered,
        Histogram latencies,
        Histogram sends) {

    Result(long received, double seconds, long lost, long duplicates, long disordered, Histogram latencies) {
        this(received, seconds, lost, duplicates, disordered, latencies, new Histogram(3));
    }

    Result withSends(Histogram timed) {
        return new Result(received, seconds, lost, duplicates, disordered, latencies, timed);
    }

    /** This pass followed by another. */
    Result plus(Result next) {
        Histogram both = new Histogram(3);
        both.add(latencies);
        both.add(next.latencies);
        return new Result(
                received + next.received,
                seconds + next.seconds,
                lost + next.lost,
                duplicates + next.duplicates,
                disordered + next.disordered,
                both);
    }

    /** This result together with that of another process in the same period. */
    public Result beside(Result other) {
        Result sum = plus(other);
        Histogram timed = new Histogram(3);
        timed.add(sends);
        timed.add(other.sends);
        return new Result(
                sum.received,
                Math.max(seconds, other.seconds),
                sum.lost,
                sum.duplicates,
                sum.disordered,
                sum.latencies,
                timed);
    }

    /** Messages per second. */
    public double perSecond() {
        return seconds <= 0 ? 0 : received / seconds;
    }

    /** Whether everything came once and in order. */
    public boolean isRight() {
        return lost == 0 && duplicates == 0 && disordered == 0;
    }

    /** Encodes the result as one line for the benchmark process. */
    String asLine() {
        return "received=" + received + " seconds=" + seconds + " lost=" + lost + " duplicates=" + duplicates
                + " disordered=" + disordered + " latencies="
                + encode(latencies) + " sends=" + encode(sends);
    }

    private static String encode(Histogram histogram) {
        ByteBuffer encoded = ByteBuffer.allocate(histogram.getNeededByteBufferCapacity());
        int length = histogram.encodeIntoCompressedByteBuffer(encoded);
        byte[] bytes = new byte[length];
        encoded.get(0, bytes);
        return Base64.getEncoder().withoutPadding().encodeToString(bytes);
    }

    private static Histogram decode(Map<String, String> values, String key) throws DataFormatException {
        return Histogram.decodeFromCompressedByteBuffer(
                ByteBuffer.wrap(Base64.getDecoder().decode(values.get(key))), 0);
    }

    /** Reads what {@link #asLine} has written. */
    public static Result ofLine(String line) {
        Map<String, String> values = new LinkedHashMap<>();
        for (String word : line.trim().split(" ", -1)) {
            int equals = word.indexOf('=');
            values.put(word.substring(0, equals), word.substring(equals + 1));
        }
        try {
            return new Result(
                    Long.parseLong(values.get("received")),
                    Double.parseDouble(values.get("seconds")),
                    Long.parseLong(values.get("lost")),
                    Long.parseLong(values.get("duplicates")),
                    Long.parseLong(values.get("disordered")),
                    decode(values, "latencies"),
                    // A driver from an older checkout does not time sends.
                    values.containsKey("sends") ? decode(values, "sends") : new Histogram(3));
        } catch (DataFormatException e) {
            throw new IllegalArgumentException("no result: " + line, e);
        }
    }
}

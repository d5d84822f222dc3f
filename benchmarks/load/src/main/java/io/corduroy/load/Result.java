package io.corduroy.load;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.DataFormatException;
import org.HdrHistogram.Histogram;

/**
 * The result of one run.
 *
 * @param received the measured messages over all consumers
 * @param sent the sends in the same time, if the load counts them apart; otherwise 0
 * @param seconds from the first to the last of them
 * @param lost confirmed and not received
 * @param duplicates received again without being marked
 * @param disordered received after a later message of the same producer
 * @param latencies from when a message was due to when its listener was called, ns
 * @param sends from when a message was due to when its send returned, ns; empty if the load does not time sends
 */
public record Result(
        long received,
        long sent,
        double seconds,
        long lost,
        long duplicates,
        long disordered,
        Histogram latencies,
        Histogram sends) {

    /** The result of a load that neither times nor counts its sends. */
    public Result(long received, double seconds, long lost, long duplicates, long disordered, Histogram latencies) {
        this(received, 0, seconds, lost, duplicates, disordered, latencies, new Histogram(3));
    }

    Result withSends(Histogram timed) {
        return new Result(received, sent, seconds, lost, duplicates, disordered, latencies, timed);
    }

    Result withSent(long count) {
        return new Result(received, count, seconds, lost, duplicates, disordered, latencies, sends);
    }

    /** This result together with that of another process in the same period. */
    public Result beside(Result other) {
        return new Result(
                received + other.received,
                sent + other.sent,
                Math.max(seconds, other.seconds),
                lost + other.lost,
                duplicates + other.duplicates,
                disordered + other.disordered,
                sum(latencies, other.latencies),
                sum(sends, other.sends));
    }

    private static Histogram sum(Histogram one, Histogram other) {
        Histogram both = new Histogram(3);
        both.add(one);
        both.add(other);
        return both;
    }

    /** Messages per second. */
    public double perSecond() {
        return seconds <= 0 ? 0 : received / seconds;
    }

    /** Whether everything came once and in order. */
    public boolean isRight() {
        return lost == 0 && duplicates == 0 && disordered == 0;
    }

    /** What has not come once and in order, in words. */
    public String faults() {
        return "lost " + lost + ", duplicates " + duplicates + ", out of order " + disordered;
    }

    /** Encodes the result as one line for the benchmark process. */
    String asLine() {
        return Stream.of(received, sent, seconds, lost, duplicates, disordered, encode(latencies), encode(sends))
                .map(String::valueOf)
                .collect(Collectors.joining(" "));
    }

    private static String encode(Histogram histogram) {
        ByteBuffer encoded = ByteBuffer.allocate(histogram.getNeededByteBufferCapacity());
        int length = histogram.encodeIntoCompressedByteBuffer(encoded);
        byte[] bytes = new byte[length];
        encoded.get(0, bytes);
        return Base64.getEncoder().withoutPadding().encodeToString(bytes);
    }

    private static Histogram decode(String text) throws DataFormatException {
        return Histogram.decodeFromCompressedByteBuffer(
                ByteBuffer.wrap(Base64.getDecoder().decode(text)), 0);
    }

    /** Reads what {@link #asLine} has written. */
    public static Result ofLine(String line) {
        String[] words = line.split(" ", -1);
        try {
            return new Result(
                    Long.parseLong(words[0]),
                    Long.parseLong(words[1]),
                    Double.parseDouble(words[2]),
                    Long.parseLong(words[3]),
                    Long.parseLong(words[4]),
                    Long.parseLong(words[5]),
                    decode(words[6]),
                    decode(words[7]));
        } catch (DataFormatException e) {
            throw new IllegalArgumentException("no result: " + line, e);
        }
    }
}

package io.corduroy.load;

import java.util.List;

/**
 * One run of the flow control matrix: producers that do not wait, beside one consumer.
 *
 * @param ratePerSecond total over all producers; 0 is unthrottled
 * @param acknowledgeMode of the consumer's session
 */
public record FlowCell(
        String url,
        Sharing sharing,
        Speed consumer,
        boolean persistent,
        int producers,
        int acknowledgeMode,
        int ratePerSecond,
        int warmupMs,
        int measureMs) {

    /** The queue that the producers fill. */
    public static final String QUEUE = "flow";

    /** What the consumer has in common with the producers. */
    public enum Sharing {
        CONNECTION,
        FACTORY,
        NOTHING
    }

    /** How the consumer works. */
    public enum Speed {
        /** It returns at once. */
        FAST,
        /** It sleeps 2 ms per message. */
        SLOW,
        /** It waits on another queue. */
        IDLE
    }

    /** Messages per second. */
    public record Rates(double sent, double received) {
        /** Begins the line of a result. */
        public static final String PREFIX = "rates ";

        String asLine() {
            return PREFIX + sent + " " + received;
        }

        /** Reads the driver's output. */
        public static Rates ofLine(String line) {
            String[] words = line.split(" ", -1);
            return new Rates(Double.parseDouble(words[1]), Double.parseDouble(words[2]));
        }
    }

    /** The driver's input. */
    public String asLine() {
        return String.join(
                " ",
                List.of(
                                url,
                                sharing,
                                consumer,
                                persistent,
                                producers,
                                acknowledgeMode,
                                ratePerSecond,
                                warmupMs,
                                measureMs)
                        .stream()
                        .map(Object::toString)
                        .toList());
    }

    static FlowCell ofLine(String line) {
        String[] words = line.split(" ", -1);
        return new FlowCell(
                words[0],
                Sharing.valueOf(words[1]),
                Speed.valueOf(words[2]),
                Boolean.parseBoolean(words[3]),
                Integer.parseInt(words[4]),
                Integer.parseInt(words[5]),
                Integer.parseInt(words[6]),
                Integer.parseInt(words[7]),
                Integer.parseInt(words[8]));
    }
}

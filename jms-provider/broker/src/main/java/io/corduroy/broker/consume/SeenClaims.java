package io.corduroy.broker.consume;

import io.corduroy.protocol.LaneRange;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** Reads {@link OpenConsumer#SEEN_CLAIMS_OPTION}. */
final class SeenClaims {
    /** At most one pair for each of the 30 lanes. */
    private static final Pattern PAIRS =
            Pattern.compile("[12]?[0-9]:[0-9]{1,18}(,[12]?[0-9]:[0-9]{1,18}){0," + (LaneRange.LANES - 1) + "}");

    private SeenClaims() {}

    static boolean isValid(String text) {
        return PAIRS.matcher(text).matches();
    }

    /** The messages that a command with a valid option names. */
    static List<LaneRange> of(OpenConsumer command) {
        String text = command.redelivery().get(OpenConsumer.SEEN_CLAIMS_OPTION);
        return text == null
                ? List.of()
                : Arrays.stream(text.split(",", -1)).map(SeenClaims::pair).toList();
    }

    private static LaneRange pair(String text) {
        int colon = text.indexOf(':');
        long sequence = Long.parseLong(text.substring(colon + 1));
        return new LaneRange(Integer.parseInt(text.substring(0, colon)), sequence, sequence);
    }
}

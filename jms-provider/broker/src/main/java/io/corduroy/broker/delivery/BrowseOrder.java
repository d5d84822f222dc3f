package io.corduroy.broker.delivery;

import io.corduroy.broker.state.Destination;
import io.corduroy.broker.state.Subscription;
import io.corduroy.protocol.BrowseOptions;
import io.corduroy.protocol.InvalidArgumentException;
import io.corduroy.protocol.LaneRange;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Which message a {@link Browser} considers next, of those that were there when it began. */
public interface BrowseOrder {
    /** No message is left. */
    long END = -1;

    /** The search has done enough work for one turn, and continues at the next call. */
    long SEARCHING = -2;

    /**
     * The order that a browser's options ask for.
     *
     * @param subscription whose available messages to show; null for everything that the destination has
     */
    static BrowseOrder of(Map<String, String> options, Destination destination, @Nullable Subscription subscription)
            throws InvalidArgumentException {
        String only = options.get(BrowseOptions.ONLY);
        if (only == null) {
            return "true".equals(options.get(BrowseOptions.NEWEST_FIRST))
                    ? NewestFirst.ofAll(destination, subscription)
                    : new DeliveryOrder(destination, subscription);
        }
        Matcher address = Pattern.compile("(\\d{1,2}):(\\d{1,18})").matcher(only);
        if (!address.matches() || Integer.parseInt(address.group(1)) >= LaneRange.LANES) {
            throw new InvalidArgumentException(BrowseOptions.ONLY + " must be LANE:SEQUENCE");
        }
        return NewestFirst.ofOne(
                destination, subscription, Integer.parseInt(address.group(1)), Long.parseLong(address.group(2)));
    }

    /** The sequence of a candidate in {@link #lane}, {@link #END} or {@link #SEARCHING}. */
    long find();

    /** The lane of the latest candidate. */
    int lane();

    /** Learns the timestamp of the latest candidate; false if another one may come before it. */
    boolean isNext(long timestampMs);

    /** Leaves the latest candidate behind. */
    void pass();
}

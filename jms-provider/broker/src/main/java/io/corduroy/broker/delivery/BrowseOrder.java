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

/** The order in which a {@link Browser} visits the messages that existed when it started. */
public interface BrowseOrder {
    /** No message is left. */
    long END = -1;

    /** The search has done enough work for one turn, and continues at the next call. */
    long SEARCHING = -2;

    /**
     * Returns the order that a browser's options select.
     *
     * @param subscription the source of the messages; null for all of the destination's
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

    /** Takes the latest candidate's timestamp; returns false if another message may precede it. */
    boolean isNext(long timestampMs);

    /** Advances past the latest candidate. */
    void pass();
}

package io.corduroy.broker.destination;

import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.MessageLoad;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The messages that wait in a destination or are on their way there, with the settings that limit them. */
public record Backlog(DestinationName name, DestinationSettings settings, MessageLoad load) {
    private static final List<String> REPORTED_SETTINGS = List.of(
            DestinationSetting.MAX_MESSAGES.key(),
            DestinationSetting.MAX_BYTES.key(),
            DestinationSetting.OVERFLOW.key(),
            DestinationSetting.DURABILITY.key());

    public static Backlog of(Destination destination) {
        return new Backlog(destination.name(), destination.settings(), destination.backlog());
    }

    /** From a queue's statistics. It has only the settings that concern arrivals. */
    public static Backlog parse(DestinationName queue, Map<String, String> row) {
        Map<String, String> settings = new LinkedHashMap<>(row);
        settings.keySet().retainAll(REPORTED_SETTINGS);
        try {
            return new Backlog(
                    queue,
                    DestinationSettings.DEFAULTS.with(settings),
                    new MessageLoad(AdminColumn.MESSAGES.numberIn(row), AdminColumn.BYTES.numberIn(row)));
        } catch (InvalidArgumentException e) {
            throw new IllegalStateException(queue + " reported invalid limits", e);
        }
    }

    public Backlog plus(MessageLoad more) {
        return new Backlog(name, settings, load.plus(more));
    }

    /** Whether it has a limit that can keep such a message out. */
    public boolean limits(ArrivalKind arrival) {
        return limits(settings, arrival);
    }

    static boolean limits(DestinationSettings settings, ArrivalKind arrival) {
        return (settings.maxMessages() > 0 || settings.maxBytes() > 0) && arrival.isStoppedBy(settings.overflow());
    }

    /** The limit that leaves no room for one more message; null if there is room. An empty backlog takes any message. */
    public @Nullable ExceededLimit overflow(ArrivalKind arrival, long bytes) {
        if (!limits(arrival)) {
            return null;
        }
        if (settings.maxMessages() > 0 && load.count() >= settings.maxMessages()) {
            return full(arrival, load.count() + " messages wait, its max-messages is " + settings.maxMessages());
        }
        if (settings.maxBytes() > 0 && load.count() > 0 && load.bytes() + bytes > settings.maxBytes()) {
            return full(
                    arrival,
                    load.count() + " messages of " + load.bytes() + " bytes wait, the next has " + bytes
                            + ", its max-bytes is " + settings.maxBytes());
        }
        return null;
    }

    /** Whether a limit leaves no room for a message of average size, whatever the overflow policy is. */
    public boolean isFull() {
        return load.count() > 0 && overflow(ArrivalKind.MOVE, load.bytes() / load.count()) != null;
    }

    private ExceededLimit full(ArrivalKind arrival, String metrics) {
        return new ExceededLimit(
                () -> name + " is full: " + metrics + "; consume some, or raise the limit",
                arrival.atLimit(settings.overflow()) == ArrivalKind.AtLimit.WAITS,
                null,
                settings.maxBytes() > 0 ? load.bytes() : 0,
                false);
    }
}

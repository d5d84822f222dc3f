package io.corduroy.broker.consume;

import io.corduroy.broker.state.Destination;
import io.corduroy.broker.stream.StreamReads;
import io.corduroy.protocol.InvalidArgumentException;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.stream.StreamStart;
import io.corduroy.protocol.stream.Streams;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;

/** The start position in the settings of a consumer, which applies when it creates a durable subscription of a stream. */
final class SubscriptionStart {
    private SubscriptionStart() {}

    /** A consumer's settings without the start position. */
    static Map<String, String> without(Map<String, String> settings) {
        if (!settings.containsKey(StreamStart.OPTION)) {
            return settings;
        }
        Map<String, String> rest = new LinkedHashMap<>(settings);
        rest.remove(StreamStart.OPTION);
        rest.remove(StreamStart.RESOLVED_OPTION);
        return rest;
    }

    /**
     * The offset at which a new subscription begins; empty for the next message.
     */
    static OptionalLong of(ClientFrame.OpenConsumer command, Destination stream) throws InvalidArgumentException {
        String text = command.redelivery().get(StreamStart.OPTION);
        if (text == null) {
            return OptionalLong.empty();
        }
        if (!stream.settings().stream()) {
            throw new InvalidArgumentException(StreamReads.notAStream(stream));
        }
        if (!command.subscription().kind().isDurable() || command.subscription().noLocal()) {
            throw new InvalidArgumentException("a start position requires a durable subscription without noLocal");
        }
        StreamStart start = StreamStart.parse(text);
        int share = stream.name().share();
        if (start.isTime()) {
            String[] offsets = command.redelivery()
                    .getOrDefault(StreamStart.RESOLVED_OPTION, "")
                    .split(",", -1);
            return OptionalLong.of(
                    share < offsets.length
                            ? Math.max(0, StreamStart.parse(offsets[share]).value())
                            : 0);
        }
        if (!start.isOffset()) {
            return start.value() == Streams.EARLIEST ? OptionalLong.of(0) : OptionalLong.empty();
        }
        boolean exists = stream.subscriptions().stream()
                .anyMatch(each -> each.spec().equals(command.subscription())
                        && each.selectorText().equals(command.selector()));
        if (!exists && stream.settings().partitions() > 1) {
            throw new InvalidArgumentException("a subscription of " + stream.name()
                    + " cannot start at an offset, because each partition has its own; use earliest or a time");
        }
        if (!exists && (start.value() < stream.startOffset() || start.value() > stream.endOffset())) {
            throw new InvalidArgumentException(StreamStart.outOfRange(
                    stream.name().name(), share, start.value(), stream.startOffset(), stream.endOffset()));
        }
        return OptionalLong.of(start.value());
    }
}

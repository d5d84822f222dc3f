package io.corduroy.broker.consume;

import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.stream.StreamReads;
import io.corduroy.protocol.consumer.ConsumerOptions;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.stream.StreamStart;
import io.corduroy.protocol.stream.Streams;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.OptionalLong;

/** The start position in the settings of a consumer, which applies when it creates a durable subscription of a stream. */
final class SubscriptionStart {
    private SubscriptionStart() {}

    /** The offset at which a new subscription begins; empty for the next message. */
    static OptionalLong of(ClientFrame.OpenConsumer command, Destination stream) throws InvalidArgumentException {
        ConsumerOptions options = new ConsumerOptions(command.redelivery());
        if (options.start().isEmpty()) {
            return OptionalLong.empty();
        }
        if (!stream.settings().stream()) {
            throw new InvalidArgumentException(StreamReads.notAStream(stream));
        }
        if (!command.subscription().kind().isDurable() || command.subscription().noLocal()) {
            throw new InvalidArgumentException("a start position requires a durable subscription without noLocal");
        }
        StreamStart start = StreamStart.parse(options.start().get());
        int queuePartition = stream.name().queuePartition();
        if (start.isTime()) {
            return OptionalLong.of(options.startOffset(queuePartition));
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
                    stream.name().name(), queuePartition, start.value(), stream.startOffset(), stream.endOffset()));
        }
        return OptionalLong.of(start.value());
    }
}

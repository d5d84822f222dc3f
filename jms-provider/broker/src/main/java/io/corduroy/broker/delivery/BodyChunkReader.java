package io.corduroy.broker.delivery;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.record.BodyChunkRecord;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.message.DelayedScan;
import io.corduroy.broker.state.message.LargeMessage;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.frame.ClientFrame.FetchChunk;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRange;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Serves one link's requests for large-message chunks in order, while the link is writable. It reads a few chunks ahead
 * and shares their bytes with the log. Only requests are queued, never chunks.
 */
public final class BodyChunkReader implements Dispatcher.Turn, Dispatcher.ReadWaiter {
    /** Further requests are rejected; no client needs this many. */
    static final int MAX_REQUESTS = 4_096;

    private static final int READ_AHEAD_CHUNKS = 3;
    private static final Dispatcher.ReadWaiter NO_WAITER = () -> {};

    private final Dispatcher dispatcher;
    private final Consumer.ConsumerLink link;
    private final ArrayDeque<Asked> requests = new ArrayDeque<>();
    private boolean queued;
    private boolean reading;

    private record Asked(FetchChunk command, Consumer consumer) {}

    public BodyChunkReader(Dispatcher dispatcher, Consumer.ConsumerLink link) {
        this.dispatcher = dispatcher;
        this.link = link;
    }

    public Consumer.ConsumerLink link() {
        return link;
    }

    /** Responds once the chunk is cached and the link is writable. */
    public void fetch(FetchChunk command, Consumer consumer) {
        if (requests.size() == MAX_REQUESTS) {
            fail(
                    command,
                    ErrorCode.RESOURCE_EXHAUSTED,
                    "more than " + MAX_REQUESTS + " chunks were requested at once; wait for responses");
            return;
        }
        requests.add(new Asked(command, consumer));
        signal();
    }

    /** Schedules a turn if a request can be served. */
    public void signal() {
        if (!queued && !reading && !requests.isEmpty() && link.isWritable()) {
            queued = true;
            dispatcher.enqueue(this);
        }
    }

    @Override
    public void onReadEnded() {
        reading = false;
        signal();
    }

    @Override
    public void run(int budget) {
        queued = false;
        for (int left = dispatcher.port.tuning().get(Threshold.BODY_CHUNKS_PER_TURN);
                left > 0 && link.isWritable();
                left--) {
            Asked next = requests.peek();
            if (next == null || !respond(next)) {
                return;
            }
            requests.remove();
        }
        signal();
    }

    /** Returns false if the chunk has to be read first, or waits for memory. */
    private boolean respond(Asked next) {
        FetchChunk command = next.command();
        LargeMessage message = find(next);
        if (message == null) { // the client drops the message on this error, so it may be sent again
            next.consumer().removeFormer(command.lane(), command.sequence());
        }
        if (message == null || command.chunk() < 0 || command.chunk() >= message.chunks()) {
            fail(
                    command,
                    message == null ? ErrorCode.DELIVERY_UNKNOWN : ErrorCode.INVALID_ARGUMENT,
                    message == null
                            ? "consumer " + command.consumerId() + " does not hold a large message at lane "
                                    + command.lane() + ", sequence " + command.sequence()
                            : "chunk " + command.chunk() + " of a message with " + message.chunks());
            return true;
        }
        long position = message.positionOf(command.chunk());
        RecordBatch batch = dispatcher.port.cached(command.lane(), position);
        if (batch == null) {
            reading = true;
            dispatcher.awaitRead(this, command.lane(), position, hasSmallChunks(message));
            readAhead();
            return false;
        }
        BodyChunkRecord chunk = new BodyChunkRecord();
        chunk.read(batch.record(message.recordIndexOf(command.chunk())));
        if (!link.hasRoomFor(chunk.bytes().remaining(), true)) {
            return false;
        }
        link.send(new ServerFrame.Chunk(dispatcher.port.partition(), command.requestId(), chunk.bytes()));
        if (command.chunk() + 1 < message.chunks() && message.positionOf(command.chunk() + 1) != position) {
            dispatcher.port.pass(
                    command.lane(), position); // or each young collection would copy a cache full of chunks
        }
        return true;
    }

    /** Large chunks are read one batch at a time, because the reads ahead would overlap. */
    private boolean hasSmallChunks(LargeMessage message) {
        return message.bodyBytes() / message.chunks() < dispatcher.port.readAheadBytes() / 16;
    }

    /** Reads the chunks of the next queued requests. */
    private void readAhead() {
        int left = READ_AHEAD_CHUNKS;
        for (Asked each : requests) {
            LargeMessage message = find(each);
            int number = each.command().chunk();
            if (message != null && number >= 0 && number < message.chunks()) {
                long position = message.positionOf(number);
                if (dispatcher.port.cached(each.command().lane(), position) == null) {
                    dispatcher.awaitRead(NO_WAITER, each.command().lane(), position, hasSmallChunks(message));
                }
            }
            if (--left < 0) {
                return;
            }
        }
    }

    private @Nullable LargeMessage find(Asked next) {
        int lane = next.command().lane();
        long sequence = next.command().sequence();
        Consumer consumer = next.consumer();
        Destination destination = lane < 0 || lane >= LaneRange.LANES ? null : consumer.destination();
        if (destination == null) {
            return null;
        }
        Browser browser = consumer.browser();
        if (browser != null && browser.order() instanceof DelayedOrder order) {
            DelayedScan.Found delayed = order.messages.find(order.subscription, lane, sequence);
            return delayed == null
                    ? null
                    : dispatcher.port.largeMessages(lane).at(delayed.position(), delayed.recordIndex());
        }
        Lane found = destination.laneIfPresent(lane);
        boolean shown = browser != null || consumer.holds(lane, sequence);
        if (found == null || !shown || found.recordIndexOf(sequence) < 0) {
            return null;
        }
        return dispatcher
                .port
                .largeMessages(lane)
                .of(found.positionOf(sequence), found.recordIndexOf(sequence), destination.id(), lane, sequence);
    }

    private void fail(FetchChunk command, ErrorCode code, String text) {
        link.send(new ServerFrame.Failed(dispatcher.port.partition(), command.requestId(), code, text));
    }
}

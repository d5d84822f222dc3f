package io.corduroy.broker.stream;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.state.HeapFootprint;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.selector.SelectorBudget;
import io.corduroy.broker.state.selector.SelectorProgress.Verdict;
import io.corduroy.broker.state.selector.SelectorView;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReadTask;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.frame.StoredMessages;
import io.corduroy.protocol.stream.Streams;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.selector.Selector;
import io.corduroy.selector.SelectorException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Serves reads and offset searches. A response has the messages that are in memory; the following ones are loaded while
 * the client processes it. A pending read therefore holds no buffer.
 */
public final class StreamReads {
    /** Just below 1 MiB, so that a response with its array header fills no more than one region of the G1 collector. */
    private static final int MAX_RESPONSE_BYTES = (1 << 20) - 64;

    /** A response in place may have this much of a large batch, whatever its own limit. */
    private static final int MAX_REST_BYTES = (4 << 20) - 64;

    private static final int MAX_WAIT_MS = 60_000;
    private static final int UNWRITABLE_RETRY_MS = 50;

    /** A response counts its offsets in an int, and gaps can be longer. */
    private static final int MAX_RESPONSE_OFFSETS = 1 << 30;

    private static final int REQUEST_BYTES = 256;

    /** Pending requests use at most this part of the heap share, and those of one client half of what others leave. */
    private static final int HEAP_PART = 16;

    private final int partition;
    private final PartitionState state;
    private final Journal journal;
    private final PartitionLog log;
    private final PartitionEffects shell;
    private final BatchLoader loader;
    private final FailedDecodings undecodable;
    private final Access access;
    private final int maxResponseBytes;
    private final int maxRestBytes;
    private long maxRequests;
    /** The next step of each read or search. A completed read removes its step. */
    private final Map<Object, Runnable> ready = new LinkedHashMap<>();

    private final ParkedReads parked = new ParkedReads(this::schedule);
    private final Set<PendingRead> unwritable = new LinkedHashSet<>();
    private final Map<PendingRead.Key, PendingRead> reads = new HashMap<>();
    private final Map<ClientInstanceId, Integer> requestsByClient = new HashMap<>();
    private final Map<ReadTask, PendingRead> transfers = new HashMap<>();
    private final SelectorView view = new SelectorView();
    private final SelectorBudget budget;
    private int requests;
    private long nextNumber;

    /** Checks rights again before a response, because they can be revoked while a read waits. */
    @FunctionalInterface
    public interface Access {
        Optional<String> denial(AttachedClient client, int destinationId);
    }

    /** Receives the result of a search; both values can be {@link Streams#NOT_FOUND}. */
    @FunctionalInterface
    public interface SearchResult {
        void accept(long offset, long timestampMs);
    }

    public StreamReads(
            PartitionContext context,
            PartitionLog log,
            Dispatcher dispatcher,
            FailedDecodings undecodable,
            Access access) {
        this.undecodable = undecodable;
        this.partition = context.partition();
        this.state = context.state();
        budget = new SelectorBudget(state.tuning());
        this.journal = context.journal();
        this.access = access;
        this.log = log;
        this.shell = context.shell();
        this.loader = new BatchLoader(log, dispatcher, shell, context.config().readAheadBytes());
        this.maxResponseBytes = Math.min(MAX_RESPONSE_BYTES, context.config().maxMessageBytes());
        this.maxRestBytes = Math.min(MAX_REST_BYTES, context.config().maxMessageBytes());
        resize(context.config().memoryBytes());
    }

    /** Fits the limit of pending requests to the partition's heap budget. */
    public void resize(long memoryBytes) {
        maxRequests = Math.max(1_024, memoryBytes / HEAP_PART / REQUEST_BYTES);
    }

    public void onRead(AttachedClient client, ClientFrame.Read command) {
        Destination stream = admit(client.link, command.requestId(), command.destinationId(), weightOf(command));
        if (stream == null) {
            return;
        }
        long deadlineMs = journal.nowMs() + Math.min(MAX_WAIT_MS, command.waitMs());
        PendingRead read = new PendingRead(client, command, stream, deadlineMs, nextNumber++);
        try {
            read.selector = command.selector().isEmpty() ? null : Selector.parse(command.selector());
        } catch (SelectorException e) {
            end(
                    read,
                    new ServerFrame.Failed(
                            partition,
                            command.requestId(),
                            ErrorCode.INVALID_SELECTOR,
                            String.valueOf(e.getMessage())));
            return;
        }
        if (StreamSelectors.usesPosition(read.selector, stream)) {
            end(
                    read,
                    new ServerFrame.Failed(
                            partition, command.requestId(), ErrorCode.INVALID_SELECTOR, StreamSelectors.NO_POSITION));
            return;
        }
        PendingRead earlier = reads.put(read.key(), read);
        if (earlier != null) {
            respondEmpty(earlier);
        }
        schedule(read);
    }

    public void onFindOffset(AttachedClient client, ClientFrame.FindOffset command) {
        AttachedClient.LinkSide link = client.link;
        if (command.timestampMs() < Streams.HIGHEST_TIMESTAMP) {
            link.failed(
                    command.requestId(),
                    ErrorCode.INVALID_ARGUMENT,
                    "timestamp " + command.timestampMs()
                            + " is invalid; allowed: 0 or more, -1 (latest), -2 (earliest), -3 (highest timestamp)");
            return;
        }
        Destination stream = admit(link, command.requestId(), command.destinationId(), 1);
        if (stream == null) {
            return;
        }
        search(stream, command.timestampMs(), command.uncommitted(), (offset, timestampMs) -> {
            release(link, 1);
            link.send(
                    stream.isDeleted()
                            ? deleted(command.requestId(), stream)
                            : new ServerFrame.OffsetFound(
                                    partition,
                                    command.requestId(),
                                    stream.startOffset(),
                                    command.uncommitted() ? stream.endOffset() : stream.stableOffset(),
                                    offset,
                                    timestampMs));
        });
    }

    /** Searches as {@link ClientFrame.FindOffset} does. The result comes at the end of this turn or later. */
    public void search(Destination stream, long timestampMs, SearchResult result) {
        search(stream, timestampMs, false, result);
    }

    private void search(Destination stream, long timestampMs, boolean uncommitted, SearchResult result) {
        scheduleSearch(new TimeSearch(stream, timestampMs, uncommitted, loader, result));
    }

    /**
     * Works on some requests.
     *
     * @param leased whether this replica is certainly the leader; a deposed one would report a stale end offset
     * @return whether more can be done at once
     */
    public boolean run(boolean leased) {
        parked.resumeDue(journal.nowMs());
        budget.renew();
        for (int i = 0;
                leased
                        && i < state.tuning().get(Threshold.STREAM_STEPS_PER_TURN)
                        && !budget.isSpent()
                        && !ready.isEmpty();
                i++) {
            Objects.requireNonNull(ready.remove(ready.keySet().iterator().next()))
                    .run();
        }
        return leased && !ready.isEmpty();
    }

    /** When a waiting read ends next; {@link Long#MAX_VALUE} if none waits. */
    public long nextDueMs() {
        return parked.nextDueMs();
    }

    /** A client's link accepts frames again. */
    public void onWritable(ClientInstanceId client) {
        for (PendingRead read : List.copyOf(unwritable)) {
            if (read.client.instance.equals(client)) {
                parked.remove(read);
                schedule(read);
            }
        }
    }

    private @Nullable Destination admit(AttachedClient.LinkSide link, long requestId, int destinationId, int weight) {
        Destination stream = state.destination(destinationId);
        if (stream == null) {
            link.failed(
                    requestId,
                    ErrorCode.DESTINATION_UNKNOWN,
                    "destination " + destinationId + " does not exist or was deleted");
        } else if (!stream.settings().stream()) {
            link.failed(requestId, ErrorCode.DESTINATION_CONFLICT, notAStream(stream));
        } else if (requestsByClient.getOrDefault(link.instance(), 0) >= maxRequests - requests) {
            link.failed(
                    requestId,
                    ErrorCode.RESOURCE_EXHAUSTED,
                    "partition " + partition
                            + " has too many pending stream reads; use fewer readers or raise the heap");
        } else {
            if (!link.isInternal()) {
                stream.onUsed(state.uses());
            }
            requests += weight;
            requestsByClient.merge(link.instance(), weight, Integer::sum);
            return stream;
        }
        return null;
    }

    /** The error text for a request that needs a stream. */
    public static String notAStream(Destination destination) {
        return destination.name() + " is not a stream; streams are created with \"corduroy stream create\"";
    }

    /** A read with a long selector counts as several requests. */
    private static int weightOf(ClientFrame.Read command) {
        return 1 + (int) (HeapFootprint.selectorBytes(command.selector()) / REQUEST_BYTES);
    }

    private void release(AttachedClient.LinkSide link, int weight) {
        requests -= weight;
        requestsByClient.computeIfPresent(link.instance(), (client, count) -> count == weight ? null : count - weight);
    }

    private void scheduleSearch(TimeSearch search) {
        ready.put(search, () -> search.step(() -> scheduleSearch(search)));
    }

    private void schedule(PendingRead read) {
        unwritable.remove(read);
        ready.put(read, () -> step(read));
    }

    private void step(PendingRead read) {
        if (read.ended) {
            return;
        }
        Destination stream = read.stream;
        Lane lane = stream.laneIfPresent(Streams.LANE);
        long offset = read.command.offset();
        Optional<String> denial = access.denial(read.client, stream.id());
        if (stream.isDeleted() || !read.link.isOpen()) {
            end(read, deleted(read.command.requestId(), stream));
        } else if (denial.isPresent()) {
            end(
                    read,
                    new ServerFrame.Failed(
                            partition, read.command.requestId(), ErrorCode.NOT_AUTHORIZED, denial.get()));
        } else if (offset == read.endOffset() && journal.nowMs() < read.deadlineMs) {
            parked.park(read, read.deadlineMs);
        } else if (lane == null
                || offset < stream.startOffset()
                || offset >= read.endOffset()
                || read.command.maxBytes() <= 0
                || (read.transfer != null && read.transfer.hasCopied())) {
            respondEmpty(read);
        } else if (!read.link.isWritable()) {
            awaitWritable(read);
        } else if (!beginTransfer(read, lane)) {
            fill(read, lane);
        }
        read.loaded = null;
    }

    /** Lets a reader thread fill the read's sink, if the batches are too old for the tail cache. */
    private boolean beginTransfer(PendingRead read, Lane lane) {
        ClientFrame.Read command = read.command;
        if (command.sink().isEmpty()
                || read.transfer != null
                || read.selector != null
                || !takesKafkaBatches(read)
                || transfers.size() >= state.tuning().get(Threshold.MAX_TRANSFERS)) {
            return false;
        }
        long endPosition = log.writtenPosition() - log.config().tailCacheBytes();
        int maxBytes = Math.min(maxResponseBytes, command.maxBytes());
        read.transfer = KafkaTransfer.plan(
                lane,
                command.offset(),
                read.endOffset(),
                endPosition,
                maxBytes,
                command.sink().get());
        if (read.transfer == null) {
            return false;
        }
        ReadTask task = log.reader().transfer(read.transfer);
        transfers.put(task, read);
        shell.submitRead(LogKind.DURABLE, task);
        return true;
    }

    /** A transfer has ended. If it has copied nothing, its read goes through the cache, which also reports damage. */
    public void onTransferred(ReadTask task) {
        PendingRead read = transfers.remove(task);
        if (read != null) {
            schedule(read);
        }
    }

    private void awaitWritable(PendingRead read) {
        unwritable.add(read);
        parked.park(read, journal.nowMs() + UNWRITABLE_RETRY_MS);
    }

    private void fill(PendingRead read, Lane lane) {
        int maxBytes = Math.min(maxResponseBytes, read.command.maxBytes());
        long offset = read.command.offset();
        boolean evicted = read.loaded != null && !loader.isCached(read.loaded.position());
        ServerFrame.Fetched response = collect(read, lane, maxBytes);
        if (response.count() == 0 && budget.isSpent()) {
            schedule(read); // the selector needs more steps for the first message
            return;
        }
        if (!read.link.hasRoomFor(response.messages().remaining(), false)) {
            awaitWritable(read);
            return;
        }
        int bytes = response.stored()
                .map(StoredMessages::sizeBytes)
                .orElse(response.messages().remaining());
        loader.windows.onServed(new StreamBatches(lane, offset, offset + response.count()));
        loader.pass(new StreamBatches(lane, offset, offset + response.count()));
        // Once only without progress: in a small cache, reading ahead can evict the awaited batch.
        if (!evicted && (response.count() > 0 || !read.prefetched)) {
            read.prefetched = true;
            int nextBytes = read.command.inPlace()
                    ? Math.max(Math.min(bytes, maxBytes), LogWindows.MIN_RESPONSE_BYTES)
                    : maxBytes;
            loader.prefetch(lane, offset + response.count(), lane.nextSequence(), 3L * nextBytes);
        }
        if (response.count() > 0) {
            end(read, response);
            if (!takesKafkaBatches(read) && bytes <= maxBytes) { // other partitions' batches would evict a large one
                loader.decodeAhead(lane, offset + response.count());
            }
        } else {
            long position = lane.positionOf(lane.nextRetained(offset));
            loader.await(position, () -> {
                Optional<String> failure = undecodable.reasonAt(position);
                if (failure.isPresent() && !read.ended) {
                    end(
                            read,
                            new ServerFrame.Failed(
                                    partition, read.command.requestId(), ErrorCode.INTERNAL, failure.get()));
                    return;
                }
                RecordBatch messages = loader.cached(position);
                read.loaded = messages == null ? loader.stored(position) : messages;
                schedule(read);
            });
        }
    }

    /** A response with the messages that are in memory. It ends in a gap only if no message follows that it could cover. */
    private ServerFrame.Fetched collect(PendingRead read, Lane lane, int usualBytes) {
        int maxBytes = usualBytes;
        long offset = read.command.offset();
        long end = Math.min(read.endOffset(), offset + MAX_RESPONSE_OFFSETS);
        Selector selector = read.selector;
        if (read.command.inPlace() && selector == null) {
            end = loader.windows.endOffset(new StreamBatches(lane, offset, end), maxBytes, end);
            RecordRuns runs = scanner(read, lane).locate(offset, end, maxBytes, takesKafkaBatches(read));
            if (runs.cutsLargeBatch()) {
                StreamBatches batches = new StreamBatches(lane, offset, end);
                batches.advance();
                end = batches.offset();
                maxBytes = maxRestBytes;
                runs = scanner(read, lane).locate(offset, end, maxBytes, takesKafkaBatches(read));
            }
            if (!runs.isSparse()) {
                return fetched(read, runs.count(), ByteBuffer.allocate(0), runs);
            }
        }
        RecordScanner scanner = scanner(read, lane);
        EntryPacker packer = new EntryPacker(offset, end, maxBytes);
        offset = lane.nextRetained(offset);
        for (long left = selector == null ? Long.MAX_VALUE : state.tuning().get(Threshold.STREAM_RECORDS_PER_STEP);
                offset >= 0 && offset < end && left > 0 && !budget.isSpent() && scanner.read(offset);
                left--, offset = lane.nextRetained(offset + 1)) {
            Verdict verdict = selector == null
                    ? Verdict.MATCH
                    : read.evaluation.test(
                            selector, Streams.LANE, offset, view.of(scanner.message, state.logId()), budget);
            if (verdict == Verdict.NO_MATCH) {
                packer.skipTo(offset + 1);
            } else if (verdict == Verdict.UNDECIDED || !packer.add(offset, scanner.message)) {
                break;
            }
        }
        if (offset < 0 || offset >= end) {
            packer.skipTo(end);
        }
        return fetched(read, packer.count(), packer.finish(), null);
    }

    private static boolean takesKafkaBatches(PendingRead read) {
        return read.command.kafkaBatches()
                && read.stream.settings().kafkaConfigs().keepsBatches();
    }

    private RecordScanner scanner(PendingRead read, Lane lane) {
        RecordScanner scanner = new RecordScanner(loader, lane);
        if (read.loaded != null) {
            scanner.use(read.loaded);
        }
        return scanner;
    }

    private ServerFrame deleted(long requestId, Destination stream) {
        return new ServerFrame.Failed(
                partition, requestId, ErrorCode.DESTINATION_UNKNOWN, stream.name() + " was deleted");
    }

    private void respondEmpty(PendingRead read) {
        end(read, fetched(read, 0, ByteBuffer.allocate(0), null));
    }

    private ServerFrame.Fetched fetched(PendingRead read, int count, ByteBuffer packed, @Nullable RecordRuns stored) {
        return new ServerFrame.Fetched(
                partition,
                read.command.requestId(),
                read.stream.startOffset(),
                read.endOffset(),
                read.command.offset(),
                count,
                packed,
                Optional.ofNullable(stored),
                read.stream.stableOffset(),
                read.stream.endOffset(),
                read.stream.settings().kafkaConfigs().logAppendTime());
    }

    private void end(PendingRead read, ServerFrame response) {
        read.ended = true;
        ready.remove(read);
        parked.remove(read);
        unwritable.remove(read);
        reads.remove(read.key(), read);
        release(read.link, weightOf(read.command));
        read.link.send(response);
    }
}

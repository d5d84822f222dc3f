package io.corduroy.kafka.data;

import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.ConnectionState;
import io.corduroy.kafka.api.Futures;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.transport.loop.Loop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;

/**
 * One Fetch request. It reads its partitions a few at a time, which bounds the memory in use. If all are at their end and
 * the response is below the client's minimum, it waits on each and reads those again that get records. While
 * the memory for responses is full, it waits likewise for room.
 *
 * <p>A read of a backlog ends with a window of the log, so that the partitions advance together. A small response gets further rounds of reads.
 */
@SuppressWarnings("FutureReturnValueIgnored") // failures of the callbacks complete the response
final class FetchOperation {

    /** No further read starts at this size, but those in progress are still added. */
    private static final int ENOUGH_BYTES = 2 * 1024 * 1024;

    private static final int PARALLEL_READS = 4;

    /** How long a request goes on with further rounds, which a slow disk could make last. */
    private static final long ROUNDS_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The size of a response when memory is low. It halves for each further multiple of the budget that is in use. */
    private static final int LOW_MEMORY_BYTES = 128 * 1024;

    private static final int MAX_HALVINGS = 3;

    private static final int ROOM_CHECK_MS = 10;

    /** The longest poll of a request for whose memory other large requests have to wait. */
    private static final int CROWDED_WAIT_MS = 100;

    private final ConnectionState connection;
    private final FetchTurns turns;
    private final Loop loop;
    private final int minBytes;
    private final ResponseMemory memory;
    private final ResponseMemory.Account records;
    private final long startNs;
    private final long deadlineNs;
    private final FetchResponseData response = new FetchResponseData();
    private final CompletableFuture<FetchResponseData> done = new CompletableFuture<>();
    private final List<PartitionFetch> partitions = new ArrayList<>();
    private final ArrayDeque<PartitionFetch> toRead = new ArrayDeque<>();
    private final ArrayDeque<PartitionFetch> toAwait = new ArrayDeque<>();
    private final List<PartitionFetch> nextRound = new ArrayList<>();
    private final List<PartitionFetch> withoutRoom = new ArrayList<>();
    private CompletableFuture<?> lastRead = Futures.done();
    private int reading;
    private int heldBytes;
    private boolean mayWait;
    private boolean awaitsRoom;

    FetchOperation(Call call, NextFetches ahead, ResponseMemory memory, FetchRequestData request) {
        if (request.sessionEpoch() > 0) {
            throw Errors.FETCH_SESSION_ID_NOT_FOUND.exception();
        }
        connection = call.connection();
        turns = connection.get(FetchTurns.class, FetchTurns::new);
        loop = call.session().loop();
        int maxBytes = Math.max(1, request.maxBytes());
        this.memory = memory;
        records = memory.new Account(maxBytes);
        minBytes = Math.min(request.minBytes(), Math.min(maxBytes, ENOUGH_BYTES));
        int waitMs =
                Math.min(request.maxWaitMs(), call.memory().exhaustsParsed() ? CROWDED_WAIT_MS : Integer.MAX_VALUE);
        startNs = loop.nowNs();
        deadlineNs = startNs + TimeUnit.MILLISECONDS.toNanos(waitMs);
        boolean uncommitted = request.isolationLevel() == IsolationLevel.READ_UNCOMMITTED.id();
        for (FetchTopic topic : request.topics()) {
            FetchableTopicResponse ofTopic =
                    new FetchableTopicResponse().setTopic(topic.topic()).setTopicId(topic.topicId());
            response.responses().add(ofTopic);
            for (FetchPartition wanted : topic.partitions()) {
                PartitionData result = new PartitionData();
                ofTopic.partitions().add(result);
                partitions.add(new PartitionFetch(call, ahead, topic, wanted, uncommitted, result));
            }
        }
        mayWait = !partitions.isEmpty();
    }

    CompletableFuture<FetchResponseData> start() {
        connection.afterResponse(() -> {
            hold(-heldBytes);
            records.release();
            partitions.forEach(PartitionFetch::release);
        });
        turns.sort(partitions);
        toRead.addAll(partitions);
        advance();
        return done;
    }

    private void advance() {
        if (reading == 0 && toRead.isEmpty()) {
            if (records.sizeBytes() < ENOUGH_BYTES / 2
                    && !connection.isMemoryLow()
                    && loop.nowNs() - startNs < ROUNDS_NS) {
                toRead.addAll(nextRound);
            }
            nextRound.clear();
        }
        while (reading < (connection.isMemoryLow() ? 1 : PARALLEL_READS) && !toRead.isEmpty()) {
            read(toRead.remove());
        }
        if (reading > 0) {
            return;
        }
        long waitMs = TimeUnit.NANOSECONDS.toMillis(deadlineNs - loop.nowNs());
        if (!mayWait || hasEnough() || waitMs <= 0) {
            turns.onResponse(partitions);
            partitions.forEach(PartitionFetch::finish);
            done.complete(response);
            return;
        }
        while (!toAwait.isEmpty()) {
            await(toAwait.remove(), (int) waitMs);
        }
        if (!withoutRoom.isEmpty() && !awaitsRoom) {
            awaitRoom();
        }
    }

    /** A long poll must not keep records while memory is low. */
    private boolean hasEnough() {
        return records.sizeBytes() >= minBytes || (records.sizeBytes() > 0 && connection.isMemoryLow());
    }

    /** Results are added in the order of the {@linkplain FetchTurns turns}, so that no partition starves. */
    private void read(PartitionFetch partition) {
        reading++;
        int bytes = nextReadBytes();
        hold(bytes);
        CompletableFuture<ServerFrame.Fetched> read = partition.read(bytes);
        lastRead = after(lastRead.thenCompose(added -> read), read.isDone(), (fetched, failure) -> {
            reading--;
            hold(-bytes);
            if (failure == null) {
                int added = records.fill((roomBytes, atLeastOne) -> partition.add(fetched, roomBytes, atLeastOne));
                hold(added);
                if (added > 0 && partition.wantsMore()) {
                    nextRound.add(partition);
                }
            } else {
                partition.fail(failure);
            }
            if (records.sizeBytes() == 0 && partition.hasMore() && memory.isFull()) {
                withoutRoom.add(partition);
            } else {
                mayWait &= partition.isAtEnd();
                toAwait.add(partition);
            }
        });
    }

    private void awaitRoom() {
        awaitsRoom = true;
        CompletableFuture<Boolean> due = new CompletableFuture<>();
        loop.schedule(ROOM_CHECK_MS, () -> due.complete(true));
        after(due, (result, failure) -> {
            awaitsRoom = false;
            mayWait &= !records.isReleased();
            if (!memory.isFull()) {
                toRead.addAll(withoutRoom);
                withoutRoom.clear();
            }
        });
    }

    private void await(PartitionFetch partition, int waitMs) {
        after(partition.await(waitMs), (changed, failure) -> {
            if (changed) {
                toRead.add(partition);
            } else {
                mayWait = false;
            }
        });
    }

    private int nextReadBytes() {
        int sizeBytes = records.sizeBytes();
        long excess = connection.memoryExcess();
        if (excess == 0) {
            return sizeBytes >= ENOUGH_BYTES ? 0 : Math.min(records.roomBytes(), PartitionFetch.MAX_BYTES);
        }
        int allowedBytes = LOW_MEMORY_BYTES >> Math.min(excess - 1, MAX_HALVINGS);
        return Math.min(records.roomBytes(), Math.max(0, allowedBytes - sizeBytes));
    }

    private void hold(int bytes) {
        heldBytes += bytes;
        connection.hold(bytes);
    }

    private <T> CompletableFuture<?> after(CompletableFuture<T> step, BiConsumer<T, Throwable> action) {
        return after(step, step.isDone(), action);
    }

    /**
     * A step with an immediate result continues in a later task. Otherwise {@link #advance} would be re-entered, or a run of
     * such reads would overflow the stack.
     */
    private <T> CompletableFuture<?> after(
            CompletableFuture<T> step, boolean immediate, BiConsumer<T, Throwable> action) {
        return step.handleAsync(
                (result, failure) -> {
                    try {
                        if (!done.isDone()) {
                            action.accept(result, failure);
                            advance();
                        }
                    } catch (RuntimeException e) {
                        done.completeExceptionally(e);
                    }
                    return done;
                },
                immediate ? loop : Runnable::run);
    }
}

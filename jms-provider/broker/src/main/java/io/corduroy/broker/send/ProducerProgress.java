package io.corduroy.broker.send;

import io.corduroy.broker.collection.CountMap;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.client.ProducerSequences;
import io.corduroy.broker.state.message.LargeMessage;
import io.corduroy.protocol.value.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The transient state of a producer: the sends accepted or rejected in this epoch, and pending confirmations. */
final class ProducerProgress {
    private static final int REMEMBERED = ProducerSequences.MAX_UNCONFIRMED;

    final ProducerSequences producer;
    /** The last durable sequence when this object was created. */
    final long durableBefore;

    long highestDecided;

    /** How many records the journal had appended when it last stored a send of this producer durably, outside a transaction. */
    long storedAtRecord;
    /** Its session has sent before, through a producer that was dropped: it may have used the log for any topic. */
    boolean continuesSession;
    /** Error code numbers by sequence. */
    private CountMap refused = new CountMap();
    /** Topics that it has sent to through the durable log; later sends must not overtake those messages. */
    private final CountMap topicsInLog = new CountMap();
    /** At this size, deleted topics are removed from {@link #topicsInLog}. */
    private int sweepAtSize = 64;

    @Nullable
    PartialBody openBody;

    BlockedProducers.@Nullable Block block;

    /** The blocks that wait for room without a message: it was stored beyond the limit, or is yet to be sent. */
    final List<BlockedProducers.Block> exceeded = new ArrayList<>(0);

    /** Whether a blocking limit does not apply to its next send. */
    boolean exceedsLimitOnce;

    /** While a send waits for news of a bound queue: how many reports had been asked for when it first arrived. */
    long reportsBefore = Long.MAX_VALUE;

    /** From then on a blocking limit does not apply to it, because its session is closing. */
    long exceedsLimitsAtMs = Long.MAX_VALUE;

    boolean dirty;
    long firstToConfirm;
    long lastToConfirm;
    /** The highest chunk to confirm, or −1. */
    int chunkToConfirm = -1;

    long chunkSequence;

    /** Continues the body that an earlier epoch left unfinished, if {@code begun} is not null. */
    ProducerProgress(ProducerSequences producer, @Nullable LargeMessage begun) {
        this.producer = producer;
        this.durableBefore = producer.lastSequence();
        this.highestDecided = durableBefore;
        if (begun != null) {
            PartialBody body = new PartialBody(begun.sequence(), true);
            body.chunks = begun.chunks();
            body.bytes = begun.bodyBytes();
            openBody = body;
        }
    }

    void usesLogFor(int topic, PartitionState state) {
        topicsInLog.put(topic, 1);
        if (topicsInLog.size() >= sweepAtSize) {
            for (long each : topicsInLog.sortedKeys()) {
                if (state.destination(each) == null) {
                    topicsInLog.put(each, 0);
                }
            }
            sweepAtSize = Math.max(sweepAtSize, 2 * topicsInLog.size());
        }
    }

    boolean hasUsedLogFor(int topic) {
        return topicsInLog.get(topic) != 0;
    }

    void usesLogNoMoreFor(int topic) {
        topicsInLog.put(topic, 0);
    }

    void refuse(long sequence, ErrorCode why) {
        refused.put(sequence, why.number());
        if (refused.size() > 2 * REMEMBERED) {
            CountMap recent = new CountMap();
            for (long each : refused.sortedKeys()) {
                if (each > highestDecided - REMEMBERED) {
                    recent.put(each, refused.get(each));
                }
            }
            refused = recent;
        }
    }

    /** Why a send was refused, null if it was not. */
    @Nullable
    ErrorCode refusalOf(long sequence) {
        int code = refused.get(sequence);
        return code == 0 ? null : ErrorCode.of(code);
    }
}

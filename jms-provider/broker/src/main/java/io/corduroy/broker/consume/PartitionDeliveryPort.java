package io.corduroy.broker.consume;

import io.corduroy.broker.delivery.DeliveryPort;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.port.MessageLog;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.port.PartitionLogs;
import io.corduroy.broker.port.PartitionSettings;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.state.OriginResolver;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.destination.UseClock;
import io.corduroy.broker.state.message.LargeMessages;
import io.corduroy.broker.timer.ExpiryScanner;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.log.RecordBatch;
import io.corduroy.log.WantedBatches;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.value.LaneRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Implements {@link DeliveryPort} on the partition's logs, state and journal. */
public final class PartitionDeliveryPort implements DeliveryPort {
    private final int partition;
    private final PartitionSettings config;
    private final PartitionLogs logs;
    private final PartitionState state;
    private final Journal journal;
    private final PartitionEffects shell;
    private final OriginResolver origins;
    /** The longest of the batches that were used lately; a cautious guess at first. */
    private int recentBatchBytes = 512 << 10;
    // Set after construction, because expiry and dispatch depend on each other.
    private @Nullable ExpiryScanner expiry;

    public PartitionDeliveryPort(PartitionContext context, PartitionLogs logs) {
        this.partition = context.partition();
        this.config = context.config();
        this.logs = logs;
        this.state = context.state();
        this.journal = context.journal();
        this.shell = context.shell();
        this.origins = new OriginResolver(state);
    }

    public void use(ExpiryScanner newExpiry) {
        expiry = newExpiry;
    }

    @Override
    public int partition() {
        return partition;
    }

    @Override
    public long logId() {
        return state.logId();
    }

    @Override
    public UseClock uses() {
        return state.uses();
    }

    @Override
    public long wallClockMs() {
        return journal.wallClockMs();
    }

    @Override
    public long nowMs() {
        return journal.nowMs();
    }

    @Override
    public void pass(int lane, long batchPosition) {
        logs.of(PartitionLogs.nameOf(lane)).reader().pass(batchPosition);
    }

    @Override
    public @Nullable RecordBatch cached(int lane, long batchPosition) {
        RecordBatch batch = MessageLog.cached(logs.of(PartitionLogs.nameOf(lane)), batchPosition);
        if (batch != null) {
            recentBatchBytes = Math.max(batch.lengthBytes(), recentBatchBytes - recentBatchBytes / 8);
        }
        return batch;
    }

    @Override
    public int maxBatchesAhead(int lane) {
        long fitting = logs.of(PartitionLogs.nameOf(lane)).config().readCacheBytes() / 2 / recentBatchBytes;
        return (int) Math.max(1, Math.min(Integer.MAX_VALUE, fitting));
    }

    @Override
    public boolean isCached(int lane, long batchPosition) {
        return logs.of(PartitionLogs.nameOf(lane)).reader().isCached(batchPosition);
    }

    @Override
    public void requestRead(int lane, long batchPosition, boolean onwards) {
        LogKind name = PartitionLogs.nameOf(lane);
        shell.submitRead(
                name,
                MessageLog.read(logs.of(name), batchPosition, onwards ? config.readAheadBytes() : 0, partition, shell));
    }

    @Override
    public void requestRead(int lane, WantedBatches batches) {
        LogKind name = PartitionLogs.nameOf(lane);
        shell.submitRead(name, logs.of(name).reader().read(batches));
    }

    @Override
    public Tuning tuning() {
        return state.tuning();
    }

    @Override
    public int readAheadBytes() {
        return config.readAheadBytes();
    }

    @Override
    public LargeMessages largeMessages(int lane) {
        return state.largeMessages(PartitionLogs.nameOf(lane) == LogKind.TRANSIENT);
    }

    @Override
    public Origin origin(Destination destination, Lane lane, long sequence, MessageRecord message) {
        return origins.forDelivery(destination, lane, sequence, message);
    }

    @Override
    public void requestMark(Subscription subscription, int lane, long sequence) {
        journal.appendLingering(
                journal.write.dispatchMark(subscription.id(), lane, sequence), subscription.destination());
    }

    @Override
    public void hurry() {
        journal.requestFlush();
    }

    @Override
    public void discard(Subscription subscription, int lane, long sequence) {
        LaneRange one = new LaneRange(lane, sequence, sequence);
        if (subscription.isDurable(lane)) {
            state.transientChanges().take(subscription, one);
            journal.append(journal.write.acknowledged(subscription.id(), 0, List.of(one)));
        } else {
            state.transientChanges().acknowledge(subscription, one);
        }
    }

    @Override
    public void expire(Subscription subscription, int lane, long sequence) {
        ExpiryScanner used = expiry;
        if (used == null) {
            throw new IllegalStateException("dispatch before the partition is complete");
        }
        used.onExpired(subscription, lane, sequence);
    }
}

package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.access.Subject;
import io.corduroy.broker.journal.LingerPolicy;
import io.corduroy.broker.lane.LaneMemory;
import io.corduroy.broker.port.ClientIdentity;
import io.corduroy.broker.port.Forwarder;
import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.record.RecordWriter;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.StateReader;
import io.corduroy.broker.state.message.LiveRecordCounter;
import io.corduroy.broker.storage.RestoredLog;
import io.corduroy.log.CheckpointTask;
import io.corduroy.log.Durability;
import io.corduroy.log.FlushTask;
import io.corduroy.log.LogConfig;
import io.corduroy.log.MaintenanceTask;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReadTask;
import io.corduroy.log.RecordBatch;
import io.corduroy.log.SegmentInfo;
import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.log.storage.Storage;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.KafkaBatchDecoder;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.ProtocolVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A partition engine on a simulated disk, with a fake shell. Disk tasks run only when the test asks, so that a crash
 * can be placed between appending, flushing and applying. Only the disk survives a crash.
 */
final class TestPartition implements PartitionShell {
    static final long LOG_ID = 0xC0FFEE;
    static final LogConfig SMALL = LogConfig.durable()
            .withMaxBatchBytes(64 << 10, 256 << 10)
            .withSegmentBytes(1 << 20, 1 << 20)
            .withSpares(1, 2, 128 << 10);
    private static final LogConfig SMALL_TRANSIENT =
            LogConfig.transientLog().withMaxBatchBytes(64 << 10, 256 << 10).withSegmentBytes(1 << 20, 1 << 20);

    SimulatedDisk disk;
    final LogConfig logConfig;
    final BrokerConfig config;
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
    private final ArrayDeque<Runnable> heldMaintenance = new ArrayDeque<>();
    private final Map<ClientInstanceId, TestClient> clients = new HashMap<>();
    private final Set<ClientInstanceId> unwritable = new HashSet<>();

    final int number;
    /** Receives the messages for other partitions. */
    BiConsumer<Integer, PartitionMessage> neighbours = (to, message) -> {};

    ToIntFunction<DestinationName> placement = this::everythingIsHere;

    PartitionEngine engine;
    PartitionLog log;
    PartitionLog transientLog;

    @Nullable
    Throwable failure;

    private boolean follows;
    /** Whether this replica is cut off from the quorum, and so must not dispatch. */
    boolean cutOff;

    /** As a leader, it commits nothing beyond this position. */
    long commitsUpTo = Long.MAX_VALUE;

    private long committed;

    long nowMs = 1_000_000;
    /** How much of {@link #nowMs} comes from setting the wall clock. */
    long clockSetByMs;

    long wakeAtMs = Long.MAX_VALUE;
    boolean again;
    boolean holdsMaintenance;
    /** Checkpoints wait for {@link #releaseMaintenance}. */
    boolean holdsCheckpoints;

    int level = ClusterLevel.NEWEST;
    /** Takes effect at the next start. */
    int messagesPerSlice = PartitionShell.super.messagesPerSlice();

    Runnable beforeRead = () -> {};
    Runnable afterTurn = () -> {};

    final Set<ClientInstanceId> pausedClients = new HashSet<>();
    boolean checking = true;
    int partitionCount = 1;
    Optional<Forwarder> forwarder = Optional.empty();
    Optional<KafkaBatchDecoder> kafkaDecoder = Optional.empty();
    long servingSinceMs = Long.MIN_VALUE;
    long mirrorKeepBytes;
    boolean neighbourIsOutOfSpace;
    /** The number of log reads submitted so far. */
    int reads;

    /** What those have read from the disk. */
    long readBytes;

    TestPartition() {
        this(BrokerConfig.defaults());
    }

    TestPartition(BrokerConfig config) {
        this(config, SMALL, 1);
    }

    TestPartition(BrokerConfig config, LogConfig logConfig, long seed) {
        this(1, config, logConfig, seed);
    }

    TestPartition(int number, BrokerConfig config, LogConfig logConfig, long seed) {
        this(number, config, logConfig, seed, ClusterLevel.NEWEST);
    }

    /** A partition that starts at a cluster level; set {@link #level} to raise it. */
    static TestPartition atLevel(int level) {
        return new TestPartition(1, BrokerConfig.defaults(), SMALL, 1, level);
    }

    /** The same with a small share of the heap. It does not check invariants, which is slow for large states. */
    static TestPartition withMemory(long bytes, int level) {
        TestPartition partition =
                new TestPartition(1, BrokerConfig.builder().memoryBytes(bytes).build(), SMALL, 1, level);
        partition.checking = false;
        return partition;
    }

    TestPartition(int number, BrokerConfig config, LogConfig logConfig, long seed, int level) {
        this.level = level;
        this.number = number;
        this.config = config.toBuilder()
                .maxMessageBytes(
                        Math.min(config.maxMessageBytes(), Math.min(logConfig.maxRecordBytes(), 256 << 10) - 512))
                .build();
        this.logConfig = logConfig;
        disk = new SimulatedDisk(seed);
        open();
        settle();
    }

    /** A replica that follows until it {@link #lead}s. */
    static TestPartition following(long seed) {
        return following(SMALL, seed);
    }

    static TestPartition following(LogConfig logConfig, long seed) {
        return new TestPartition(logConfig, seed);
    }

    private TestPartition(LogConfig logConfig, long seed) {
        number = 1;
        config = BrokerConfig.builder().maxMessageBytes((256 << 10) - 512).build();
        this.logConfig = logConfig;
        disk = new SimulatedDisk(seed);
        follows = true;
        open();
        settle();
    }

    /** Replicates the leader's batches and marks them committed. */
    void copy(TestPartition leader) {
        receive(leader);
        committed = log.endPosition();
        settle();
    }

    /** Appends the leader's batches without learning that they are committed. */
    void receive(TestPartition leader) {
        while (log.endPosition() < leader.log.endPosition()) {
            RecordBatch batch = leader.log.reader().cached(log.endPosition());
            log.appendCopy(Objects.requireNonNull(batch, "the test is longer than the leader's memory"));
        }
    }

    void lead() {
        log.beginEpoch(log.epoch() + 1);
        follows = false;
        engine.lead(LOG_ID, nowMs);
        settle();
    }

    private int everythingIsHere(DestinationName destination) {
        return number;
    }

    private void open() {
        try {
            Storage storage = disk.storage();
            OpenedLog opened = PartitionLog.open(storage.directory("log"), logConfig);
            OpenedLog openedTransient = PartitionLog.open(storage.directory("transient"), SMALL_TRANSIENT);
            openedTransient.replay(batch -> {});
            log = opened.log();
            transientLog = openedTransient.log();
            if (follows) {
                engine = new PartitionEngine(number, config, log, openedTransient.log(), this, new Committed());
                engine.follow(opened, entry -> {}, batch -> {}, nowMs);
            } else {
                engine = new PartitionEngine(number, config, log, openedTransient.log(), this);
                engine.recover(opened, LOG_ID, nowMs);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public int standaloneLevel() {
        return level;
    }

    @Override
    public boolean isOutOfSpace() {
        return neighbourIsOutOfSpace;
    }

    @Override
    public long mirrorKeepBytes() {
        return mirrorKeepBytes;
    }

    @Override
    public long monotonicMs(long wallClockMs) {
        return wallClockMs - clockSetByMs;
    }

    @Override
    public long servingSinceMs() {
        return servingSinceMs;
    }

    @Override
    public int partitionCount() {
        return partitionCount;
    }

    @Override
    public Optional<Forwarder> forwarder() {
        return forwarder;
    }

    private final class Committed implements ReplicationStatus {
        @Override
        public int level() {
            return level;
        }

        @Override
        public long commitPosition() {
            return follows ? committed : Math.min(commitsUpTo, log.writtenPosition());
        }

        @Override
        public boolean mayDispatch() {
            return !cutOff;
        }

        @Override
        public Optional<ByteBuffer> history(long appliedPosition, long firstPosition) {
            return Optional.of(ByteBuffer.wrap(new byte[] {0, 1, 2}));
        }
    }

    /** Rebuilds a state from the disk. */
    PartitionState rebuilt(SimulatedDisk from) {
        try {
            OpenedLog opened = PartitionLog.open(from.storage().directory("log"), logConfig);
            LiveRecordCounter none = new LiveRecordCounter() {
                @Override
                public void addLive(long batchPosition) {}

                @Override
                public void removeLive(long batchPosition) {}
            };
            LaneMemory lanes = new LaneMemory(
                    config.laneMemoryBytes(), config.entriesPerChunk(), config.tuning(), opened.log()::read);
            PartitionState state = new PartitionState(none, none, lanes);
            StateReader reader = new StateReader(state);
            opened.restore(entry -> {
                if (entry.get(entry.position()) != 0) { // not the history that a replica's checkpoint starts with
                    reader.accept(entry);
                }
            });
            opened.replay(state::apply);
            return state;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Asserts that a full replay and a recovery from the newest checkpoint both give the current state. */
    void assertRebuilt() {
        SimulatedDisk withoutCheckpoint = disk.copy(1);
        withoutCheckpoint.files().stream()
                .filter(file -> file.contains("checkpoint"))
                .forEach(withoutCheckpoint::remove);
        long live = engine.state().stateHash();
        assertThat(rebuilt(withoutCheckpoint).stateHash()).isEqualTo(live);
        engine.checkpoint();
        settle();
        assertThat(rebuilt(disk.copy(1)).stateHash()).isEqualTo(live);
    }

    /** Simulates a power failure: loses everything that was not fsynced, and restarts. */
    void crash() {
        crash(() -> {});
    }

    /** Like {@link #crash()}, and runs an action after recovery, before the new epoch is flushed. */
    void crash(Runnable meanwhile) {
        disk.powerCut();
        tasks.clear();
        clients.values().forEach(TestClient::onLinkLost);
        clients.clear();
        unwritable.clear();
        wakeAtMs = Long.MAX_VALUE;
        again = false;
        open();
        meanwhile.run();
        settle();
    }

    /** Starts again on a copy of an earlier disk. */
    void restore(SimulatedDisk backup) {
        disk = backup.copy(1);
        try {
            OpenedLog opened = PartitionLog.open(disk.storage().directory("log"), logConfig);
            RestoredLog.append(opened, List.of(), nowMs);
            opened.log().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        crash();
    }

    TestClient connect(TestClient client) {
        clients.put(client.id, client);
        Subject subject = new Subject(client.user, Set.of(), false);
        ClientIdentity identity = new ClientIdentity(
                client.resumable, client.clientId, client.user, false, ProtocolVersion.NEWEST, subject);
        engine.onConnected(client.id, identity);
        return client;
    }

    void disconnect(TestClient client, boolean orderly) {
        clients.remove(client.id, client);
        client.onLinkLost();
        engine.onDisconnected(client.id, orderly, nowMs);
        settle();
    }

    void command(TestClient client, ClientFrame.Command command) {
        engine.onCommand(client.id, command, nowMs);
    }

    /** Ends a turn of the event loop, without running any disk task. */
    void turn() {
        do {
            again = false;
            engine.onTurnEnd(nowMs);
            afterTurn.run();
            check();
        } while (again);
    }

    /** The record of a send outside transactions, for {@link #plant}. */
    ByteBuffer recordOf(ClientFrame.Send send) {
        ByteBuffer head = new RecordWriter().messageHead(send, 0, false, false, nowMs);
        return ByteBuffer.allocate(head.remaining() + send.message().remaining())
                .put(head)
                .put(send.message())
                .flip();
    }

    /** Writes a batch that only an earlier release writes, behind the engine's back. A {@link #crash} must follow. */
    void plant(ByteBuffer... records) {
        settle();
        for (ByteBuffer record : records) {
            log.append(nowMs, record, Durability.FSYNCED);
        }
        for (FlushTask task = log.takeFsyncFlush(); task != null; task = log.takeFsyncFlush()) {
            try {
                log.onFlushed(task.run());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Runs tasks and turns until nothing is left to do, including lingering flushes. */
    void settle() {
        settleAtOnce();
        if (!engine.isFailed() && !engine.isSettled()) {
            nowMs += LingerPolicy.MAX_MS;
            settleAtOnce();
        }
    }

    /** Runs tasks and turns until nothing is left to do at this time. */
    void settleAtOnce() {
        turn();
        while (!tasks.isEmpty()) {
            tasks.remove().run();
            check();
            turn();
        }
    }

    /** Runs one task, without a turn after it. */
    void runOneTask() {
        tasks.remove().run();
        check();
    }

    int waitingTasks() {
        return tasks.size();
    }

    private void check() {
        if (checking) {
            engine.assertInvariants();
        }
    }

    void advance(long ms) {
        nowMs += ms;
        engine.onTimer(nowMs);
        settle();
    }

    void setWritable(TestClient client, boolean writable) {
        if (writable) {
            unwritable.remove(client.id);
            engine.onWritable(client.id);
        } else {
            unwritable.add(client.id);
        }
    }

    @Override
    public void submitFlush(LogKind name, FlushTask task) {
        tasks.add(() -> {
            FlushTask.Result result;
            try {
                result = task.run();
            } catch (IOException e) {
                engine.onFlushFailed(name, e);
                return;
            }
            engine.onFlushed(name, result, nowMs);
        });
    }

    @Override
    public Optional<KafkaBatchDecoder> kafkaDecoder() {
        return kafkaDecoder;
    }

    @Override
    public void submitRead(LogKind name, ReadTask task) {
        beforeRead.run();
        reads++;
        tasks.add(() -> {
            ReadTask.Result result;
            try {
                LongSummaryStatistics reserved = new LongSummaryStatistics();
                result = task.run(reserved);
                long batchBytes = result.batches().stream()
                        .mapToLong(RecordBatch::lengthBytes)
                        .sum();
                readBytes += task.decodes() ? 0 : Math.max(reserved.getMax(), batchBytes);
            } catch (IOException e) {
                engine.onReadFailed(name, task, e);
                return;
            }
            engine.onRead(name, result);
        });
    }

    @Override
    public void submitCheckpoint(CheckpointTask task) {
        (holdsCheckpoints ? heldMaintenance : tasks).add(() -> engine.onCheckpointed(task.run()));
    }

    @Override
    public void submitMaintenance(LogKind name, MaintenanceTask task) {
        (holdsMaintenance ? heldMaintenance : tasks).add(() -> engine.onMaintained(name, task.run()));
    }

    void releaseMaintenance() {
        holdsMaintenance = false;
        holdsCheckpoints = false;
        tasks.addAll(heldMaintenance);
        heldMaintenance.clear();
        settle();
    }

    @Override
    public void send(ClientInstanceId client, ServerFrame frame) {
        TestClient connected = clients.get(client);
        if (connected != null) {
            connected.received.add(frame);
        }
    }

    @Override
    public void toPartition(int partition, PartitionMessage message) {
        neighbours.accept(partition, message);
    }

    @Override
    public int partitionOf(DestinationName destination) {
        return placement.applyAsInt(destination);
    }

    @Override
    public boolean isWritable(ClientInstanceId client) {
        return clients.containsKey(client) && !unwritable.contains(client);
    }

    @Override
    public void wakeAt(long timeMs) {
        wakeAtMs = timeMs;
    }

    @Override
    public void continueSoon() {
        again = true;
    }

    @Override
    public void pauseCommands(boolean paused) {}

    @Override
    public void pauseCommands(ClientInstanceId client, boolean paused) {
        if (paused) {
            pausedClients.add(client);
        } else {
            pausedClients.remove(client);
        }
    }

    @Override
    public int messagesPerSlice() {
        return messagesPerSlice;
    }

    @Override
    public void failed(Throwable why) {
        failure = why;
    }

    /** Appends a DISCARDED record, as compaction does, and applies it. */
    void discard(int destination, LaneRange... ranges) {
        engine.journal.append(engine.journal.write.discarded(destination, List.of(ranges)));
        settle();
    }

    /** The number of live records in the durable log. */
    long liveRecords() {
        return log.segments().stream().mapToLong(SegmentInfo::liveRecords).sum();
    }

    long depth(int destination) {
        return Objects.requireNonNull(engine.state().destination(destination))
                .subscriptions()
                .get(0)
                .depth();
    }
}

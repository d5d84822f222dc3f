package io.corduroy.server.heap;

import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Setting;
import io.corduroy.server.config.Settings;
import io.corduroy.transport.budget.BufferBudget;
import io.corduroy.transport.budget.MemoryPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Divides the heap among the partitions, and adapts the defaults to it. Explicit values stay. */
public final class PartitionHeap {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionHeap.class);
    private static final long MIB = 1L << 20;
    private static final long MIN_PARTITION_BYTES = 32 * MIB;

    private static final long HEAP_BYTES_PER_RANGE = 512;
    private static final int MAX_TAIL_CACHE_MIB = 16;

    private PartitionHeap() {}

    public static NodeConfig fit(NodeConfig given, int partitions) {
        return grow(
                fit(given, partitions, Heap.of(given).bytes()),
                Runtime.getRuntime().availableProcessors());
    }

    /** Raises the default tail cache on a large machine. Every young collection copies it, so it needs processors as well as heap. */
    static NodeConfig grow(NodeConfig fitted, int processors) {
        long mib = Math.min(
                Math.min(processors, MAX_TAIL_CACHE_MIB), fitted.get(Settings.NODE_PARTITION_MEMORY) / 512 / MIB);
        return fitted.isSet(Settings.LOG_TAIL_CACHE) || mib * MIB <= fitted.get(Settings.LOG_TAIL_CACHE)
                ? fitted
                : fitted.with(Settings.LOG_TAIL_CACHE, mib * MIB);
    }

    static NodeConfig fit(NodeConfig given, int partitions, long heapBytes) {
        long share = given.get(Settings.NODE_PARTITION_MEMORY);
        if (share == 0) {
            share = Math.min(1L << 40, Math.max(MIN_PARTITION_BYTES, heapBytes / partitions));
        } else if (share < MIN_PARTITION_BYTES) {
            throw new ConfigException("node.partition-memory is "
                    + Settings.NODE_PARTITION_MEMORY.type().format(share) + "; allowed: 0, or 32MiB or more");
        }
        if (share * partitions > heapBytes) {
            LOG.warn(
                    "the memory limits of all partitions together exceed the heap; raise -Xmx: partitions={} partitionMiB={} heapMiB={}",
                    partitions,
                    share / MIB,
                    heapBytes / MIB);
        }
        NodeConfig config = given.with(Settings.NODE_PARTITION_MEMORY, share);
        config = atMost(config, Settings.LOG_TAIL_CACHE, wholeMib(share / 64));
        config = atMost(config, Settings.LOG_READ_CACHE, wholeMib(share / 32));
        config = atMost(config, Settings.LOG_MAX_PENDING, wholeMib(share / 32));
        config = atMost(config, Settings.BACKLOG_MEMORY, wholeMib(share / 32));
        return atMost(config, Settings.LISTEN_MAX_CONNECTIONS, new Heap(heapBytes).count(HeapLimit.CONNECTIONS, 1));
    }

    /** How much input a node keeps for paused connections that share a socket with others. */
    public static long heldInputBytes(Heap heap) {
        return Math.min(64 * MIB, heap.bytes(HeapLimit.HELD_INPUT));
    }

    /** The memory for unfinished frames and unsent data of the native listener, or of the gateway. */
    public static BufferBudget clientBuffers(Heap heap, MemoryPool pool) {
        return new BufferBudget(heap.bytes(HeapLimit.INPUT), heap.bytes(HeapLimit.OUTPUT), pool);
    }

    /** How many ranges a frame may list: one for each message that a consumer can hold, and no fewer on a small heap. */
    public static int maxRanges(Heap heap) {
        return (int) Math.min(Integer.MAX_VALUE, Math.max(heap.bytes(), 128 * MIB) / HEAP_BYTES_PER_RANGE);
    }

    /** How many partitions fit into a heap. */
    public static long maxPartitions(Heap heap) {
        return heap.bytes() / MIN_PARTITION_BYTES;
    }

    private static <T extends Comparable<T>> NodeConfig atMost(NodeConfig config, Setting<T> setting, T most) {
        T value = config.get(setting);
        if (value.compareTo(most) <= 0) {
            return config;
        }
        if (config.isSet(setting)) {
            if (value.equals(setting.defaultValue())) { // probably from a generated configuration file
                LOG.warn(
                        "{} is large for this heap; remove the setting to have it lowered to {}",
                        setting.key(),
                        setting.type().format(most));
            }
            return config;
        }
        LOG.info(
                "default lowered to fit the heap: {}={}",
                setting.key(),
                setting.type().format(most));
        return config.with(setting, most);
    }

    private static long wholeMib(long bytes) {
        return Math.max(1, (bytes + MIB / 2) / MIB) * MIB;
    }
}

package io.corduroy.server.heap;

import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;

/** The heap that a node may use. No other class of a node asks the JVM for it. */
public record Heap(long bytes) {

    /** The JVM's maximum heap. */
    public static Heap ofProcess() {
        return new Heap(Runtime.getRuntime().maxMemory());
    }

    /** The part of it that {@code node.heap-share} allows. */
    public static Heap of(NodeConfig config) {
        long all = ofProcess().bytes;
        int percent = config.get(Settings.NODE_HEAP_SHARE);
        return new Heap(all / 100 * percent + all % 100 * percent / 100);
    }

    /** One limit, in bytes. */
    public long bytes(HeapLimit share) {
        return bytes / share.part;
    }

    /** One limit that is a count, and no less than a minimum. */
    public int count(HeapLimit share, int atLeast) {
        return (int) Math.max(atLeast, Math.min(Integer.MAX_VALUE, bytes(share)));
    }
}

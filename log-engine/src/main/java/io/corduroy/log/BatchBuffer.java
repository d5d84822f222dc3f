package io.corduroy.log;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reusable buffer for building batches. Batch sizes alternate between about 100 bytes and 16 KiB, so no initial size
 * would suit an array per batch.
 */
final class BatchBuffer {
    /** A batch keeps its array if at most 1/n of it is spare. */
    private static final int SPARE_PART = 16;

    /** A larger array is released after the batch that needed it. */
    private final int keptBytes;

    /** The reusable array, while a large batch uses a separate one. */
    private byte @Nullable [] kept;

    byte[] bytes;
    int[] offsets = new int[64];

    BatchBuffer(LogTuning tuning) {
        keptBytes = tuning.keptBatchBytes();
        bytes = new byte[Math.min(4 << 10, keptBytes)];
    }

    /** Ensures capacity for {@code count} bytes of a batch that will not exceed the limit. */
    void ensureBytes(int count, int limitBytes) {
        if (count <= bytes.length) {
            return;
        }
        int size = Math.max(count, 2 * bytes.length);
        if (size > keptBytes) {
            size = Math.max(count, Math.min(size, limitBytes));
            kept = kept == null ? bytes : kept;
        }
        bytes = Arrays.copyOf(bytes, size);
    }

    void ensureOffsets(int count) {
        if (count > offsets.length) {
            offsets = Arrays.copyOf(offsets, Math.max(count, 2 * offsets.length));
        }
    }

    /**
     * Returns the finished batch, zero-padded, in an unshared array. A large batch that fills its array is not copied.
     */
    byte[] take(int lengthBytes, int alignedBytes) {
        byte[] full = bytes;
        byte[] small = kept;
        if (small != null) {
            bytes = small;
            kept = null;
            int spare = full.length - alignedBytes;
            if (spare >= 0 && spare <= alignedBytes / SPARE_PART) {
                Arrays.fill(full, lengthBytes, alignedBytes, (byte) 0);
                return full;
            }
        }
        byte[] copy = new byte[alignedBytes];
        System.arraycopy(full, 0, copy, 0, lengthBytes);
        return copy;
    }
}

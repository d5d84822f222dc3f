package io.corduroy.log;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The memory in which one batch after the other of a log is put together: batches of a hundred bytes and of sixteen thousand take turns, so
 * that whatever size an array of their own would begin with were wrong for half of them.
 */
final class BatchDraft {
    /** What is longer is given back after the batch that needed it. */
    private static final int KEPT_BYTES = 256 << 10;

    /** A batch keeps an array that is longer than itself by at most this part. */
    private static final int SPARE_PART = 16;

    /** The reusable array, while a large batch has one of its own. */
    private byte @Nullable [] kept;

    byte[] bytes = new byte[4 << 10];
    int[] offsets = new int[64];

    /** Makes room for a number of bytes, in a batch that will not grow beyond a limit. */
    void ensureBytes(int count, int limitBytes) {
        if (count <= bytes.length) {
            return;
        }
        int size = Math.max(count, 2 * bytes.length);
        if (size > KEPT_BYTES) {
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

    /** The finished batch, padded with zeros, in an array of its own. A large batch that fills its array is not copied. */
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

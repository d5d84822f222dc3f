package io.corduroy.http.transport;

/** The bytes that bodies in transit may take. Small ones are not counted, so that probes always get through. On the loop only. */
final class BodyBudget {
    private static final int FREE_BYTES = 16 << 10;

    private long left;

    BodyBudget(long bytes) {
        left = bytes;
    }

    /** Whether there is room; if so, {@link #release} must follow. */
    boolean reserve(long bytes) {
        boolean fits = counted(bytes) <= left;
        left -= fits ? counted(bytes) : 0;
        return fits;
    }

    void release(long bytes) {
        left += counted(bytes);
    }

    private static long counted(long bytes) {
        return bytes <= FREE_BYTES ? 0 : bytes;
    }
}

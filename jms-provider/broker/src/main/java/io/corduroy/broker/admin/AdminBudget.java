package io.corduroy.broker.admin;

import io.corduroy.broker.state.HeapFootprint;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminRequest;
import java.util.HashMap;
import java.util.Map;

/** Limits the memory of pending administrative requests. A user gets at most half of what the others leave. */
public final class AdminBudget {
    /** The error text for a request that is not admitted. */
    public static final String EXHAUSTED =
            "too many administrative requests are running; wait for them to finish, or raise the heap";

    /** The budget is this part of the memory. */
    private static final int MEMORY_PART = 16;

    private static final int REQUEST_BYTES = 4 << 10;

    private long limitBytes;
    private final Map<String, Long> bytesByUser = new HashMap<>(); // for look-ups only
    private long usedBytes;

    /** A budget for a partition's or a node's memory. */
    public AdminBudget(long memoryBytes) {
        resize(memoryBytes);
    }

    void resize(long memoryBytes) {
        limitBytes = memoryBytes / MEMORY_PART;
    }

    /** Charges a request if there is room; {@link #release} must follow then. */
    public boolean admit(String user, AdminRequest request) {
        if (bytesByUser.getOrDefault(user, 0L) >= limitBytes - usedBytes) {
            return false;
        }
        usedBytes += bytesOf(request);
        bytesByUser.merge(user, bytesOf(request), Long::sum);
        return true;
    }

    /** Releases the charge of a completed request. */
    public void release(String user, AdminRequest request) {
        long bytes = bytesOf(request);
        usedBytes -= bytes;
        bytesByUser.computeIfPresent(user, (same, held) -> held == bytes ? null : held - bytes);
    }

    private static long bytesOf(AdminRequest request) {
        return REQUEST_BYTES
                + HeapFootprint.selectorBytes(
                        request.text(AdminArgument.SELECTOR).orElse(""))
                + request.arguments().values().stream()
                        .mapToLong(value -> 2L * value.length())
                        .sum();
    }
}

package io.corduroy.client.message;

import java.io.ObjectInputFilter;
import java.util.List;

/** Keeps one short serialized stream from exhausting the heap or the stack. */
final class AllocationLimits {
    private static final int MAX_DEPTH = 1_000;

    /** An element takes at least one byte, and a hash table has up to three slots per element. */
    private static final long ELEMENTS_PER_BYTE = 4;

    private static final long SPARE_ELEMENTS = 1_024;
    private static final long SPARE_ARRAY_LENGTH = 64;

    /** {@code Collections.nCopies} reports its size as an array length, but allocates no array. */
    private static final String COPIES_LIST = "java.util.Collections$CopiesList";

    private static final long MAX_REPLICAS = 1_000_000;

    private final long maxArrayLength;
    private long elementsLeft; // of all arrays: nested ones are allocated before their elements are read
    private long copiesLeft;
    private boolean hasCopiesList;

    AllocationLimits(int streamBytes) {
        maxArrayLength = streamBytes + SPARE_ARRAY_LENGTH;
        elementsLeft = SPARE_ELEMENTS + ELEMENTS_PER_BYTE * streamBytes;
        copiesLeft = Math.max(MAX_REPLICAS, elementsLeft);
    }

    /** Counts what the stream is about to allocate and returns whether it is within the limits. */
    boolean admit(ObjectInputFilter.FilterInfo info) {
        Class<?> type = info.serialClass();
        hasCopiesList |= type != null && type.getName().equals(COPIES_LIST);
        long length = Math.max(0, info.arrayLength());
        if (length > 0 && hasCopiesList && isSizeOfCopiesList()) {
            copiesLeft -= length;
            return copiesLeft >= 0;
        }
        elementsLeft -= length;
        return length <= maxArrayLength && elementsLeft >= 0 && info.depth() <= MAX_DEPTH;
    }

    /** Only the caller tells the two cases apart. With any other stack the length counts as a real array. */
    private static boolean isSizeOfCopiesList() {
        String filterCheck = "java.io.ObjectInputStream.filterCheck";
        List<String> callers = StackWalker.getInstance()
                .walk(frames -> frames.map(frame -> frame.getClassName() + "." + frame.getMethodName())
                        .dropWhile(method -> !method.equals(filterCheck))
                        .limit(3)
                        .toList());
        return callers.equals(
                List.of(filterCheck, "java.io.ObjectInputStream.checkArray", COPIES_LIST + ".readObject"));
    }
}

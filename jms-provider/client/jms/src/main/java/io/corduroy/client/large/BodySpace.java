package io.corduroy.client.large;

import io.corduroy.client.error.JmsExceptions;
import io.corduroy.transport.loop.Log;
import jakarta.jms.JMSException;
import java.io.File;
import java.io.IOException;
import java.lang.ref.PhantomReference;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The temporary files and the heap that this process has for received bodies. Thread-safe.
 *
 * <p>A message stays readable as long as it is reachable (Jakarta Messaging 3.1, 6.1.8), so only the garbage collector can free
 * its file. Files put no pressure on the heap, so this class asks for a collection, as the JDK does for direct buffers.
 */
final class BodySpace {
    static final BodySpace OF_PROCESS = new BodySpace(BodySpace::usableBytes);

    private static final Log LOG = Log.of(BodySpace.class);

    /** Finished bodies take at most this part of the directory's room, which other programs need too. */
    private static final int ROOM_PART = 16;

    private final LongSupplier usableBytes;

    // Guarded by this
    private final List<OpenFile> files = new ArrayList<>();
    private long collectionCount;
    private boolean warned;

    private volatile @Nullable Refusal fileRefusal;
    private volatile @Nullable Refusal heapRefusal;

    /** @param collectionCount the collections before it was opened */
    private record OpenFile(PhantomReference<BodyFile> body, Runnable discard, long bytes, long collectionCount) {}

    /** An attempt can cost a collection or part of a download, so bodies of this size get none for a while. */
    private record Refusal(long bytes, Throwable cause, long untilNs) {}

    /** @param usableBytes the free space of the temporary directory */
    BodySpace(LongSupplier usableBytes) {
        this.usableBytes = usableBytes;
    }

    private static long usableBytes() {
        File directory = new File(System.getProperty("java.io.tmpdir", ""));
        return directory.getTotalSpace() > 0 ? directory.getUsableSpace() : Long.MAX_VALUE; // some report no sizes
    }

    /** Throws if a body of at most this size has just found no room in the same place. */
    void requireNotRefused(long bytes, boolean toFile) throws JMSException {
        Refusal last = toFile ? fileRefusal : heapRefusal;
        if (last != null && bytes >= last.bytes && last.untilNs - System.nanoTime() > 0) {
            throw failure(bytes, last.cause);
        }
    }

    synchronized BodyFile newFile(long bytes) throws IOException {
        closeUnreachable();
        long mostBytes = Math.min(
                Runtime.getRuntime().totalMemory() / 4, // a larger heap costs more to collect
                Math.max(0, usableBytes.getAsLong() - bytes) / ROOM_PART);
        if (uncollectedBytes() > mostBytes) {
            collect();
        }
        BodyFile file;
        try {
            file = BodyFile.create(bytes);
        } catch (IOException e) {
            if (files.isEmpty() || Runtime.getRuntime().freeMemory() >= 2 * bytes) {
                throw e;
            }
            collect();
            file = BodyFile.create(bytes);
        }
        files.add(new OpenFile(new PhantomReference<>(file, null), file.discarder(), bytes, collectionCount));
        return file;
    }

    ByteBuffer newBuffer(int bytes) throws JMSException {
        try {
            return ByteBuffer.allocate(bytes);
        } catch (OutOfMemoryError e) {
            throw refuse(bytes, e);
        }
    }

    /** For a body whose file has failed. */
    synchronized ByteBuffer newBufferInstead(long bytes, IOException why) throws JMSException {
        // If the JVM ignores the request to collect, only the allocation can tell what is free.
        if (bytes > Math.min(BodyDownload.MAX_BUFFER_BYTES, Runtime.getRuntime().maxMemory() / 2)
                || (!fitsHeap(bytes) && collect() && !fitsHeap(bytes))) {
            throw refuse(bytes, why);
        }
        if (!warned) {
            warned = true;
            LOG.warn(
                    "large bodies are kept in the heap while their temporary files fail; check java.io.tmpdir: {}",
                    why.toString());
        }
        return newBuffer((int) bytes);
    }

    /** Leaves room for the application's copy. It provokes no OutOfMemoryError, which ends some processes. */
    private static boolean fitsHeap(long bytes) {
        Runtime heap = Runtime.getRuntime();
        return bytes <= (heap.maxMemory() - heap.totalMemory() + heap.freeMemory()) / 2;
    }

    /** What the files take that are still open. */
    synchronized long openBytes() {
        return files.stream().mapToLong(OpenFile::bytes).sum();
    }

    private long uncollectedBytes() {
        return files.stream()
                .filter(file -> file.collectionCount == collectionCount)
                .mapToLong(OpenFile::bytes)
                .sum();
    }

    /** Returns false if the JVM has ignored the request. */
    private boolean collect() {
        WeakReference<Object> garbage = new WeakReference<>(new Object());
        System.gc();
        collectionCount++;
        closeUnreachable();
        return garbage.refersTo(null);
    }

    /** The cleaner's thread does so too, but possibly after the next file is written. */
    private void closeUnreachable() {
        files.removeIf(file -> {
            boolean unreachable = file.body.refersTo(null);
            if (unreachable) {
                file.discard.run();
            }
            return unreachable;
        });
    }

    private JMSException refuse(long bytes, Throwable cause) {
        Refusal refusal =
                new Refusal(bytes, cause, System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(BodyDownload.RETRY_MS));
        if (cause instanceof IOException) {
            fileRefusal = refusal;
        } else {
            heapRefusal = refusal;
        }
        JMSException failure = failure(bytes, cause);
        LOG.error("{}", failure.getMessage());
        return failure;
    }

    private static JMSException failure(long bytes, Throwable cause) {
        String advice = cause instanceof IOException
                ? "make room in java.io.tmpdir (" + System.getProperty("java.io.tmpdir") + "), or raise the heap"
                : "raise the heap";
        return JmsExceptions.ofStorage(
                "this process has no room for a message of " + bytes + " bytes, which stays unconsumed; " + advice
                        + ": " + cause,
                cause);
    }
}

package io.corduroy.cli.logging;

import io.corduroy.transport.loop.SharedThread;
import java.io.BufferedOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A rotated file of audit lines behind a queue, so that event loops do not wait for the disk. Thread-safe.
 *
 * <p>Logback's rolling appender would drop the lines that a full disk refuses, and keep writing to a file that was moved away.
 */
final class AuditFile {
    static final int MAX_QUEUED = 4_096;
    private static final long MAX_FILE_BYTES = 128 << 20;

    private final Path path;
    private final long maxFileBytes;
    private final Executor writer;
    private final Consumer<byte[]> fallback;

    /** A line stays here until its write has ended. */
    private final BlockingQueue<byte[]> queue = new ArrayBlockingQueue<>(MAX_QUEUED);

    /**
     * @param writer runs one task at a time, and may drop a task while another one is queued
     * @param fallback gets the accepted lines that the file does not take
     */
    AuditFile(Path path, long maxFileBytes, Executor writer, Consumer<byte[]> fallback) {
        this.path = path;
        this.maxFileBytes = maxFileBytes;
        this.writer = writer;
        this.fallback = fallback;
    }

    /** A file with its own thread, which falls back to standard error. */
    static AuditFile at(Path path) {
        Executor writer = new ThreadPoolExecutor(
                0,
                1,
                1,
                TimeUnit.MINUTES,
                new ArrayBlockingQueue<>(1),
                task -> SharedThread.of(task, "corduroy-audit"),
                new ThreadPoolExecutor.DiscardPolicy());
        return new AuditFile(path, MAX_FILE_BYTES, writer, line -> System.err.write(line, 0, line.length));
    }

    /** Queues a line, or returns false if the queue is full. Never blocks. */
    boolean offer(byte[] line) {
        if (!queue.offer(line)) {
            return false;
        }
        writer.execute(this::writeQueued);
        return true;
    }

    /** Passes the unwritten lines to the fallback, including those of a write that hangs. */
    void abandon() {
        for (byte[] line = queue.poll(); line != null; line = queue.poll()) {
            fallback.accept(line);
        }
    }

    private void writeQueued() {
        List<byte[]> lines = List.copyOf(queue);
        if (lines.isEmpty()) {
            return;
        }
        try {
            append(lines);
        } catch (IOException e) {
            lines.forEach(fallback);
        }
        lines.forEach(queue::remove);
    }

    /** Opens the file for each write, so that an operator can move it at any time. */
    private void append(List<byte[]> lines) throws IOException {
        if (path.toFile().length() >= maxFileBytes) {
            Files.move(path, path.resolveSibling(path.getFileName() + ".1"), StandardCopyOption.REPLACE_EXISTING);
        }
        try (OutputStream out = new BufferedOutputStream(new FileOutputStream(path.toFile(), true))) {
            for (byte[] line : lines) {
                out.write(line);
            }
        }
    }
}

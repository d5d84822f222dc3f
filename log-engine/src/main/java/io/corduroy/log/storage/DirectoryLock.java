package io.corduroy.log.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * Exclusive use of a directory, across processes and across the class loaders of one process.
 *
 * <p>A process loses its POSIX lock on a file when it closes <em>any</em> descriptor of that file, so only one caller per process may
 * open the lock file. A static registry cannot ensure that, because each class loader has its own. The JVM's table of file locks is
 * process-wide and keyed by inode, so a shared lock on the directory itself guards the lock file: it does not affect other
 * processes, but the JVM grants it only once.
 */
final class DirectoryLock implements Closeable {
    static final String FILE = "lock";

    /** Beyond the process ID, because Windows lets no other process read a locked range. Older releases lock the whole file. */
    private static final long LOCKED_OFFSET = 1_024;

    /** Channels to lock files that this process holds without a guard. Closing or collecting one would release that lock. */
    private static final Queue<FileChannel> KEPT_OPEN = new ConcurrentLinkedQueue<>();

    private final Path directory;
    private @Nullable FileChannel guard;
    private @Nullable FileChannel file;

    private DirectoryLock(Path directory) {
        this.directory = directory;
    }

    /**
     * Locks an existing directory and records this process as its holder.
     *
     * @throws DirectoryLockedException if this or another process holds the lock
     */
    static DirectoryLock acquire(Path directory) throws IOException {
        DirectoryLock lock = new DirectoryLock(directory);
        try {
            FileChannel channel = lock.lock();
            String pid = Long.toString(ProcessHandle.current().pid());
            channel.write(ByteBuffer.wrap(pid.getBytes(StandardCharsets.US_ASCII)), 0);
            channel.truncate(pid.length()); // afterwards: a full disk might not give the block back
            return lock;
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** Whether any process holds the lock. Writes nothing. */
    static boolean isHeld(Path directory) throws IOException {
        if (Files.notExists(directory.resolve(FILE))) {
            return false;
        }
        try (DirectoryLock probe = new DirectoryLock(directory)) {
            probe.lock();
            return false;
        } catch (DirectoryLockedException e) {
            return true;
        }
    }

    private FileChannel lock() throws IOException {
        lockGuard();
        FileChannel channel = FileChannel.open(
                directory.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        file = channel;
        try {
            if (channel.tryLock(LOCKED_OFFSET, 1, false) == null) {
                throw new DirectoryLockedException("directory " + directory + " is in use by " + holder(channel)
                        + "; stop that process first, or choose another directory");
            }
            return channel;
        } catch (OverlappingFileLockException e) {
            if (!System.getProperty("os.name", "").startsWith("Windows")) { // Windows locks belong to one handle
                KEPT_OPEN.add(channel);
                file = null;
            }
            throw heldByThisProcess();
        }
    }

    private void lockGuard() throws DirectoryLockedException {
        try {
            guard = FileChannel.open(directory, StandardOpenOption.READ);
            guard.tryLock(0, Long.MAX_VALUE, true); // held until the channel closes
        } catch (OverlappingFileLockException e) {
            throw heldByThisProcess();
        } catch (IOException e) {
            // This platform cannot open or lock a directory; KEPT_OPEN protects the lock instead.
        }
    }

    private DirectoryLockedException heldByThisProcess() {
        return new DirectoryLockedException(
                "directory " + directory + " is in use by process "
                        + ProcessHandle.current().pid()
                        + " (this process, possibly in another class loader); close that broker first, or choose another directory");
    }

    private static String holder(FileChannel channel) throws IOException {
        ByteBuffer text = ByteBuffer.allocate(20);
        channel.read(text, 0);
        String pid = new String(text.array(), 0, text.position(), StandardCharsets.US_ASCII).trim();
        return pid.isEmpty() ? "another process" : "process " + pid;
    }

    @Override
    public void close() throws IOException {
        try {
            if (file != null) {
                file.close();
            }
        } finally {
            if (guard != null) {
                guard.close();
            }
        }
    }
}

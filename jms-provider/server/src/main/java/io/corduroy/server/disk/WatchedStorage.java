package io.corduroy.server.disk;

import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Tells a {@link DiskWatch} of every call to a directory and its files, and of every failed write. */
record WatchedStorage(Storage storage, DiskWatch watch, LoopCalls loopCalls) implements Storage {
    /** With the pause, one minute. */
    private static final int DESCRIPTOR_ATTEMPTS = 1_200;

    private static final long DESCRIPTOR_PAUSE_NS = 50_000_000;

    private interface Change {
        void run() throws IOException;
    }

    private <T> T timed(LoopCalls.Work<T> work) throws IOException {
        return loopCalls.run(() -> {
            for (int attempt = 1; ; attempt++) {
                DiskWatch.Call call = watch.begin();
                try {
                    return work.run();
                } catch (FileSystemException e) {
                    if (attempt == DESCRIPTOR_ATTEMPTS
                            || !lacksDescriptor(e)
                            || Thread.currentThread().isInterrupted()) {
                        throw e;
                    }
                } finally {
                    call.end();
                }
                LockSupport.parkNanos(DESCRIPTOR_PAUSE_NS);
            }
        });
    }

    /** Such a call has changed nothing, and its disk is healthy. It is repeated, because its failure could stop the partition. */
    private static boolean lacksDescriptor(FileSystemException failure) {
        return String.valueOf(failure.getReason()).startsWith("Too many open files");
    }

    private void change(Change change) throws IOException {
        try {
            timed(() -> {
                change.run();
                return true;
            });
        } catch (IOException e) {
            watch.onWriteFailed(e);
            throw e;
        }
    }

    @Override
    public String location() {
        return storage.location();
    }

    @Override
    public List<String> list() throws IOException {
        return timed(storage::list);
    }

    @Override
    public Storage directory(String name) throws IOException {
        return new WatchedStorage(timed(() -> storage.directory(name)), watch, loopCalls);
    }

    @Override
    public LogFile create(String name) throws IOException {
        try {
            return new WatchedFile(timed(() -> storage.create(name)));
        } catch (IOException e) {
            watch.onWriteFailed(e);
            throw e;
        }
    }

    @Override
    public LogFile open(String name) throws IOException {
        return new WatchedFile(timed(() -> storage.open(name)));
    }

    @Override
    public void rename(String from, String to) throws IOException {
        change(() -> storage.rename(from, to));
    }

    @Override
    public void delete(String name) throws IOException {
        change(() -> storage.delete(name));
    }

    @Override
    public void fsyncDirectory() throws IOException {
        change(storage::fsyncDirectory);
    }

    @Override
    public boolean hasSparseFiles() {
        return storage.hasSparseFiles();
    }

    @Override
    public long freeBytes() {
        DiskWatch.Call call = watch.begin();
        try {
            return storage.freeBytes();
        } finally {
            call.end();
        }
    }

    @Override
    public void close() throws IOException {
        storage.close();
    }

    private final class WatchedFile implements LogFile {
        private final LogFile file;

        WatchedFile(LogFile file) {
            this.file = file;
        }

        @Override
        public String name() {
            return file.name();
        }

        @Override
        public long size() throws IOException {
            return timed(file::size);
        }

        @Override
        public void write(long offset, List<ByteBuffer> sources) throws IOException {
            change(() -> file.write(offset, sources));
        }

        @Override
        public int read(long offset, ByteBuffer target) throws IOException {
            return timed(() -> file.read(offset, target));
        }

        @Override
        public ByteBuffer borrow(long offset, int lengthBytes) throws IOException {
            return timed(() -> file.borrow(offset, lengthBytes));
        }

        @Override
        public void fsync() throws IOException {
            change(file::fsync);
            watch.onFsynced();
        }

        @Override
        public void close() throws IOException {
            change(file::close);
        }
    }
}

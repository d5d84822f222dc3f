package io.corduroy.broker.storage;

import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Lets recovery open a log without changing it. Recovery only deletes unused files, rewrites equal bytes and clears what
 * follows the last batch, so a reader needs none of its writes.
 */
public record UnchangedStorage(Storage real) implements Storage {
    @Override
    public String location() {
        return real.location();
    }

    @Override
    public List<String> list() throws IOException {
        return real.list();
    }

    @Override
    public LogFile open(String name) throws IOException {
        return new UnchangedFile(real.open(name));
    }

    /** Keeps recovery from reserving space. */
    @Override
    public long freeBytes() {
        return 0;
    }

    @Override
    public Storage directory(String name) throws IOException {
        throw needsStart();
    }

    @Override
    public LogFile create(String name) throws IOException {
        throw needsStart();
    }

    @Override
    public void rename(String from, String to) throws IOException {
        throw needsStart();
    }

    private IOException needsStart() {
        return new IOException("the log in " + location() + " is empty or incomplete; start and stop its server once");
    }

    @Override
    public void delete(String name) {}

    @Override
    public void fsyncDirectory() {}

    @Override
    public void close() {}

    private record UnchangedFile(LogFile real) implements LogFile {
        @Override
        public String name() {
            return real.name();
        }

        @Override
        public long size() throws IOException {
            return real.size();
        }

        @Override
        public int read(long offset, ByteBuffer target) throws IOException {
            return real.read(offset, target);
        }

        @Override
        public void write(long offset, List<ByteBuffer> sources) {}

        @Override
        public void fsync() {}

        @Override
        public void close() throws IOException {
            real.close();
        }
    }
}

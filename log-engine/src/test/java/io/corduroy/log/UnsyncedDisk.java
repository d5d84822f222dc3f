package io.corduroy.log;

import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import java.nio.ByteBuffer;
import java.util.List;

/** A disk that counts unsynced bytes. */
final class UnsyncedDisk implements Storage, LogFile {
    private long bytes;
    private long mostBytes;

    /** The bytes that are unsynced now. */
    long bytes() {
        return bytes;
    }

    /** The peak of unsynced bytes. */
    long mostBytes() {
        return mostBytes;
    }

    @Override
    public void write(long offset, List<ByteBuffer> sources) {
        sources.forEach(source -> bytes += source.remaining());
        mostBytes = Math.max(mostBytes, bytes);
    }

    @Override
    public void fsync() {
        bytes = 0;
    }

    @Override
    public LogFile create(String name) {
        return this;
    }

    @Override
    public LogFile open(String name) {
        return this;
    }

    @Override
    public String location() {
        return "nowhere";
    }

    @Override
    public String name() {
        return "all files";
    }

    @Override
    public List<String> list() {
        return List.of();
    }

    @Override
    public Storage directory(String name) {
        return this;
    }

    @Override
    public long size() {
        return 0;
    }

    @Override
    public int read(long offset, ByteBuffer target) {
        return 0;
    }

    @Override
    public void rename(String from, String to) {}

    @Override
    public void delete(String name) {}

    @Override
    public void fsyncDirectory() {}

    @Override
    public void close() {}
}

package io.corduroy.http;

import io.corduroy.log.storage.DiskFullException;
import io.corduroy.log.storage.FileStorage;
import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A data directory whose size and fsyncs a test controls. Any thread. */
final class FaultyDisk {
    volatile long capacityBytes = 1L << 50;
    volatile long fsyncMs;
    volatile boolean failing;

    private final Path directory;

    FaultyDisk(Path directory) {
        this.directory = directory;
    }

    Storage open() throws IOException {
        return wrap(Storage.class, FileStorage.open(directory));
    }

    long usedBytes() {
        return sizeOf(directory.toFile());
    }

    private static long sizeOf(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(FaultyDisk::sizeOf).sum();
    }

    private <T> T wrap(Class<T> type, T inner) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
                    if (method.getName().equals("freeBytes")) {
                        return Math.max(0, capacityBytes - usedBytes());
                    }
                    before(method.getName());
                    try {
                        Object result = method.invoke(inner, arguments);
                        return result instanceof Storage storage
                                ? wrap(Storage.class, storage)
                                : result instanceof LogFile file ? wrap(LogFile.class, file) : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    private void before(String call) throws IOException, InterruptedException {
        if (call.equals("create") && usedBytes() >= capacityBytes) {
            throw new DiskFullException("No space left on device");
        }
        if (call.equals("fsync")) {
            if (failing) {
                throw new IOException("Input/output error");
            }
            for (long waitedMs = 0; waitedMs < fsyncMs; waitedMs += 50) {
                TimeUnit.MILLISECONDS.sleep(50);
            }
        }
    }
}

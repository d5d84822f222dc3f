package io.corduroy.server.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.FileSystemException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** An application that embeds the broker may use up the process's file descriptors for a while. */
class DescriptorShortageTest {
    private final AtomicInteger calls = new AtomicInteger();

    private Storage failingTwice(String reason) {
        return new DiskWatch().observe((Storage) Proxy.newProxyInstance(
                Storage.class.getClassLoader(), new Class<?>[] {Storage.class}, (self, method, arguments) -> {
                    if (calls.incrementAndGet() <= 2) {
                        throw new FileSystemException("partition-1", null, reason);
                    }
                    return true;
                }));
    }

    @Test
    void aCallWaitsForADescriptor() throws IOException {
        failingTwice("Too many open files").fsyncDirectory();

        assertThat(calls).hasValue(3);
    }

    @Test
    void anotherFailureIsNotRepeated() {
        assertThatThrownBy(failingTwice("Input/output error")::fsyncDirectory).isInstanceOf(FileSystemException.class);
        assertThat(calls).hasValue(1);
    }
}

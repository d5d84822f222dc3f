package io.corduroy.cli.transfer;

import io.corduroy.client.message.LargeBody;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/** A binary body that is written once and then read. Above 1 MiB it is kept in a temporary file. */
final class BodySpool extends OutputStream implements LargeBody {
    private static final int MEMORY_BYTES = 1 << 20;

    private final ByteArrayOutputStream memory = new ByteArrayOutputStream();
    private @Nullable FileChannel file;
    private long lengthBytes;

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        lengthBytes += length;
        memory.write(bytes, offset, length);
        if (memory.size() > MEMORY_BYTES) {
            spill();
        }
    }

    private FileChannel spill() throws IOException {
        if (file == null) {
            file = FileChannel.open(
                    Files.createTempFile("corduroy-", ".body"),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        }
        memory.writeTo(Channels.newOutputStream(file));
        memory.reset();
        return file;
    }

    boolean isInMemory() {
        return file == null;
    }

    @Override
    public long lengthBytes() {
        return lengthBytes;
    }

    @Override
    public InputStream open() throws IOException {
        if (isInMemory()) {
            return new ByteArrayInputStream(memory.toByteArray());
        }
        return new FilterInputStream(Channels.newInputStream(spill().position(0))) {
            @Override
            public void close() {
                // The file stays open until it is discarded.
            }
        };
    }

    /** Deletes the file. Separate from {@code close}, which JMS clients call when they have written a body. */
    void discard() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}

package io.corduroy.cli.output;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;
import jdk.nio.Channels;

/** Standard output in UTF-8. On Linux it can wait until the reader of a pipe has taken what was written. */
public final class StandardOutput extends PrintWriter {
    private static final int FILE_TYPE_MASK = 0xF000;
    private static final int FIFO = 0x1000;
    private static final long FIRST_PAUSE_NS = 20_000;
    private static final long MAX_PAUSE_NS = 20_000_000;

    private final boolean pipe = isPipe();
    /** Never read: {@code available()} gives the number of unread bytes at either end of a pipe. */
    private final FileInputStream unread = new FileInputStream(FileDescriptor.out);

    StandardOutput() {
        super(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
    }

    private static boolean isPipe() {
        try {
            return ((int) Files.getAttribute(Path.of("/proc/self/fd/1"), "unix:mode") & FILE_TYPE_MASK) == FIFO;
        } catch (IOException | UnsupportedOperationException e) {
            return false; // not Linux
        }
    }

    /** Waits until the pipe is empty; false if its reader closes it first. True at once for other kinds of output. */
    public boolean awaitRead() {
        try {
            long pauseNs = FIRST_PAUSE_NS;
            while (pipe && unread.available() > 0) {
                if (pauseNs == MAX_PAUSE_NS && isReaderGone()) {
                    return unread.available() == 0;
                }
                LockSupport.parkNanos(pauseNs);
                pauseNs = Math.min(2 * pauseNs, MAX_PAUSE_NS);
            }
            return true;
        } catch (IOException e) {
            return false; // the caller reports it like a failed write
        }
    }

    /** The write end of a pipe is selected for reading only on an error, which means that it has no reader. */
    private static boolean isReaderGone() throws IOException {
        SelectableChannel channel = Channels.readWriteSelectableChannel(FileDescriptor.out, new KeepOpen());
        try (Selector selector = Selector.open()) {
            channel.configureBlocking(false).register(selector, SelectionKey.OP_READ);
            return selector.selectNow() > 0;
        } finally {
            channel.configureBlocking(true);
        }
    }

    /** The descriptor belongs to the process, not to the channel. */
    private static final class KeepOpen implements Channels.SelectableChannelCloser {
        @Override
        public void implCloseChannel(SelectableChannel channel) {}

        @Override
        public void implReleaseChannel(SelectableChannel channel) {}
    }
}

package io.corduroy.load.bare;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads messages from sockets, writes and fsyncs them, passes them to one consumer and confirms them, all on one thread.
 * Messages that arrive together share an fsync. It has no queue, acknowledgments or recovery.
 *
 * <pre>
 *   client: u8 PRODUCER or CONSUMER      server: u8 CONFIRMED
 *   producer: u32 length, body           server: u8 CONFIRMED, and the same bytes to the latest consumer
 * </pre>
 */
public final class BareServer implements Closeable {

    /** Its name as a contender. */
    public static final String NAME = "bare-server";

    static final byte PRODUCER = 'P';
    static final byte CONSUMER = 'C';
    static final byte CONFIRMED = 1;
    static final int MAX_BODY_BYTES = 128 << 10;
    static final int MAX_FRAME_BYTES = Integer.BYTES + MAX_BODY_BYTES;

    private static final int FILE_BYTES = 64 << 20;
    private static final int BATCH_BYTES = 2 * MAX_FRAME_BYTES;

    /** Makes bytes durable, and leaves the buffer as it is. */
    interface Store {
        void store(ByteBuffer bytes) throws IOException;
    }

    private final Store store;
    private final Selector selector = Selector.open();
    private final ServerSocketChannel listener = ServerSocketChannel.open();
    private final ByteBuffer batch = ByteBuffer.allocateDirect(BATCH_BYTES + RingFile.PAGE_BYTES);
    private final ByteBuffer confirmation = ByteBuffer.allocateDirect(1).put(CONFIRMED);
    private final List<SocketChannel> unconfirmed = new ArrayList<>();
    private @Nullable SocketChannel consumer;
    private volatile boolean closed;

    /** @param port on the loopback address; 0 takes a free one */
    BareServer(int port, Store store) throws IOException {
        this.store = store;
        listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        listener.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
    }

    /** Arguments: the data directory and the port. */
    public static void main(String[] args) throws IOException {
        Path path = Files.createDirectories(Path.of(args[0])).resolve("messages");
        try (RingFile file = new RingFile(path, FILE_BYTES);
                BareServer server = new BareServer(Integer.parseInt(args[1]), file::store)) {
            System.out.println("settings: one thread, fdatasync of a zeroed file");
            server.serve();
        }
    }

    int port() {
        return listener.socket().getLocalPort();
    }

    /** Returns after {@link #close}, and throws if the store fails. */
    void serve() throws IOException {
        try (selector) {
            try {
                while (!closed) {
                    turn();
                }
            } finally {
                for (SelectionKey key : selector.keys()) {
                    key.channel().close();
                }
                replaceConsumer(null);
            }
        }
    }

    private void turn() throws IOException {
        selector.select();
        for (SelectionKey key : selector.selectedKeys()) {
            if (key.attachment() instanceof ByteBuffer frame) {
                read((SocketChannel) key.channel(), frame);
            } else {
                accept(listener.accept());
            }
        }
        selector.selectedKeys().clear();
        flush();
    }

    private void accept(SocketChannel socket) throws IOException {
        socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
        ByteBuffer role = ByteBuffer.allocate(1);
        receive(socket, role);
        if (role.get(0) == CONSUMER) {
            replaceConsumer(socket);
        } else if (role.get(0) == PRODUCER) {
            socket.configureBlocking(false)
                    .register(selector, SelectionKey.OP_READ, ByteBuffer.allocateDirect(MAX_FRAME_BYTES));
        } else {
            socket.close();
        }
        send(socket, confirmation.clear());
    }

    private void replaceConsumer(@Nullable SocketChannel next) throws IOException {
        if (consumer != null) {
            consumer.close();
        }
        consumer = next;
    }

    private void read(SocketChannel producer, ByteBuffer frame) throws IOException {
        receive(producer, frame);
        if (frame.position() < Integer.BYTES) {
            return;
        }
        int bodyBytes = frame.getInt(0);
        int arrivedBytes = frame.position() - Integer.BYTES;
        if (bodyBytes > MAX_BODY_BYTES || arrivedBytes > bodyBytes) {
            producer.close(); // a producer has one message under way
        } else if (arrivedBytes == bodyBytes) {
            if (batch.position() + frame.position() > BATCH_BYTES) {
                flush();
            }
            batch.put(frame.flip());
            frame.clear();
            unconfirmed.add(producer);
        }
    }

    private void flush() throws IOException {
        if (unconfirmed.isEmpty()) {
            return;
        }
        store.store(batch.flip());
        if (consumer != null) {
            send(consumer, batch);
        }
        for (SocketChannel producer : unconfirmed) {
            send(producer, confirmation.clear());
        }
        unconfirmed.clear();
        batch.clear();
    }

    private static void receive(SocketChannel socket, ByteBuffer into) throws IOException {
        try {
            if (socket.read(into) < 0) {
                socket.close();
            }
        } catch (IOException e) {
            socket.close(); // the client has left
        }
    }

    private static void send(SocketChannel socket, ByteBuffer bytes) throws IOException {
        try {
            socket.write(bytes);
        } catch (IOException e) {
            socket.close(); // the client has left
        }
    }

    /** Ends {@link #serve}. Any thread. */
    @Override
    public void close() {
        closed = true;
        selector.wakeup();
    }
}

package io.corduroy.load.bare;

import io.corduroy.load.Letter;
import io.corduroy.load.Provider;
import io.corduroy.load.Workload;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SocketChannel;

/** The client of a {@link BareServer}. Each producer and the consumer blocks on a socket of its own. */
public final class BareProvider implements Provider {

    private final InetSocketAddress server;

    /** @param port the server's port on the loopback address */
    public BareProvider(String port) {
        this.server = new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(port));
    }

    /** Whether the bare server can carry this workload. */
    public static boolean supports(Workload workload) {
        return workload.shape() == Workload.Shape.STEADY
                && workload.style() == Workload.Style.BLOCKING
                && workload.destination() == Workload.Kind.QUEUE
                && workload.destinations() == 1
                && workload.consumers() <= 1
                && workload.bodyBytes() <= BareServer.MAX_BODY_BYTES
                && workload.largeEvery() == 0
                && workload.workMs() == 0;
    }

    @Override
    public LoadProducer outlet(Workload workload, int number) throws IOException {
        return new Producer(workload, connect(workload, BareServer.PRODUCER));
    }

    @Override
    public LoadConsumer inlet(Workload workload, int number, Arrivals arrivals) throws IOException {
        return new Consumer(connect(workload, BareServer.CONSUMER), arrivals);
    }

    private SocketChannel connect(Workload workload, byte role) throws IOException {
        if (!supports(workload)) {
            throw new IllegalArgumentException("the bare server carries only blocking sends of up to "
                    + BareServer.MAX_BODY_BYTES + " bytes to one queue with one consumer");
        }
        SocketChannel socket = SocketChannel.open(server);
        socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
        socket.write(ByteBuffer.wrap(new byte[] {role}));
        read(socket, ByteBuffer.allocate(1));
        return socket;
    }

    private static void read(SocketChannel socket, ByteBuffer into) throws IOException {
        if (socket.read(into) < 0) {
            throw new EOFException("the bare server has closed the connection");
        }
    }

    private static final class Producer implements LoadProducer {
        private final Workload workload;
        private final SocketChannel socket;
        private final ByteBuffer frame;

        Producer(Workload workload, SocketChannel socket) {
            this.workload = workload;
            this.socket = socket;
            this.frame = ByteBuffer.allocateDirect(Integer.BYTES + workload.bodyBytes());
        }

        @Override
        public void send(Letter letter) throws IOException {
            byte[] body = workload.body(letter);
            socket.write(frame.clear().putInt(body.length).put(body).flip());
            read(socket, frame.clear());
        }

        @Override
        public void finish() {
            // Each send has waited for its confirmation.
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    private static final class Consumer implements LoadConsumer {
        private final SocketChannel socket;
        private final Arrivals arrivals;
        private final ByteBuffer input = ByteBuffer.allocateDirect(BareServer.MAX_FRAME_BYTES);
        private final Thread thread = new Thread(this::run, "consumer");

        Consumer(SocketChannel socket, Arrivals arrivals) {
            this.socket = socket;
            this.arrivals = arrivals;
        }

        @Override
        public void start() {
            thread.start();
        }

        private void run() {
            try {
                while (true) {
                    receive();
                }
            } catch (ClosedChannelException e) {
                // The turn is over.
            } catch (IOException e) {
                arrivals.failed(e);
            }
        }

        private void receive() throws IOException {
            read(socket, input);
            input.flip();
            while (input.remaining() >= Integer.BYTES
                    && input.remaining() - Integer.BYTES >= input.getInt(input.position())) {
                byte[] body = new byte[input.getInt()];
                input.get(body);
                arrivals.arrived(Letter.of(body), false);
            }
            input.compact();
        }

        @Override
        public void close() throws IOException {
            socket.close();
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while closing the consumer");
            }
        }
    }
}

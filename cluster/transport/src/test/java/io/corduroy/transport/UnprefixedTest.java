package io.corduroy.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.transport.budget.BufferBudget;
import io.corduroy.transport.codec.FrameBatch;
import io.corduroy.transport.codec.FrameCodec;
import io.corduroy.transport.codec.FrameOutput;
import io.corduroy.transport.loop.InputTurn;
import io.corduroy.transport.loop.Loops;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A codec without a length prefix gets and sends the socket's bytes as they are. */
class UnprefixedTest {
    private final Loops loops = Loops.start("unprefixed", 1);
    private BufferBudget budget = new BufferBudget(1, 16 << 20);
    private final CompletableFuture<CloseReason> closed = new CompletableFuture<>();
    private final List<Integer> sizes = new CopyOnWriteArrayList<>();

    private record Bytes(int maxFrameBytes, int minSentFrameBytes, boolean isLengthPrefixed)
            implements FrameCodec<ByteBuffer> {
        @Override
        public void encode(ByteBuffer bytes, FrameOutput out) {
            out.writePayload(bytes);
        }

        @Override
        public ByteBuffer decode(ByteBuffer bytes) {
            return ByteBuffer.allocate(bytes.remaining()).put(bytes).flip();
        }

        @Override
        public int sizeOf(ByteBuffer bytes) {
            return bytes.remaining();
        }
    }

    UnprefixedTest() throws IOException {}

    @AfterEach
    void stop() {
        loops.close();
    }

    private TcpListener listen(BiConsumer<Link<ByteBuffer>, ByteBuffer> onInput) throws IOException {
        LinkHandler<ByteBuffer> handler = new LinkHandler<>() {
            @Override
            public void onOpen(Link<ByteBuffer> link) {}

            @Override
            public void onFrame(Link<ByteBuffer> link, ByteBuffer bytes) {
                sizes.add(bytes.remaining());
                onInput.accept(link, bytes);
            }

            @Override
            public void onClosed(Link<ByteBuffer> link, CloseReason reason) {
                closed.complete(reason);
            }
        };
        return new TcpTransport<>(new Bytes(1 << 20, 0, false), Recorder.PATIENT)
                .listen(
                        loops,
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        budget,
                        SocketLimit.none(),
                        link -> handler);
    }

    private static byte[] random(int count) {
        byte[] bytes = new byte[count];
        new Random(1).nextBytes(bytes);
        return bytes;
    }

    @Test
    void inputArrivesInSmallSlicesAndInOrderAcrossPauses() throws Exception {
        byte[] sent = random(300_001);
        try (TcpListener listener = listen((link, bytes) -> {
                    link.send(bytes);
                    link.pauseReading();
                    link.loop().execute(link::resumeReading);
                });
                Socket peer = new Socket(InetAddress.getLoopbackAddress(), listener.port())) {
            peer.getOutputStream().write(sent);

            assertThat(peer.getInputStream().readNBytes(sent.length)).isEqualTo(sent);
        }
        assertThat(sizes).allMatch(size -> size > 0 && size <= InputTurn.LITTLE_BYTES);
        assertThat(closed.get().kind()).isEqualTo(CloseReason.Kind.PEER);
    }

    @Test
    void inputThatWaitsBeforeTheLoginIsLimited() throws Exception {
        budget = new BufferBudget(1, 4 * InputTurn.LITTLE_BYTES);
        try (TcpListener listener = listen((link, bytes) -> {
                    if (sizes.size() > 1) { // the first read is small
                        link.pauseReading();
                    }
                });
                Socket peer = new Socket(InetAddress.getLoopbackAddress(), listener.port())) {
            peer.getOutputStream().write(random(30_000));

            assertThat(closed.get(10, TimeUnit.SECONDS).text()).contains("before their login");
        }
        assertThat(budget.usedBytes()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, FrameBatch.COPIED_PAYLOAD_BYTES, 1 << 20})
    void anEmptyLastFrameClosesAfterTheOutput(int count) throws Exception {
        try (TcpListener listener = listen((link, bytes) -> {
                    link.send(ByteBuffer.wrap(random(count)));
                    link.closeAfter(ByteBuffer.allocate(0), "done");
                });
                Socket peer = new Socket(InetAddress.getLoopbackAddress(), listener.port())) {
            peer.getOutputStream().write(0);

            assertThat(peer.getInputStream().readAllBytes()).isEqualTo(random(count));
        }
        assertThat(closed.get().text()).isEqualTo("done");
    }
}

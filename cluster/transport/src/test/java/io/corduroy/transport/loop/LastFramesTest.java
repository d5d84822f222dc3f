package io.corduroy.transport.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.transport.CloseReason;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.Note;
import io.corduroy.transport.TcpListener;
import io.corduroy.transport.TcpTransport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a process has written to its socket arrives, also if it dies right afterwards. */
class LastFramesTest {
    private final Loops loops = Loops.start("last-frames", 1);
    private final TcpTransport<Note> transport = new TcpTransport<>(new Note.Codec(64 << 20), LinkOptions.defaults());

    LastFramesTest() throws IOException {}

    @AfterEach
    void stop() {
        loops.close();
    }

    private static final class Handler implements LinkHandler<Note> {
        final CompletableFuture<Link<Note>> opened = new CompletableFuture<>();
        final CompletableFuture<CloseReason> closed = new CompletableFuture<>();
        final List<Long> numbers = new CopyOnWriteArrayList<>();

        @Override
        public void onOpen(Link<Note> link) {
            opened.complete(link);
        }

        @Override
        public void onFrame(Link<Note> link, Note note) {
            numbers.add(note.number());
        }

        @Override
        public void onClosed(Link<Note> link, CloseReason reason) {
            closed.complete(reason);
        }
    }

    @Test
    void aFailedWriteDoesNotDiscardUnreadFrames() throws Exception {
        Handler handler = new Handler();
        CompletableFuture<Boolean> busy = new CompletableFuture<>();
        CompletableFuture<Boolean> reset = new CompletableFuture<>();
        try (TcpListener listener =
                transport.listen(loops, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), link -> handler)) {
            int port = Integer.parseInt(
                    listener.address().substring(listener.address().lastIndexOf(':') + 1));
            try (Socket peer = new Socket(InetAddress.getLoopbackAddress(), port)) {
                Link<Note> link = handler.opened.get();
                link.loop().execute(() -> {
                    busy.complete(true);
                    reset.join();
                    link.send(new Note(0, ByteBuffer.allocate(20_000)));
                });
                busy.get();
                peer.getOutputStream().write(new byte[] {0, 0, 0, 1, 7, 0, 0, 0, 1, 8});
                peer.setSoLinger(true, 0); // as for a process that dies with unread input
            } finally {
                reset.complete(true);
            }

            handler.closed.get();
            assertThat(handler.numbers).containsExactly(7L, 8L);
        }
    }

    /** Pauses at every frame, as a connection does whose sends wait. */
    private static final class Pausing implements LinkHandler<Note> {
        final Handler seen = new Handler();
        final CompletableFuture<Link<Note>> paused = new CompletableFuture<>();

        @Override
        public void onOpen(Link<Note> link) {}

        @Override
        public void onFrame(Link<Note> link, Note note) {
            seen.onFrame(link, note);
            link.pauseReading();
            paused.complete(link);
        }

        @Override
        public boolean drainsOnDisconnect() {
            return true;
        }

        @Override
        public void onClosed(Link<Note> link, CloseReason reason) {
            seen.onClosed(link, reason);
        }
    }

    /** A heartbeat to a client that has closed its socket causes such a reset. JDK sockets notice it only at a write. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aResetDoesNotDiscardTheFramesOfAPausedLink(boolean jdkSockets) throws Exception {
        Pausing handler = new Pausing();
        try (Loops own = jdkSockets ? Loops.startForDirectWrites("paused", 1, () -> {}) : Loops.start("paused", 1);
                TcpListener listener = transport.listen(
                        own, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), link -> handler)) {
            try (Socket peer = new Socket(InetAddress.getLoopbackAddress(), listener.port())) {
                peer.setTcpNoDelay(true);
                peer.getOutputStream().write(new byte[] {0, 0, 0, 1, 7, 0, 0, 0, 1, 8});
                handler.paused.get();
                peer.getOutputStream().write(new byte[] {0, 0, 0, 1, 9});
                peer.setSoLinger(true, 0);
            }

            while ((jdkSockets || Sockets.best() == Sockets.NIO) && !handler.seen.closed.isDone()) {
                handler.paused.get().send(Note.of(0));
                Thread.sleep(10);
            }

            handler.seen.closed.get();
            assertThat(handler.seen.numbers).containsExactly(7L, 8L, 9L);
        }
    }

    @Test
    void aPayloadMayBeReusedOnceAClosedLinkHasDroppedIt() throws Exception {
        ByteBuffer payload = ByteBuffer.allocateDirect(16 << 20);
        CompletableFuture<Boolean> reused = new CompletableFuture<>();
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Link<Note> link = transport.connect(
                    loops.next(), (InetSocketAddress) listener.getLocalSocketAddress(), new Handler());
            link.send(new Note(1, payload));
            link.whenWritten(() -> {
                for (int at = 0; at < payload.capacity(); at += 1_024) {
                    payload.put(at, (byte) -1);
                }
                reused.complete(true);
            });
            try (Socket peer = listener.accept()) {
                peer.getInputStream().skipNBytes(100);

                link.close("test");

                assertThat(reused.get()).isTrue();
                byte[] rest = peer.getInputStream().readAllBytes();
                assertThat(Arrays.mismatch(rest, new byte[rest.length])).isNegative();
            }
        }
    }

    @Test
    void aFrameIsNotWrittenWhileTheSocketIsFull() throws Exception {
        int bytes = 32 << 20;
        Handler handler = new Handler();
        CompletableFuture<Boolean> written = new CompletableFuture<>();
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Link<Note> link =
                    transport.connect(loops.next(), (InetSocketAddress) listener.getLocalSocketAddress(), handler);
            link.send(new Note(1, ByteBuffer.allocate(bytes)));
            link.loop().execute(() -> link.whenWritten(() -> written.complete(true)));
            try (Socket peer = listener.accept()) {
                peer.getInputStream().skipNBytes(1);
                assertThat(written).isNotDone();

                peer.getInputStream().skipNBytes(bytes);
                assertThat(written.get()).isTrue();
            }
        }
    }
}

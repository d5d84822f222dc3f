package io.corduroy.transport;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.corduroy.transport.Link.WriteOutcome;
import io.corduroy.transport.budget.BufferBudget;
import io.corduroy.transport.budget.DispatchRoom;
import io.corduroy.transport.budget.InputBudget;
import io.corduroy.transport.budget.MemoryPool;
import io.corduroy.transport.loop.Loops;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class BufferBudgetTest {
    private static final int MIB = 1 << 20;
    private static final int NEVER_MS = 3_600_000;

    private final Loops loops = Loops.start("budget", 1);
    private final BlockingQueue<Recorder> accepted = new LinkedBlockingQueue<>();
    private final List<Socket> sockets = new ArrayList<>();
    private int port;

    private record Peer(Socket socket, Recorder handler) {
        void write(byte[] bytes, int from, int to) throws IOException {
            socket.getOutputStream().write(bytes, from, to - from);
        }

        void write(byte[] bytes) throws IOException {
            write(bytes, 0, bytes.length);
        }
    }

    @AfterEach
    void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        loops.close();
    }

    @Test
    void aFrameTakesHalfOfWhatIsFreeAndLargerOnesPassInTurn() {
        InputBudget budget = new InputBudget(100, new MemoryPool(Long.MAX_VALUE));
        List<String> granted = new ArrayList<>();
        InputBudget.Reservation first = budget.reserve(1_000, () -> granted.add("first"));
        InputBudget.Reservation second = budget.reserve(51, () -> granted.add("second"));
        InputBudget.Reservation third = budget.reserve(1_000, () -> granted.add("third"));
        assertThat(budget.reserve(50, () -> {}).isGranted()).isTrue();
        assertThat(List.of(first.isGranted(), second.isGranted())).containsExactly(true, false);

        budget.charge(1_000);
        budget.release(first);
        assertThat(granted).as("while a handler keeps a copy").isEmpty();
        budget.charge(-1_000);
        assertThat(granted).containsExactly("second");
        budget.release(third);
        assertThat(budget.hasWaiters()).isFalse();
    }

    @Test
    void aLargeFrameWaitsForMemoryAndASmallOneDoesNot() throws Exception {
        BufferBudget budget = new BufferBudget(0, MIB, NEVER_MS);
        listen(budget, (link, note) -> {});
        byte[] large = frames(1, 50_000);
        List<Peer> peers = List.of(connect(), connect());
        for (Peer peer : peers) {
            peer.write(large, 0, 100);
        }
        await(budget::isInputAwaited);

        Peer light = connect();
        light.write(frames(1, BufferBudget.FREE_BYTES));
        assertThat(light.handler.next().payload().remaining()).isEqualTo(BufferBudget.FREE_BYTES - 1);

        for (Peer peer : peers) {
            peer.write(large, 100, large.length);
        }
        for (Peer peer : peers) {
            assertThat(peer.handler.next().payload().remaining()).isEqualTo(49_999);
        }
    }

    @Test
    void aStalledFrameIsEvictedOnlyForAWaitingOne() throws Exception {
        listen(new BufferBudget(0, MIB, 20), (link, note) -> {});
        byte[] large = frames(1, 50_000);
        Peer one = connect();
        Peer other = connect();
        one.write(large, 0, 100);
        other.write(large, 0, 100);

        Object reason = CompletableFuture.anyOf(one.handler.closed, other.handler.closed)
                .get();

        assertThat(reason.toString()).contains("stalled within a frame");
        Peer survivor = one.handler.closed.isDone() ? other : one;
        survivor.write(large, 100, large.length);
        assertThat(survivor.handler.next().payload().remaining()).isEqualTo(49_999);
    }

    @Test
    void aFrameDoesNotStallWhileTheServerHasPausedItsLink() throws Exception {
        BufferBudget budget = new BufferBudget(MIB, MIB, 1);
        listen(budget, (link, note) -> {});
        Peer peer = connect();
        peer.write(frames(1, 50_000), 0, 100);
        await(() -> budget.freeInputBytes() < MIB);
        Link<Note> link = peer.handler.link();
        link.loop().execute(() -> {
            link.pauseReading();
            budget.input.reserve(MIB, () -> {});
            budget.input.reserve(MIB, () -> {});
        });
        await(budget::isInputAwaited);

        for (int period = 0; period < 50; period++) {
            CompletableFuture<Boolean> open = new CompletableFuture<>();
            link.loop().execute(() -> link.loop().schedule(budget.stallMs, () -> open.complete(link.isOpen())));
            assertThat(open.get()).isTrue();
        }

        link.resumeReading();
        assertThat(peer.handler.reason().text()).contains("stalled within a frame");
    }

    @Test
    void aPeerIsNotSilentWhileItsInputWaitsForItsTurn() throws Exception {
        listen(new BufferBudget(MIB, MIB, NEVER_MS), (link, note) -> {
            link.setReadIdle(1);
            LockSupport.parkNanos(10_000_000); // longer than a turn
        });
        Peer peer = connect();

        peer.write(frames(20, 1));

        assertThat(peer.socket.getInputStream().readAllBytes()).asString().contains("sent nothing");
        assertThat(peer.handler.notes).hasSize(20);
    }

    @Test
    void aPeerThatDoesNotReadIsNotReadUntilItDoes() throws Exception {
        Note large = Note.ofBytes(1, MIB / 2);
        listen(new BufferBudget(MIB, Long.MAX_VALUE, NEVER_MS), (link, note) -> link.send(large));
        Peer peer = connect();
        peer.write(frames(200, 1));
        await(() -> !peer.handler.notes.isEmpty());
        Peer other = connect();
        other.write(frames(1, 1));
        other.handler.next();

        assertThat(peer.handler.notes).hasSizeLessThan(100);

        DataInputStream in = new DataInputStream(peer.socket.getInputStream());
        for (int i = 0; i < 200; i++) {
            in.skipNBytes(in.readInt());
        }
        assertThat(peer.handler.notes).hasSize(200);
    }

    @Test
    void aBacklogBeyondTheBudgetClosesItsLinkAndIsReleased() throws Exception {
        assertEvicted(new BufferBudget(MIB, MIB, NEVER_MS), "used up");
    }

    @Test
    void aStalledBacklogIsEvictedWhenMemoryIsScarce() throws Exception {
        assertEvicted(new BufferBudget(MIB, 65L * MIB, 20), "stopped reading");
    }

    @Test
    void unreadMessagesCloseNoLinkAndOnlySmallOnesAreAdmittedBesideThem() throws Exception {
        BufferBudget budget = new BufferBudget(MIB, MIB, 1);
        CompletableFuture<DispatchRoom> room = new CompletableFuture<>();
        listen(budget, (link, note) -> {
            for (int i = 0; i < 64; i++) {
                link.send(Note.ofBytes(1, MIB / 2));
            }
            link.dispatchRoom().onDispatched();
            link.loop().schedule(20, () -> room.complete(link.dispatchRoom()));
        });
        Peer peer = connect();

        peer.write(frames(1, 1));

        assertThat(room.get().admits(BufferBudget.FREE_BYTES)).isTrue();
        assertThat(room.get().admits(BufferBudget.FREE_BYTES + 1)).isFalse();
        DataInputStream in = new DataInputStream(peer.socket.getInputStream());
        for (int i = 0; i < 64; i++) {
            in.skipNBytes(in.readInt());
        }
        await(() -> budget.usedBytes() == 0);
        assertThat(room.get().admits(MIB)).isTrue();
    }

    @Test
    void theOutcomeOfAWriteSaysWhetherThePeerCanHaveTheFrame() throws Exception {
        int count = 3_000;
        BlockingQueue<WriteOutcome> outcomes = new LinkedBlockingQueue<>();
        listen(new BufferBudget(MIB, Long.MAX_VALUE), (link, note) -> {
            for (int i = 0; i < count; i++) {
                link.send(Note.ofBytes(1, 10_000));
                link.whenWriteEnds(outcomes::add);
            }
            link.loop().schedule(20, () -> link.close("enough"));
        });
        Peer peer = connect();

        peer.write(frames(1, 1));

        await(() -> outcomes.size() == count);
        ByteBuffer arrived = ByteBuffer.wrap(peer.socket.getInputStream().readAllBytes());
        int whole = arrived.hasRemaining() ? arrived.remaining() / (Integer.BYTES + arrived.getInt(0)) : 0;
        List<WriteOutcome> all = List.copyOf(outcomes);
        assertThat(all.subList(0, whole)).doesNotContain(WriteOutcome.DROPPED);
        assertThat(all.subList(whole, count)).doesNotContain(WriteOutcome.WRITTEN);
        assertThat(all).filteredOn(WriteOutcome.IN_DOUBT::equals).hasSizeLessThan(30);
    }

    @Test
    void evictionsAreLoggedAtALimitedRate() throws Exception {
        Logger log = (Logger) LoggerFactory.getLogger(TcpLink.class);
        Level level = log.getLevel();
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        log.setLevel(Level.WARN);
        log.addAppender(lines);
        try {
            listen(new BufferBudget(MIB, MIB), (link, note) -> ((LinkAllowance.Owner) link).evict("too slow"));
            for (int i = 0; i < RefusalLog.LINES_PER_WINDOW + 2; i++) {
                Peer peer = connect();
                peer.write(frames(1, 1));
                assertThat(peer.handler.reason().text()).isEqualTo("too slow");
            }
        } finally {
            log.detachAppender(lines);
            log.setLevel(level);
        }

        assertThat(lines.list).hasSize(RefusalLog.LINES_PER_WINDOW);
    }

    private void assertEvicted(BufferBudget budget, String reason) throws Exception {
        Note large = Note.ofBytes(1, MIB / 2);
        listen(budget, (link, note) -> {
            for (int i = 0; i < 128; i++) {
                link.send(large);
            }
        });
        Peer peer = connect();

        peer.write(frames(1, 1));

        assertThat(peer.handler.reason().text()).contains(reason);
        assertThat(budget.isOutputScarce()).isFalse();
    }

    @Test
    void aLinkIsUnwritableSoonerWhileMemoryIsScarce() {
        BufferBudget budget = new BufferBudget(MIB, MIB);
        SendQueue<String> first = new SendQueue<>(MIB / 4, MIB, budget);
        SendQueue<String> second = new SendQueue<>(MIB / 4, MIB, budget);
        first.offer("a", MIB / 2);
        second.offer("b", 1_000);
        assertThat(first.isWritable() && second.isWritable()).isTrue();

        second.offer("c", 100_000);

        assertThat(second.isWritable()).isFalse();
        assertThat(second.release(1_000)).isFalse();
        assertThat(second.release(100_000)).isTrue();
    }

    @Test
    void costlyFramesTakeTurnsAndAllAreHandledAfterThePeerHasClosed() throws Exception {
        List<Integer> framesByTurn = new ArrayList<>();
        int[] inTurn = {0};
        listen(new BufferBudget(MIB, MIB), (link, note) -> {
            long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(1);
            await(() -> System.nanoTime() - endNs > 0);
            link.send(Note.of(1));
            if (inTurn[0]++ == 0) {
                link.loop().atEndOfTurn(() -> {
                    framesByTurn.add(inTurn[0]);
                    inTurn[0] = 0;
                });
            }
        });
        Peer peer = connect();

        peer.write(frames(50, 100)); // more than the replies, so that it keeps the allowance of producers
        peer.socket.close();

        assertThat(peer.handler.reason().kind()).isNotEqualTo(CloseReason.Kind.LOCAL);
        assertThat(peer.handler.notes).hasSize(50);
        assertThat(CompletableFuture.supplyAsync(() -> List.copyOf(framesByTurn), loops.next())
                        .get())
                .allMatch(count -> count <= 6);
    }

    private void listen(BufferBudget budget, BiConsumer<Link<Note>, Note> onFrame) throws IOException {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        port = new TcpTransport<>(
                        new Note.Codec(MIB),
                        Recorder.PATIENT.withHandshake(0, MIB).withLingerMs(NEVER_MS))
                .listen(loops, address, budget, link -> {
                    Recorder handler = new Recorder(onFrame);
                    accepted.add(handler);
                    return handler;
                })
                .port();
    }

    private Peer connect() throws Exception {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        sockets.add(socket);
        return new Peer(socket, accepted.take());
    }

    private static byte[] frames(int count, int length) {
        ByteBuffer bytes = ByteBuffer.allocate(count * (Integer.BYTES + length));
        while (bytes.hasRemaining()) {
            bytes.putInt(length).put(new byte[length]);
        }
        return bytes.array();
    }

    private static void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean() && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(1_000_000);
        }
    }
}

package io.corduroy.transport.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.transport.Link;
import io.corduroy.transport.Note;
import io.corduroy.transport.Recorder;
import io.corduroy.transport.Wire;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@SuppressWarnings("try") // a listener is only held open
@Tag("slow")
class DirectWriteTest {
    private final Loops serverLoops = Loops.start("direct-server", 1);
    private final Loops clientLoops = Loops.startForDirectWrites("direct-client", 1, () -> {});
    private final Recorder server = new Recorder();
    private final Recorder client = new Recorder();

    @AfterEach
    void stop() {
        clientLoops.close();
        serverLoops.close();
    }

    private Wire.Road connect(Wire wire) throws Exception {
        Wire.Road road = wire.listen(serverLoops, Recorder.PATIENT, link -> server);
        road.connect(clientLoops.next(), client);
        server.link().raiseFrameLimit();
        CompletableFuture.runAsync(() -> {}, server.link().loop()).get();
        return road;
    }

    @ParameterizedTest
    @EnumSource(names = {"TCP", "TLS"})
    void anInterruptedThreadWritesWhileTheLoopIsBusy(Wire wire) throws Exception {
        CompletableFuture<Boolean> free = new CompletableFuture<>();
        try (Wire.Road unused = connect(wire)) {
            Link<Note> link = client.link();
            server.link().send(Note.of(0)); // behind the last record of the handshake
            client.next();
            CompletableFuture.runAsync(() -> {}, link.loop()).get();
            link.loop().execute(free::join);
            Thread.currentThread().interrupt();
            link.sendNow(List.of(Note.of(1)));
            assertThat(Thread.interrupted()).isTrue();
            link.sendNow(List.of(Note.of(2), Note.of(3)));

            assertThat(server.next().number()).isEqualTo(1);
            assertThat(server.next().number()).isEqualTo(2);
            assertThat(server.next().number()).isEqualTo(3);
        } finally {
            free.complete(true);
        }
    }

    @ParameterizedTest
    @CsvSource({"TCP, 1", "TCP, 2", "TCP, 7", "TLS, 1", "TLS, 2", "TLS, 7"})
    void theLoopFinishesFramesThatAFullSocketTookInPart(Wire wire, int perWrite) throws Exception {
        try (Wire.Road unused = connect(wire)) {
            server.link().pauseReading();
            int bytes = 7_801 / perWrite;
            int sent = 0;
            while (client.link().isWritable()) {
                client.link()
                        .sendNow(IntStream.range(sent, sent + perWrite)
                                .mapToObj(number -> Note.ofBytes(number, bytes))
                                .toList());
                sent += perWrite;
            }
            server.link().resumeReading();

            for (int number = 0; number < sent; number++) {
                assertThat(server.next()).isEqualTo(Note.ofBytes(number, bytes));
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void allWaysOfSendingKeepTheOrder(Wire wire) throws Exception {
        Random random = new Random(1);
        try (Wire.Road unused = connect(wire)) {
            for (int first = 0; first < 600; first += 3) {
                int bytes = random.nextInt(12_000);
                for (int number = first; number < first + 3; number++) {
                    Note note = Note.ofBytes(number, bytes);
                    switch (random.nextInt(4)) {
                        case 0 -> client.link().send(note);
                        case 1 -> client.link().sendSoon(note);
                        default -> client.link().sendNow(List.of(note));
                    }
                }
                for (int number = first; number < first + 3; number++) {
                    assertThat(server.next()).isEqualTo(Note.ofBytes(number, bytes));
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"TCP", "TLS"})
    void theLoopFinishesItsOwnBatchThatAFullSocketTookInPart(Wire wire) throws Exception {
        try (Wire.Road unused = connect(wire)) {
            server.link().pauseReading();
            int sent = 0;
            while (client.link().isWritable()) {
                for (int i = 0; i < 9; i++) {
                    client.link().send(Note.ofBytes(sent++, 7_801));
                }
                CompletableFuture.runAsync(() -> {}, client.link().loop()).get();
            }
            server.link().resumeReading();

            for (int number = 0; number < sent; number++) {
                assertThat(server.next()).isEqualTo(Note.ofBytes(number, 7_801));
            }
        }
    }

    @Test
    void theReadBufferIsLentAgainOnlyAfterItsRelease() {
        RecvByteBufAllocator.ExtendedHandle reads = new JdkChannel.ReadBuffer().newHandle();

        ByteBuf held = reads.allocate(ByteBufAllocator.DEFAULT).writeInt(1);
        reads.allocate(ByteBufAllocator.DEFAULT).writeInt(2).release();

        assertThat(held.readInt()).isEqualTo(1);
        held.release();
        assertThat(reads.allocate(ByteBufAllocator.DEFAULT)).isSameAs(held);
    }
}

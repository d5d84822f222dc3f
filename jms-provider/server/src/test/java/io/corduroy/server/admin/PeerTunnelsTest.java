package io.corduroy.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.server.listener.EngineChannel;
import io.corduroy.transport.loop.Cancellable;
import io.corduroy.transport.loop.Loop;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeerTunnelsTest {
    private final List<Runnable> timers = new ArrayList<>();
    private final List<ByteBuffer> notes = new ArrayList<>();
    private final End client = new End();
    private final End server = new End();
    private final PeerTunnels near = new PeerTunnels(new ManualLoop(), (node, note) -> notes.add(note), back -> client);
    private final PeerTunnels far =
            new PeerTunnels(new ManualLoop(), (node, note) -> near.onNote(2, note), back -> server);
    private final Frame large = new ClientFrame.SendChunk(
            1, 2, 3, 0, true, ByteBuffer.allocate(200_000).putInt(150_000, 7));

    @Test
    void aFrameInSeveralNotesArrivesOnceEvenIfTheyAreRepeated() {
        near.connect(2, 99, client).send(large);

        notes.forEach(note -> {
            far.onNote(1, note.duplicate());
            far.onNote(1, note);
        });

        assertThat(server.frames).containsExactly(large);
    }

    @Test
    void aDroppedNoteClosesBothEnds() {
        near.connect(2, 99, client).send(large);

        notes.remove(2);
        List.copyOf(notes).forEach(note -> far.onNote(1, note));

        assertThat(server.frames).isEmpty();
        assertThat(List.of(client.closed, server.closed)).allMatch(reason -> reason.contains("lost the connection"));
    }

    @Test
    void silenceClosesTheTunnel() {
        near.connect(2, 99, client);

        while (!timers.isEmpty()) {
            timers.remove(0).run();
        }

        assertThat(client.closed).isEqualTo("node 2 does not respond");
    }

    private static final class End implements EngineChannel {
        final List<Frame> frames = new ArrayList<>();
        String closed = "";

        @Override
        public void send(Frame frame) {
            frames.add(frame);
        }

        @Override
        public void close(String reason) {
            closed = reason;
        }
    }

    private final class ManualLoop implements Loop {
        @Override
        public boolean inLoop() {
            return true;
        }

        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public Cancellable schedule(long delayMs, Runnable task) {
            timers.add(task);
            return () -> timers.remove(task);
        }

        @Override
        public void atEndOfTurn(Runnable task) {
            task.run();
        }
    }
}

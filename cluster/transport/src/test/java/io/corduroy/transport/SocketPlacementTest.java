package io.corduroy.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.transport.loop.Loop;
import io.corduroy.transport.loop.Loops;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SocketPlacementTest {
    private final Loops loops = Loops.start("placed", 4);
    private final Loop home = loops.all().get(2);
    private final BlockingQueue<Recorder> accepted = new LinkedBlockingQueue<>();
    private TcpTransport<Note> transport;
    private InetSocketAddress address;

    @BeforeEach
    void listen() throws Exception {
        transport = new TcpTransport<>(new Note.Codec(1024), Recorder.PATIENT);
        transport.acceptAtHome();
        TcpListener listener =
                transport.listen(loops, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), link -> {
                    Recorder handler = new Recorder();
                    accepted.add(handler);
                    return handler;
                });
        address = new InetSocketAddress(InetAddress.getLoopbackAddress(), listener.port());
    }

    @AfterEach
    void stop() {
        loops.close();
    }

    @Test
    void theFirstSocketsShareTheHomeLoopAndTheOthersAreSpread() throws Exception {
        loops.setHome(home);

        assertThat(loopsOfNext(SocketPlacement.MAX_AT_HOME)).containsOnly(home);
        assertThat(loopsOfNext(4)).hasSameElementsAs(loops.all());
    }

    @Test
    void aClosedSocketLeavesItsPlaceToTheNext() throws Exception {
        loops.setHome(home);

        for (int i = 0; i < 3 * SocketPlacement.MAX_AT_HOME; i++) {
            Recorder socket = connect();
            assertThat(socket.link().loop()).isSameAs(home);
            socket.link().close("done");
            socket.reason();
        }
    }

    @Test
    void withoutAHomeLoopAllSocketsAreSpread() throws Exception {
        assertThat(loopsOfNext(4)).hasSameElementsAs(loops.all());
    }

    private List<Loop> loopsOfNext(int sockets) throws Exception {
        List<Loop> owners = new ArrayList<>();
        for (int i = 0; i < sockets; i++) {
            owners.add(connect().link().loop());
        }
        return owners;
    }

    private Recorder connect() throws InterruptedException {
        transport.connect(home, address, new Recorder());
        return accepted.take();
    }
}

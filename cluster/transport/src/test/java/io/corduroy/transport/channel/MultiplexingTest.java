package io.corduroy.transport.channel;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.transport.Channels;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.CloseReason.Kind;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.Note;
import io.corduroy.transport.Recorder;
import io.corduroy.transport.loop.Loop;
import io.corduroy.transport.loop.Loops;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is special about links that share a socket. {@code LinkTest} has what holds for every link. */
@Tag("slow")
final class MultiplexingTest {
    private volatile long sharedWaitNs;
    private static final long FILLER = 1_000_001;
    private static final String HELLO = "hello";
    private static final String HELLO_HEX = "00000007" + "0001" + "68656c6c6f";
    private static final String WELCOME_HEX = "00000009" + "0007" + "77656c636f6d65";

    private final Loops here = Loops.startForDirectWrites("here", 1, () -> {});
    private final Loops there = Loops.start("there", 1);
    private final AtomicLong lastId = new AtomicLong();
    private final AtomicLong nextLoginMs = new AtomicLong();
    private final Map<Long, CompletableFuture<Recorder>> accepted = new ConcurrentHashMap<>();
    private volatile Note welcome = Channels.WELCOME;

    /** Both ends of a link. */
    private record Pair(Recorder client, Recorder server) {
        String socket() throws Exception {
            return server.link().peer();
        }

        void assertWorks() throws Exception {
            client.link().sendNow(List.of(Note.of(1, "ping")));
            assertThat(server.next().text()).isEqualTo("ping");
            server.link().send(Note.of(2, "pong"));
            assertThat(client.next().text()).isEqualTo("pong");
        }
    }

    @AfterEach
    void stop() {
        here.close();
        there.close();
    }

    private Channels listen() throws IOException {
        return listen(Recorder.PATIENT, 64 << 20);
    }

    private Channels listen(LinkOptions options, long maxHeldBytes) throws IOException {
        return new Channels(there, options, maxHeldBytes, unused -> {
            CompletableFuture<Recorder> self = new CompletableFuture<>();
            self.complete(new Recorder((link, note) -> {
                if (note.payload().remaining() == HELLO.length() && note.text().equals(HELLO)) {
                    link.loop().schedule(nextLoginMs.getAndSet(0), () -> {
                        link.raiseFrameLimit();
                        link.send(welcome);
                        serverOf(note.number()).complete(self.join());
                    });
                }
            }));
            return self.join();
        });
    }

    private CompletableFuture<Recorder> serverOf(long id) {
        return accepted.computeIfAbsent(id, unused -> new CompletableFuture<>());
    }

    private Pair open(Channels channels) throws Exception {
        return open(channels, Optional.of(channels), 1).get(0);
    }

    /** Opens links at the same time. */
    private List<Pair> open(Channels channels, Optional<?> group, int count) throws Exception {
        long firstId = lastId.getAndAdd(count);
        List<Recorder> clients = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            clients.add(Channels.client());
            channels.connect(here.next(), channels.port(), group, clients.get(i))
                    .send(Note.of(firstId + i, HELLO));
        }
        List<Pair> pairs = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Pair pair = new Pair(clients.get(i), serverOf(firstId + i).get(Recorder.TIMEOUT_S, TimeUnit.SECONDS));
            assertThat(pair.server.next().text()).isEqualTo(HELLO);
            assertThat(pair.client.next()).isEqualTo(welcome);
            settle(pair.client.link().loop()); // the client records the welcome before it ends the handshake
            pairs.add(pair);
        }
        return pairs;
    }

    private static long socketCount(List<Pair> pairs) {
        return pairs.stream()
                .map(pair -> pair.server.opened.join().peer())
                .distinct()
                .count();
    }

    private static void settle(Loop loop) throws Exception {
        CompletableFuture.runAsync(() -> {}, loop).get(Recorder.TIMEOUT_S, TimeUnit.SECONDS);
    }

    private static void pause(Pair pair) throws Exception {
        pair.server.link().pauseReading();
        settle(pair.server.link().loop());
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 800})
    void linksThatConnectTogetherShareASocketHoweverSlowTheFirstLoginIs(long loginMs) throws Exception {
        try (Channels channels = listen()) {
            nextLoginMs.set(loginMs);
            List<Pair> pairs = open(channels, Optional.of("group"), 10);

            assertThat(socketCount(pairs)).isOne();
            for (Pair pair : pairs) {
                pair.assertWorks();
            }
        }
    }

    @Test
    void aFullSocketIsFollowedByAnother() throws Exception {
        try (Channels channels = listen()) {
            List<Pair> pairs = new ArrayList<>();
            for (int i = 0; i < Multiplexer.MAX_CHANNELS + 2; i++) {
                pairs.add(open(channels));
            }

            assertThat(socketCount(pairs.subList(0, Multiplexer.MAX_CHANNELS))).isOne();
            assertThat(socketCount(pairs)).isEqualTo(2);
        }
    }

    @Test
    void linksOfDifferentGroupsOrOfNoneDoNotShare() throws Exception {
        try (Channels channels = listen()) {
            List<Pair> pairs = new ArrayList<>(open(channels, Optional.empty(), 2));
            pairs.addAll(open(channels, Optional.of("a"), 1));
            pairs.addAll(open(channels, Optional.of("b"), 1));

            assertThat(socketCount(pairs)).isEqualTo(4);
        }
    }

    @Test
    void aServerThatDoesNotAnnounceChannelsGetsASocketPerLink() throws Exception {
        welcome = Note.of(7, "an older welcome");
        try (Channels channels = listen()) {
            List<Pair> pairs = new ArrayList<>(open(channels, Optional.of(channels), 3));
            pairs.add(open(channels));

            assertThat(socketCount(pairs)).isEqualTo(4);
        }
    }

    @Test
    void theSocketOutlivesItsFirstLinkAndEndsWithItsLast() throws Exception {
        try (Channels channels = listen()) {
            Pair first = open(channels);
            Pair second = open(channels);

            first.client.link().close("done");
            assertThat(first.server.reason()).isEqualTo(CloseReason.CHANNEL_CLOSED);
            Pair third = open(channels);
            assertThat(third.socket()).isEqualTo(second.socket());
            second.server.link().closeAfter(Note.of(3, "goodbye"), "done");
            assertThat(second.client.next().text()).isEqualTo("goodbye");
            assertThat(second.client.reason().kind()).isEqualTo(Kind.PEER);
            third.assertWorks();
            third.client.link().closeAfter(Note.of(4), "done");
            third.client.reason();

            Channels.assertNoLinksOrTimers(here.next());
        }
    }

    @Test
    void aPausedLinkHoldsOneWindowAndDoesNotStopItsNeighbor() throws Exception {
        try (Channels channels = listen(Recorder.PATIENT, 2L * ChannelOutput.WINDOW_BYTES)) {
            Pair paused = open(channels);
            Pair neighbor = open(channels);
            pause(paused);
            int count = 1_000;
            for (int i = 0; i < count; i++) {
                paused.client.link().send(Note.ofBytes(i, 10_000));
            }
            CompletableFuture<Boolean> written = new CompletableFuture<>();
            paused.client.link().whenWritten(() -> written.complete(true));

            neighbor.assertWorks();
            assertThat(paused.server.notes).isEmpty();
            assertThat(paused.client.link().isWritable()).isFalse();
            assertThat(written).isNotDone();

            paused.server.link().resumeReading();
            for (int i = 0; i < count; i++) {
                assertThat(paused.server.next()).isEqualTo(Note.ofBytes(i, 10_000));
            }
            assertThat(written.get(Recorder.TIMEOUT_S, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void behindTheDataOfAllNeighborsAFrameIsTransmittedOnlyWhenThePeerHasHandledIt() throws Exception {
        try (Channels channels = listen(Recorder.PATIENT, ChannelOutput.WINDOW_BYTES)) {
            Pair paused = open(channels);
            Link<Note> link = paused.client.link();
            List<Pair> neighbors = List.of(open(channels), open(channels), open(channels));
            pause(paused);
            assertThat(transmit(link).get(Recorder.TIMEOUT_S, TimeUnit.SECONDS)).isTrue();

            for (Pair neighbor : neighbors) {
                neighbor.client.link().send(Note.ofBytes(1, SocketBacklog.LARGE_BYTES / 3));
                neighbor.server.next();
            }
            CompletableFuture<Boolean> transmitted = transmit(link);
            neighbors.get(0).assertWorks();
            assertThat(transmitted).isNotDone();

            paused.server.link().resumeReading();
            assertThat(transmitted.get(Recorder.TIMEOUT_S, TimeUnit.SECONDS)).isTrue();
            assertThat(sharedWaitNs).isPositive();
            pause(paused); // with the backlog read, the write suffices again
            assertThat(transmit(link).get(Recorder.TIMEOUT_S, TimeUnit.SECONDS)).isTrue();
            assertThat(sharedWaitNs).isZero();
        }
    }

    @Test
    void behindItsOwnDataALoneLinksFrameIsTransmittedOnlyWhenThePeerHasHandledIt() throws Exception {
        try (Channels channels = listen()) {
            Pair lone = open(channels, Optional.empty(), 1).get(0);
            Link<Note> link = lone.client.link();
            pause(lone);

            link.send(Note.ofBytes(1, SocketBacklog.LARGE_BYTES + 1));
            CompletableFuture<Boolean> transmitted = transmit(link);
            settle(link.loop());
            assertThat(transmitted).isNotDone();

            lone.server.link().resumeReading();
            assertThat(transmitted.get(Recorder.TIMEOUT_S, TimeUnit.SECONDS)).isTrue();
            assertThat(sharedWaitNs).isZero();
        }
    }

    @Test
    void aServerThatDoesNotAnnounceChannelsGetsNoMarks() throws Exception {
        welcome = Note.of(7, "an older welcome");
        try (Channels channels = listen()) {
            Pair lone = open(channels);
            pause(lone);

            lone.client.link().send(Note.ofBytes(1, SocketBacklog.LARGE_BYTES + 1));

            assertThat(transmit(lone.client.link()).get(Recorder.TIMEOUT_S, TimeUnit.SECONDS))
                    .isTrue();
        }
    }

    @Test
    void closingALinkEndsTheWaitForTransmission() throws Exception {
        try (Channels channels = listen(Recorder.PATIENT, ChannelOutput.WINDOW_BYTES)) {
            Pair paused = open(channels);
            Pair neighbor = open(channels);
            pause(paused);
            neighbor.client.link().send(Note.ofBytes(1, 2 * SocketBacklog.LARGE_BYTES));
            CompletableFuture<Boolean> transmitted = transmit(paused.client.link());

            paused.client.link().close("test");

            assertThat(transmitted.get(Recorder.TIMEOUT_S, TimeUnit.SECONDS)).isFalse();
        }
    }

    @Test
    void aCrowdedLinkPassesFramesByItsDataAndEachArrivesOnceAndNeverLate() throws Exception {
        int count = 3 * ServerBypass.MAX_WAITING;
        try (Channels channels = listen()) {
            Pair pair = openWithBypass(channels);
            Link<Note> link = pair.client.link();

            for (int i = 0; i < count; i += 2) {
                if (i % 100 == 0) {
                    link.send(Note.ofBytes(FILLER, SocketBacklog.LARGE_BYTES + 1));
                }
                assertThat(transmitWithSubstitute(link, Note.of(i)).get()).isTrue();
                link.send(Note.of(i + 1));
            }

            List<Long> substitutes = new ArrayList<>();
            for (long last = -1; last < count - 1; ) {
                long number = pair.server.next().number();
                if (number != FILLER && number % 2 == 0) {
                    assertThat(number).isGreaterThan(last);
                    substitutes.add(number);
                } else if (number != FILLER) {
                    last = number;
                }
            }
            assertThat(substitutes).isNotEmpty().isSorted().doesNotHaveDuplicates();
        }
    }

    @Test
    void whatABypassHasCarriedToAPausedLinkArrivesBeforeItsEnd() throws Exception {
        try (Channels channels = listen()) {
            Pair pair = openWithBypass(channels);
            Pair neighbor = open(channels); // the socket is read on, so that the server sees it end
            Link<Note> link = pair.client.link();
            pause(pair);
            link.send(Note.ofBytes(FILLER, SocketBacklog.LARGE_BYTES + 1));

            assertThat(transmitWithSubstitute(link, Note.of(4)).get()).isTrue();
            neighbor.assertWorks();
            assertThat(pair.server.notes).isEmpty();
            here.close();

            pair.server.reason();
            assertThat(pair.server.notes).extracting(Note::number).containsExactly(4L);
        }
    }

    @Test
    void aBypassThatWasFullWhileItsLinkPausedIsReadAgain() throws Exception {
        int count = 3 * ServerBypass.MAX_WAITING;
        try (Channels channels = listen();
                Socket first = welcomed(channels);
                Socket second = new Socket(InetAddress.getLoopbackAddress(), channels.port())) {
            Recorder server = serverOf(1).get();
            assertThat(server.next().text()).isEqualTo(HELLO);
            write(first, "00000012" + "8500" + "00".repeat(16));
            write(second, "00000012" + read(first));
            assertThat(read(second)).isEqualTo("830000");
            server.link().pauseReading();
            settle(server.link().loop());

            StringBuilder twins = new StringBuilder();
            for (int number = 128; number < 128 + count; number++) {
                String varint = "%02x%02x".formatted(0x80 | (number & 0x7f), number >> 7);
                twins.append("00000007" + "8400" + varint + "00" + varint);
            }
            write(second, twins.toString());
            lastId.set(2);
            open(channels).assertWorks(); // the server has had turns since
            assertThat(server.notes).isEmpty();
            server.link().resumeReading();

            for (int number = 128; number < 128 + count; number++) {
                assertThat(server.next().number()).isEqualTo(number);
            }
        }
    }

    @Test
    void aSocketWithAnUnknownKeyIsClosed() throws Exception {
        try (Channels channels = listen();
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), channels.port())) {
            socket.getOutputStream().write(HexFormat.of().parseHex("00000012" + "8500" + "5a".repeat(16)));

            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    /** Makes frames wait behind unread data, until one is transmitted although the server is paused. */
    private Pair openWithBypass(Channels channels) throws Exception {
        Pair pair = open(channels);
        Link<Note> link = pair.client.link();
        link.allowBypass();
        for (boolean passed = false; !passed; ) {
            pause(pair);
            link.send(Note.ofBytes(FILLER, SocketBacklog.LARGE_BYTES + 1));
            CompletableFuture<Boolean> transmitted = transmitWithSubstitute(link, Note.of(FILLER));
            passed = transmitted
                    .copy()
                    .completeOnTimeout(false, 300, TimeUnit.MILLISECONDS)
                    .get();
            pair.server.link().resumeReading();
            assertThat(transmitted.get()).isTrue();
        }
        link.send(Note.of(0));
        for (Note note = pair.server.next(); note.number() != 0; note = pair.server.next()) {
            assertThat(note.number()).isEqualTo(FILLER);
        }
        return pair;
    }

    private static CompletableFuture<Boolean> transmitWithSubstitute(Link<Note> link, Note substitute) {
        CompletableFuture<Boolean> transmitted = new CompletableFuture<>();
        link.whenTransmitted(
                substitute, (outcome, waitNs) -> transmitted.complete(outcome == Link.Transmission.TRANSMITTED));
        return transmitted;
    }

    /** Completes with whether a new frame was transmitted. */
    private CompletableFuture<Boolean> transmit(Link<Note> link) {
        CompletableFuture<Boolean> transmitted = new CompletableFuture<>();
        link.send(Note.of(0));
        link.whenTransmitted((outcome, waitNs) -> {
            sharedWaitNs = waitNs;
            transmitted.complete(outcome == Link.Transmission.TRANSMITTED);
        });
        return transmitted;
    }

    @Test
    void beyondTheBudgetThePausedLinkStopsItsSocketAndANewLinkTakesAnother() throws Exception {
        try (Channels channels = listen(Recorder.PATIENT, 50_000)) {
            Pair paused = open(channels);
            Pair neighbor = open(channels);
            pause(paused);
            for (int i = 0; i < 20; i++) {
                paused.client.link().send(Note.ofBytes(i, 10_000));
            }
            neighbor.client.link().send(Note.of(1, "behind them"));

            assertThat(open(channels).socket()).isNotEqualTo(paused.socket());
            assertThat(neighbor.server.notes).isEmpty();

            paused.server.link().resumeReading();
            assertThat(neighbor.server.next().text()).isEqualTo("behind them");
            for (int i = 0; i < 20; i++) {
                assertThat(paused.server.next()).isEqualTo(Note.ofBytes(i, 10_000));
            }
        }
    }

    @Test
    void aPausedLinkGetsItsFramesBeforeItsEnd() throws Exception {
        try (Channels channels = listen(Recorder.PATIENT.withLingerMs(600_000), 1 << 20)) {
            Pair paused = open(channels);
            Pair neighbor = open(channels);
            pause(paused);
            paused.client.link().closeAfter(Note.of(1, "last"), "done");
            settle(here.next());
            neighbor.assertWorks();
            assertThat(paused.client.closed).isNotDone();

            paused.server.link().resumeReading();

            assertThat(paused.server.next().text()).isEqualTo("last");
            assertThat(paused.server.reason().kind()).isEqualTo(Kind.PEER);
            assertThat(paused.client.reason()).isEqualTo(new CloseReason(Kind.LOCAL, "done"));
        }
    }

    @Test
    void aMalformedFrameEndsOnlyItsLink() throws Exception {
        try (Channels channels = listen()) {
            Pair neighbor = open(channels);
            Pair broken = open(channels);

            broken.client.link().send(Note.of(Note.POISON));

            assertThat(broken.client.next().text()).contains("could not be decoded");
            assertThat(broken.server.reason().kind()).isEqualTo(Kind.PROTOCOL_ERROR);
            neighbor.assertWorks();
        }
    }

    @Test
    void aLinkThatNeverFinishesItsHandshakeIsClosed() throws Exception {
        try (Channels channels = listen(Recorder.PATIENT.withHandshake(1_500, 1_000), 1 << 20);
                Socket socket = welcomed(channels)) {
            write(socket, "00000002" + "8101");
            assertThat(read(socket)).isEqualTo("8101");

            assertThat(read(socket)).as("the reason").startsWith("8001" + "0063");
            assertThat(read(socket)).isEqualTo("8201");
        }
    }

    @Test
    void waitingLinksFailWithTheSocketThatCannotConnect() throws Exception {
        Channels channels = listen();
        channels.close();
        List<Recorder> clients = List.of(new Recorder(), new Recorder(), new Recorder());

        clients.forEach(client -> channels.connect(here.next(), client));

        for (Recorder client : clients) {
            assertThat(client.reason().kind()).isEqualTo(Kind.CONNECT_FAILED);
        }
    }

    @Test
    void theBytesOnTheWireAreFixed() throws Exception {
        try (Channels channels = listen();
                Socket socket = welcomed(channels)) {
            write(socket, "00000003" + "81ac02"); // Open 300
            assertThat(read(socket)).isEqualTo("81ac02");
            write(socket, "0000000a" + "80ac02" + HELLO_HEX.substring(8));
            assertThat(read(socket)).isEqualTo("80ac02" + WELCOME_HEX.substring(8));
            write(socket, "00000004" + "83ac0205"); // Mark 5
            assertThat(read(socket)).isEqualTo("83ac0205");
            write(socket, "00000003" + "82ac02"); // Close
            assertThat(read(socket)).isEqualTo("82ac02");
        }
    }

    @Test
    void theServerRefusesMoreChannelsThanItsLimit() throws Exception {
        try (Channels channels = listen();
                Socket socket = welcomed(channels)) {
            for (int channel = 1; channel <= Multiplexer.MAX_CHANNELS; channel++) {
                String number = HexFormat.of().toHexDigits((byte) channel);
                write(socket, "00000002" + "81" + number);
                assertThat(read(socket)).isEqualTo((channel < Multiplexer.MAX_CHANNELS ? "81" : "82") + number);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"000000028101", "000000028200", "00000003830005", "0000000480010001", "00000003810100"})
    void aClientThatIsNotWelcomedCannotUseChannels(String hex) throws Exception {
        try (Channels channels = listen();
                Socket socket = new Socket(InetAddress.getLoopbackAddress(), channels.port())) {
            write(socket, hex);

            assertThat(read(socket)).as("the reason").startsWith("0063");
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"000000028101", "0000000480020001"})
    void aReusedOrUnknownChannelClosesTheSocket(String hex) throws Exception {
        try (Channels channels = listen();
                Socket socket = welcomed(channels)) {
            write(socket, "00000002" + "8101");
            read(socket);

            write(socket, hex);

            assertThat(socket.getInputStream().read()).isEqualTo(-1);
            assertThat(Objects.requireNonNull(accepted.get(1L)).get().reason().text())
                    .contains("unexpected frame for channel");
        }
    }

    private static Socket welcomed(Channels channels) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), channels.port());
        write(socket, HELLO_HEX);
        assertThat(read(socket)).isEqualTo(WELCOME_HEX.substring(8));
        return socket;
    }

    private static void write(Socket socket, String hex) throws IOException {
        socket.getOutputStream().write(HexFormat.of().parseHex(hex));
    }

    private static String read(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return HexFormat.of().formatHex(in.readNBytes(in.readInt()));
    }
}

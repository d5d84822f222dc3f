package io.corduroy.scale.isolation;

import static io.corduroy.scale.isolation.Target.size;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.protocol.AdminVerb;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The inputs that AMQP, STOMP and Core have in common: messages of unknown length, and clients that stall or leave. */
abstract class StreamSocketInputs implements Catalogue {
    /** A sixteenth of the server's heap. */
    static final int LARGEST_BYTES = 8 << 20;

    static final int MANY = size(20_000, 200_000);
    static final String CROWDED = "for the server's heap";

    private int queues;

    interface Work {
        void run(Target target) throws Exception;
    }

    abstract String protocol();

    abstract InetSocketAddress address(Target target);

    /** Logs in and sends messages, without waiting for a response. */
    abstract ByteBuffer script(String queue, int messages, int bodyBytes);

    /** Logs in and opens browsers with unlimited credit. */
    abstract ByteBuffer browsers(String queue, int count);

    /** Logs in and sends the smallest frames that have a response. */
    abstract ByteBuffer echoes(int count);

    /** Nearly the largest frame that is read before the login. */
    abstract ByteBuffer largestLogin();

    /** Sends and receives a message. The bystander does not share the listener's loops and budgets, but this client does. */
    abstract void requireService(Target target, int bodyBytes) throws IOException;

    abstract List<CostlyInput> ownInputs();

    @Override
    public List<CostlyInput> inputs() {
        return Stream.concat(
                        Stream.of(
                                input("", "the largest messages at once", this::largest),
                                input("", "stalled uploads", this::stalled),
                                input("", "abandoned uploads", this::abandoned),
                                input("", "a script that leaves without waiting", this::hasty),
                                input("", "consumers that do not read", this::deaf)
                                        .spoilingServer(),
                                input("", "responses that are not read", this::unreadResponses),
                                input("", "logins that never finish", this::logins),
                                input("", "scripts that leave a full queue", this::blocked)
                                        .spoilingServer()),
                        ownInputs().stream())
                .toList();
    }

    final CostlyInput input(String frames, String what, Work work) {
        return CostlyInput.of(
                (protocol() + " " + frames).strip() + ": " + what,
                frames.isEmpty() ? Set.of() : Set.of(frames.split(" ", -1)),
                target -> {
                    work.run(target);
                    requireService(target, 100_000);
                    return "served";
                });
    }

    final Peer.Crowd<Peer> crowd(Target target, int count) throws Exception {
        return new Peer.Crowd<>(count, () -> new Peer(address(target)));
    }

    private static ByteBuffer unfinished(ByteBuffer frames) {
        return frames.limit(frames.limit() - 1);
    }

    private void largest(Target target) throws Exception {
        AdminCalls.inParallel(16, size(16, 32), number -> requireService(target, LARGEST_BYTES));
    }

    private void stalled(Target target) throws Exception {
        int logged = target.log().length();
        try (Peer.Crowd<Peer> crowd = crowd(target, 2)) {
            crowd.stuff(unfinished(script("unfinished", 1, LARGEST_BYTES)));
            requireService(target, LARGEST_BYTES);
            target.awaitLog("has stalled within a message", logged);
        }
    }

    private void abandoned(Target target) throws Exception {
        ByteBuffer upload = unfinished(script("unfinished", 1, LARGEST_BYTES));
        for (int i = 0; i < 30; i++) {
            try (Peer peer = new Peer(address(target))) {
                assertThat(peer.write(upload)).isTrue();
                peer.endOutput();
                peer.skipToEnd();
            }
        }
    }

    private void hasty(Target target) throws Exception {
        fill(target, size(20_000, 100_000), 1);
        fill(target, 1_200, 1, "max-messages", "1", "overflow", "block"); // fits into the TCP window
    }

    /** Returns the name of a new queue with so many messages. */
    final String fill(Target target, int messages, int bodyBytes, String... settings) throws Exception {
        String queue = protocol() + ++queues;
        try (AdminCalls calls = new AdminCalls(target);
                Peer peer = new Peer(address(target))) {
            calls.must(
                    AdminVerb.QUEUE_CREATE,
                    Stream.concat(Stream.of("name", queue), Stream.of(settings)).toArray(String[]::new));
            assertThat(peer.write(script(queue, messages, bodyBytes))).isTrue();
            peer.endOutput();
            Await.until(
                    "all messages are stored",
                    60_000,
                    () -> String.valueOf(messages)
                            .equals(calls.must(AdminVerb.QUEUE_STAT, "name", queue)
                                    .get(0)
                                    .get("messages")));
        }
        return queue;
    }

    private void deaf(Target target) throws Exception {
        neverRead(target, size(150, 300), browsers(fill(target, 40, 400_000), 12));
    }

    private void unreadResponses(Target target) throws Exception {
        neverRead(target, size(6, 10), echoes(300_000));
    }

    private void neverRead(Target target, int clients, ByteBuffer frames) throws Exception {
        int logged = target.log().length();
        try (Peer.Crowd<Peer> crowd = crowd(target, clients)) {
            crowd.peers.forEach(peer -> new Thread(() -> peer.write(frames)).start());
            target.awaitLog("the memory for unsent", logged);
            requireService(target, 1_000); // a large message may have to wait now
        }
    }

    private void logins(Target target) throws Exception {
        try (Peer.Crowd<Peer> crowd = crowd(target, size(400, 5_000))) {
            crowd.stuff(unfinished(largestLogin()));
            requireService(target, 100_000);
        }
        try (Peer silent = new Peer(address(target))) {
            silent.skipToEnd();
        }
    }

    /** What the kernel has buffered reaches the server when they disconnect. */
    private void blocked(Target target) throws Exception {
        try (AdminCalls calls = new AdminCalls(target)) {
            calls.must(AdminVerb.QUEUE_CREATE, "name", "full", "max-messages", "1", "overflow", "block");
        }
        for (int round = 0; round < size(2, 4); round++) {
            try (Peer.Crowd<Peer> crowd = crowd(target, 200)) {
                crowd.stuff(script("full", 50, 10_000));
            }
        }
        requireService(target, 1_000);
    }
}

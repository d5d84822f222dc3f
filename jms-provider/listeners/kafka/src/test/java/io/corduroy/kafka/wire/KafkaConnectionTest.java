package io.corduroy.kafka.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.access.AccessPolicy;
import io.corduroy.broker.access.LoginTable;
import io.corduroy.kafka.api.ApiTable;
import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.MemoryBudget;
import io.corduroy.kafka.api.RequestMemory;
import io.corduroy.protocol.codec.ProtocolCodec;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.MessageBatch;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.server.access.NodeAccess;
import io.corduroy.server.cluster.Topology;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.heap.Heap;
import io.corduroy.server.link.ClientAcceptor;
import io.corduroy.server.link.LinkContext;
import io.corduroy.server.listener.ListenerContext;
import io.corduroy.server.listener.UserLinks;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.partition.ClientLogin;
import io.corduroy.server.partition.ClientPort;
import io.corduroy.server.partition.PartitionAcceptor;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.RefusalLog;
import io.corduroy.transport.SocketLimit;
import io.corduroy.transport.budget.BufferBudget;
import io.corduroy.transport.budget.MemoryPool;
import io.corduroy.transport.loop.Cancellable;
import io.corduroy.transport.loop.Loop;
import io.corduroy.transport.loop.Loops;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A connection with a stalled request, a disconnected client or a stopping node, on a loop that the test runs. */
class KafkaConnectionTest {
    private static final int BUDGET_BYTES = 1 << 20;
    private static final short VERSION = 8;

    private final Loops unused = Loops.start("unused", 1);
    private final ManualLoop loop = new ManualLoop();
    private final ApiTable apis = new ApiTable(Heap.ofProcess());
    private final Socket socket = new Socket();
    private final MemoryBudget budget = new MemoryBudget(MemoryPool.alone(BUDGET_BYTES));
    private final NodeAccess access = new NodeAccess();
    private final ListenerContext context = context();

    @AfterEach
    void stopLoops() {
        unused.close();
    }

    @Test
    void aProduceThatWaitsForTheLogKeepsItsConnection() {
        stall(new ProduceRequestData().setAcks((short) -1));

        assertThat(socket.closeReason).isEmpty();
    }

    @Test
    void aProduceThatWaitsForItsRateLimitLosesIt() {
        access.offer(
                new AccessPolicy(1, true, List.of(new AccessPolicy.Entry("anonymous", "rate", "1")), LoginTable.NONE));

        stall(new ProduceRequestData().setAcks((short) -1));

        assertThat(socket.closeReason).contains("stalled");
    }

    @Test
    void aLookUpThatWaitsForALeaderKeepsItsConnection() {
        stall(new MetadataRequestData());

        assertThat(socket.closeReason).isEmpty();
    }

    @Test
    void largeRequestsWaitForMemoryInTheirOrderAndNotForAClientThatHasLeft() {
        List<Integer> started = new ArrayList<>();
        CompletableFuture<ApiMessage> response = new CompletableFuture<>();
        apis.add(ApiKeys.FETCH, VERSION, VERSION, FetchRequestData.class, (call, request) -> {
            started.add(request.minBytes());
            return response;
        });
        List<Socket> sockets = List.of(socket, new Socket(), new Socket(), new Socket(), new Socket());
        List<KafkaConnection> connections = sockets.stream().map(this::connect).toList();
        for (int i = 0; i < sockets.size(); i++) {
            FetchRequestData.FetchTopic topic = new FetchRequestData.FetchTopic()
                    .setPartitions(Collections.nCopies(5_000, new FetchRequestData.FetchPartition()));
            connections
                    .get(i)
                    .onFrame(
                            sockets.get(i),
                            frame(new FetchRequestData().setMinBytes(i).setTopics(List.of(topic))));
            loop.runTasks();
        }
        loop.passSeconds(10);
        assertThat(sockets).allMatch(Socket::isOpen);
        assertThat(started).containsExactly(0);

        connections.get(1).onClosed(sockets.get(1), new CloseReason(CloseReason.Kind.PEER, "gone"));
        sockets.get(2).writable = false;
        response.complete(new FetchResponseData());
        loop.runTasks();
        sockets.get(2).writable = true;
        connections.get(2).onWritable(sockets.get(2));

        assertThat(started).containsExactly(0, 3, 4, 2);
    }

    @Test
    void aLongPollLosesIt() {
        stall(new FetchRequestData());

        assertThat(socket.closeReason).contains("stalled");
    }

    @Test
    void whatADisconnectedClientHasSentRunsInOrderInSlicesAndWithinItsBudget() {
        List<Integer> handled = new ArrayList<>();
        apis.add(ApiKeys.PRODUCE, VERSION, VERSION, ProduceRequestData.class, (call, request) -> {
            handled.add(request.timeoutMs());
            return CompletableFuture.completedFuture(new ProduceResponseData());
        });
        KafkaConnection connection = connect();
        connection.onFrame(socket, frame(new ProduceRequestData().setTimeoutMs(0)));
        loop.runTasks();

        socket.writable = false;
        for (int i = 1; i < 20_000; i++) { // the transport delivers all held input, although reading is paused
            connection.onFrame(socket, frame(new ProduceRequestData().setTimeoutMs(i)));
        }
        connection.onClosed(socket, new CloseReason(CloseReason.Kind.PEER, "gone"));
        int inOneTurn = handled.size();
        loop.runTasks();

        assertThat(inOneTurn).isLessThan(1_000);
        assertThat(handled.size()).isBetween(BUDGET_BYTES / 200, BUDGET_BYTES / 80);
        assertThat(handled).isEqualTo(IntStream.range(0, handled.size()).boxed().toList());
        assertThat(socket.closeReason).isEqualTo("closed by the client");
    }

    @Test
    void theStalledRequestsOfADisconnectedClientAreRejectedWithTheirReason() {
        apis.add(
                ApiKeys.PRODUCE,
                VERSION,
                VERSION,
                ProduceRequestData.class,
                (call, request) -> new CompletableFuture<>());
        KafkaConnection connection = connect();
        connection.onFrame(socket, frame(new ProduceRequestData()));
        loop.runTasks();
        connection.onClosed(socket, new CloseReason(CloseReason.Kind.PEER, "gone"));

        loop.passSeconds(10);
        assertThat(socket.closeReason).isEmpty();
        loop.passSeconds(30);

        assertThat(socket.closeReason).contains("Produce requests are discarded");
    }

    /** Without the response, a producer that is not idempotent stores its batch again on the next leader. */
    @Test
    void aStoppingNodeWritesItsQueuedResponses() {
        apis.add(
                ApiKeys.PRODUCE,
                VERSION,
                VERSION,
                ProduceRequestData.class,
                (call, request) -> CompletableFuture.completedFuture(new ProduceResponseData()));

        stopAfter(new ProduceRequestData().setAcks((short) -1));

        assertThat(socket.queued).hasSize(1);
    }

    /** Some of its partitions may have stored their batches. */
    @Test
    void anInterruptedProduceGetsItsResponseAndNothingStartsBehindIt() {
        apis.add(
                ApiKeys.PRODUCE,
                VERSION,
                VERSION,
                ProduceRequestData.class,
                (call, request) -> untilTheEnd(call, new ProduceResponseData()));

        stopAfter(
                new ProduceRequestData().setAcks((short) -1),
                new FetchRequestData(),
                new ProduceRequestData().setAcks((short) -1));

        assertThat(socket.queued).hasSize(1);
    }

    /** Admin clients retry after a disconnection, but not after every error. */
    @Test
    void anotherInterruptedRequestIsOnlyDisconnected() {
        apis.add(
                ApiKeys.FETCH,
                VERSION,
                VERSION,
                FetchRequestData.class,
                (call, request) -> untilTheEnd(call, new FetchResponseData()));

        stopAfter(new FetchRequestData());

        assertThat(socket.queued).isEmpty();
    }

    private static CompletableFuture<ApiMessage> untilTheEnd(Call call, ApiMessage response) {
        return call.session().request(1, id -> new ClientFrame.Drain(1, id, 1)).thenApply(failed -> response);
    }

    private void stopAfter(ApiMessage... requests) {
        KafkaConnection connection = connect();
        for (ApiMessage request : requests) {
            connection.onFrame(socket, frame(request));
        }
        loop.runTasks();
        context.acceptor().close();
        loop.runTasks();
        assertThat(socket.closeReason).contains("shutting down");
    }

    /** The request holds all memory for batches and never completes. */
    private void stall(ApiMessage request) {
        apis.add(ApiKeys.forId(request.apiKey()), VERSION, VERSION, ApiMessage.class, (call, any) -> append(call));
        connect().onFrame(socket, frame(request));
        loop.runTasks();
        assertThat(loop.dueWithin(10)).as("the watch for a stall").isNotEmpty();
        loop.passSeconds(10);
    }

    private KafkaConnection connect() {
        return connect(socket);
    }

    private KafkaConnection connect(Socket link) {
        return new KafkaConnection(
                context,
                apis,
                budget,
                new RequestMemory.Budgets(
                        new BufferBudget(BUDGET_BYTES, BUDGET_BYTES),
                        budget,
                        budget,
                        new MemoryBudget(MemoryPool.alone(BUDGET_BYTES))),
                new RefusalLog(),
                link);
    }

    private static KafkaFrame frame(ApiMessage request) {
        RequestHeader header = new RequestHeader(ApiKeys.forId(request.apiKey()), VERSION, "client", 1);
        return new KafkaFrame(List.of(RequestUtils.serialize(header.data(), header.headerVersion(), request, VERSION)));
    }

    private static CompletableFuture<ApiMessage> append(Call call) {
        ByteBuffer messages = ByteBuffer.allocate(100 * (MessageBatch.ENTRY_HEAD_BYTES + 1));
        while (messages.hasRemaining()) {
            MessageBatch.put(messages, 0, ByteBuffer.allocate(1));
        }
        call.memory().holdConverted(2 * BUDGET_BYTES);
        return call.session()
                .request(1, id -> new ClientFrame.Append(1, id, 1, -1, 0, 0, messages.flip(), false, false))
                .thenCompose(response -> new CompletableFuture<>());
    }

    private ListenerContext context() {
        MetadataImage image = new MetadataImage(1, List.of(new MetadataImage.PartitionInfo(1, 1, "", 1, 1)));
        ClientAcceptor acceptor = new ClientAcceptor(
                new LinkContext(
                        1,
                        ProtocolCodec.ofServer(BUDGET_BYTES),
                        () -> image,
                        Optional::empty,
                        LinkContext.ClusterAcceptor.NONE,
                        List.of(new SlowPartition()),
                        Authenticator.ANYBODY,
                        false,
                        BUDGET_BYTES,
                        BUDGET_BYTES,
                        BUDGET_BYTES,
                        0,
                        false),
                10,
                Heap.ofProcess());
        acceptor.limitWith(access);
        return new ListenerContext(
                NodeConfig.defaults(),
                unused,
                LinkOptions.defaults(),
                acceptor,
                Authenticator.ANYBODY,
                new Topology(1, "", () -> image, Optional.empty()),
                Map::of,
                System::currentTimeMillis,
                SocketLimit.none(),
                new UserLinks(1, acceptor, Authenticator.ANYBODY),
                new BufferBudget(BUDGET_BYTES, BUDGET_BYTES),
                (node, name, arguments) -> CompletableFuture.completedFuture(List.of()),
                new ConcurrentHashMap<>());
    }

    /** Responds only to Attach. */
    private final class SlowPartition implements PartitionAcceptor {
        private @Nullable ClientPort port;

        @Override
        public int number() {
            return 1;
        }

        @Override
        public Loop loop() {
            return loop;
        }

        @Override
        public void connect(ClientLogin client, ClientPort connected) {
            port = connected;
        }

        @Override
        public void execute(ClientInstanceId client, ClientFrame.Command command) {
            if (port != null && command instanceof ClientFrame.Attach attach) {
                port.send(new ServerFrame.Attached(1, attach.requestId(), 1, false, 1));
            }
        }

        @Override
        public void onWritable(ClientInstanceId client) {}

        @Override
        public void disconnect(ClientInstanceId client, ClientPort left, boolean orderly) {}
    }

    private static final class ManualLoop implements Loop {
        private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();

        private final List<Timer> timers = new ArrayList<>();

        private record Timer(long delayMs, Runnable task) {}

        void runTasks() {
            while (!tasks.isEmpty()) {
                tasks.remove().run();
            }
        }

        /** The timers whose delay is at most that long. */
        List<Timer> dueWithin(int seconds) {
            return timers.stream()
                    .filter(timer -> timer.delayMs() <= seconds * 1_000L)
                    .toList();
        }

        void passSeconds(int seconds) {
            List<Timer> due = dueWithin(seconds);
            timers.removeAll(due);
            due.forEach(timer -> tasks.add(timer.task()));
            runTasks();
        }

        @Override
        public boolean inLoop() {
            return true;
        }

        @Override
        public void execute(Runnable task) {
            tasks.add(task);
        }

        @Override
        public Cancellable schedule(long delayMs, Runnable task) {
            Timer timer = new Timer(delayMs, task);
            if (delayMs == 0) {
                tasks.add(task);
            } else {
                timers.add(timer);
            }
            return () -> timers.remove(timer);
        }

        @Override
        public void atEndOfTurn(Runnable task) {
            tasks.add(task);
        }
    }

    private final class Socket implements Link<KafkaFrame> {
        private final List<KafkaFrame> queued = new ArrayList<>();
        private String closeReason = "";
        private boolean writable = true;

        @Override
        public Loop loop() {
            return loop;
        }

        @Override
        public String peer() {
            return "127.0.0.1:1";
        }

        @Override
        public boolean isOpen() {
            return closeReason.isEmpty();
        }

        @Override
        public void send(KafkaFrame frame) {
            queued.add(frame);
        }

        @Override
        public boolean isWritable() {
            return writable;
        }

        @Override
        public void pauseReading() {}

        @Override
        public void resumeReading() {}

        @Override
        public void raiseFrameLimit() {}

        @Override
        public void setReadIdle(int silenceMs) {}

        @Override
        public void close(String reason) {
            queued.clear();
            closeReason = reason;
        }

        @Override
        public void closeAfterQueued(String reason) {
            closeReason = reason;
        }

        @Override
        public void closeAfter(KafkaFrame lastFrame, String reason) {
            close(reason);
        }
    }
}

package io.corduroy.client.engine;

import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.FrameType;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.BranchState;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.ProtocolVersion;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A broker of one partition and one lane per destination in memory, the network to it, and the application behind the engine. Frames wait
 * in two queues until {@link #run}; the link can be cut at any of them, and what was in flight is lost with it.
 */
public final class BrokerTwin extends RecordingOutbox {

    static final long LOG_ID = 77;

    /** Small, so that a large message is small. */
    static final int CHUNK_BYTES = 1_000;

    /** A stored message. */
    static final class Stored {
        final int destinationId;
        final String text;
        final long producer;
        final long sequence;
        ByteBuffer bytes = ByteBuffer.allocate(0);
        List<ByteBuffer> chunks = List.of();
        int takenBy;
        int deliveries;
        boolean acknowledged;
        boolean persistent = true;

        Stored(int destinationId, String text, long producer, long sequence) {
            this.destinationId = destinationId;
            this.text = text;
            this.producer = producer;
            this.sequence = sequence;
        }
    }

    private static final class Open {
        final int destinationId;
        final boolean durable;
        long credit;
        boolean connected = true;

        Open(int destinationId, boolean durable, long credit) {
            this.destinationId = destinationId;
            this.durable = durable;
            this.credit = credit;
        }
    }

    private static final class Transaction {
        final List<Stored> sends = new ArrayList<>();
        final List<Stored> acknowledged = new ArrayList<>();
    }

    public final ClientEngine engine;
    public long nowMs = 1_000;

    /** The response to an administrative request. */
    public Function<ClientFrame.Admin, List<Map<String, String>>> adminRows =
            command -> List.of(Map.of("verb", command.verb()));

    // The network
    private @Nullable Consumer<ServerFrame> responses;
    final List<ClientFrame> received = new ArrayList<>();
    Predicate<ClientFrame> cutBefore = frame -> false;
    public Predicate<ClientFrame> cutAfter = frame -> false;

    /** The frames that get no response. */
    Predicate<ClientFrame> ignores = frame -> false;

    boolean unreachable;
    Optional<ServerFrame.Refused> refusal = Optional.empty();
    /** How many more are refused. */
    int refusalsLeft = Integer.MAX_VALUE;

    Predicate<ClientFrame.Send> rejects = send -> false;
    ErrorCode rejectionCode = ErrorCode.RESOURCE_EXHAUSTED;
    String rejectionText = "full";
    boolean refusesAcknowledgments;
    /** Whether the response to closing a consumer is delayed, as with slow replicas. */
    boolean closesInSilence;
    /** Whether branches are prepared too late: an operator has rolled them back. */
    boolean hasDecidedBranches;

    /** Whether the next message whose body is fetched goes back instead, as after a grace period. */
    public volatile boolean takesBackDuringFetch;

    // The broker
    final TreeMap<Long, Stored> messages = new TreeMap<>();
    private long nextMessage;
    private long epoch = 1;
    /** How many partitions there are; they differ in nothing but their numbers. */
    int partitions = 1;
    /** The one that messages are delivered from. */
    int number = 1;

    private final Set<Integer> known = new HashSet<>();
    private final Map<String, Integer> destinations = new HashMap<>();
    private final Map<Integer, Long> producers = new HashMap<>();
    private final Map<Long, Long> lastSequences = new HashMap<>();
    private long nextProducer = 1;
    private final Map<Integer, Open> consumers = new HashMap<>();
    private final Map<Long, Transaction> transactions = new HashMap<>();
    private final Set<Long> committed = new HashSet<>();
    private final Map<Long, TreeMap<Integer, ByteBuffer>> chunks = new HashMap<>();
    private Set<Stored> claimed = new HashSet<>();

    public BrokerTwin() {
        this(config(60_000));
    }

    BrokerTwin(EngineConfig config) {
        engine = new ClientEngine(config, this, new SplittableRandom(1));
    }

    static EngineConfig config(long reconnectTimeoutMs) {
        return new EngineConfig(
                new io.corduroy.protocol.value.ClientInstanceId(1, 2),
                List.of("a:1", "b:2"),
                "",
                "",
                "",
                10_000,
                true,
                "test",
                1,
                reconnectTimeoutMs,
                10,
                1_000);
    }

    /** Runs the network until nothing is under way; time passes as far as the engine waits for it, up to a bound. */
    public void run() {
        for (int step = 0; step < 100_000; step++) {
            engine.onTurnEnd();
            if (!toBroker.isEmpty()) {
                ClientFrame frame = toBroker.remove();
                if (cutBefore.test(frame)) {
                    cut();
                } else if (!ignores.test(frame)) {
                    received.add(frame);
                    execute(frame);
                    dispatch();
                    if (cutAfter.test(frame)) {
                        cut();
                    }
                }
            } else if (!toClient.isEmpty()) {
                engine.onFrame(link, toClient.remove(), nowMs);
            } else if (pendingConnect) {
                pendingConnect = false;
                if (unreachable) {
                    engine.onLinkClosed(link, "refused", nowMs);
                } else {
                    open = true;
                    engine.onLinkOpened(link);
                }
            } else if (wakeAtMs != Long.MAX_VALUE) {
                nowMs = Math.max(nowMs, wakeAtMs);
                wakeAtMs = Long.MAX_VALUE;
                engine.onTimer(nowMs);
            } else {
                return;
            }
        }
        throw new AssertionError("the engine and the broker never come to rest");
    }

    void cut() {
        open = false;
        toBroker.clear();
        toClient.clear();
        consumers.values().forEach(consumer -> consumer.connected = false);
        claimed = new HashSet<>();
        engine.onLinkClosed(link, "cut", nowMs);
    }

    /** As a kill does, or another leader; what was in memory only is lost with the epoch. */
    void restart() {
        epoch++;
        messages.values().removeIf(message -> !message.persistent || !isDurable(message.takenBy));
        transactions.values().forEach(tx -> tx.sends.removeIf(stored -> !stored.persistent));
        transactions.values().forEach(tx -> tx.acknowledged.removeIf(stored -> !isDurable(stored.takenBy)));
        chunks.clear();
        cut();
    }

    private boolean isDurable(int consumerId) {
        Open consumer = consumers.get(consumerId);
        return consumer == null || consumer.durable;
    }

    /** As after the grace period. */
    void forget() {
        known.clear();
        producers.clear();
        consumers.clear();
        transactions.clear();
        destinations.clear();
        messages.values().forEach(message -> message.takenBy = 0);
    }

    List<String> texts() {
        return messages.values().stream().map(message -> message.text).toList();
    }

    List<String> unacknowledged() {
        return messages.values().stream()
                .filter(message -> !message.acknowledged)
                .map(message -> message.text)
                .toList();
    }

    long sent(Class<? extends ClientFrame> type) {
        return received.stream().filter(type::isInstance).count();
    }

    private void dispatch() {
        for (Map.Entry<Integer, Open> entry : consumers.entrySet()) {
            Open consumer = entry.getValue();
            for (Map.Entry<Long, Stored> message : messages.entrySet()) {
                Stored stored = message.getValue();
                if (consumer.connected
                        && consumer.credit > 0
                        && stored.destinationId == consumer.destinationId
                        && stored.takenBy == 0
                        && !stored.acknowledged) {
                    consumer.credit--;
                    stored.takenBy = entry.getKey();
                    stored.deliveries++;
                    claimed.add(stored);
                    response(new ServerFrame.Deliver(
                            number,
                            entry.getKey(),
                            stored.persistent ? 4 : 14,
                            message.getKey(),
                            stored.deliveries,
                            stored.producer,
                            stored.sequence,
                            0,
                            0,
                            0,
                            stored.chunks.stream()
                                    .mapToLong(ByteBuffer::remaining)
                                    .sum(),
                            stored.chunks.size(),
                            Origin.HERE,
                            stored.bytes,
                            ServerFrame.Deliver.SAME_LANE,
                            false,
                            false));
                }
            }
        }
    }

    private void response(ServerFrame frame) {
        if (responses != null) {
            responses.accept(frame);
        } else if (open) {
            toClient.add(frame);
        }
    }

    /** Handles a frame from another client; the responses go to the link set by {@link #responseTo}. */
    public void handle(ClientFrame frame) {
        received.add(frame);
        execute(frame);
        dispatch();
    }

    /** Sends all responses to a link instead of the embedded engine. */
    public void responseTo(Consumer<ServerFrame> link) {
        responses = link;
    }

    private void done(ClientFrame.Command command, long requestId) {
        response(new ServerFrame.Done(command.partition(), requestId));
    }

    // What the broker does with frames

    private void execute(ClientFrame frame) {
        switch (FrameType.of(frame)) {
            case HELLO -> onHello();
            case BYE -> onBye();
            case ATTACH -> onAttach((ClientFrame.Attach) frame);
            case RESUMED -> onResumed((ClientFrame.Resumed) frame);
            case OPEN_DESTINATION -> onOpenDestination((ClientFrame.OpenDestination) frame);
            case OPEN_PRODUCER -> onOpenProducer((ClientFrame.OpenProducer) frame);
            case SEND -> onSend((ClientFrame.Send) frame);
            case AWAIT_ROOM -> onAwaitRoom((ClientFrame.AwaitRoom) frame);
            case SEND_CHUNK -> onSendChunk((ClientFrame.SendChunk) frame);
            case OPEN_CONSUMER -> onOpenConsumer((ClientFrame.OpenConsumer) frame);
            case CREDIT -> onCredit((ClientFrame.Credit) frame);
            case SUSPEND -> onSuspend((ClientFrame.Suspend) frame);
            case DRAIN -> onDrain((ClientFrame.Drain) frame);
            case CLOSE_CONSUMER -> onCloseConsumer((ClientFrame.CloseConsumer) frame);
            case CLOSE_SESSION -> onCloseSession((ClientFrame.CloseSession) frame);
            case ACKNOWLEDGE -> onAcknowledge((ClientFrame.Acknowledge) frame);
            case RELEASE -> onRelease((ClientFrame.Release) frame);
            case FETCH_CHUNK -> onFetchChunk((ClientFrame.FetchChunk) frame);
            case COMMIT -> onCommit((ClientFrame.Commit) frame);
            case ROLLBACK -> onRollback((ClientFrame.Rollback) frame);
            case PREPARE -> onPrepare((ClientFrame.Prepare) frame);
            case PREPARE_BRANCH -> onPrepareBranch((ClientFrame.PrepareBranch) frame);
            case DECIDE_BRANCH -> onDecideBranch((ClientFrame.DecideBranch) frame);
            case RECOVER_BRANCHES -> onRecoverBranches((ClientFrame.RecoverBranches) frame);
            case FORGET_BRANCH -> onForgetBranch((ClientFrame.ForgetBranch) frame);
            case UNSUBSCRIBE -> onUnsubscribe((ClientFrame.Unsubscribe) frame);
            case GROUP_CALL -> onGroupCall((ClientFrame.GroupCall) frame);
            case ADMIN -> onAdmin((ClientFrame.Admin) frame);
            case SEND_RUN -> ((ClientFrame.SendRun) frame).sends().forEach(this::onSend);
            case REAUTHENTICATE, MIRROR_CALL, READ, FIND_OFFSET ->
                throw new UnsupportedOperationException(frame.toString());
            default -> {}
        }
    }

    private void onHello() {
        if (refusal.isPresent()) {
            response(refusal.get());
            refusal = --refusalsLeft > 0 ? refusal : Optional.empty();
            return;
        }
        MetadataImage image = new MetadataImage(
                1,
                IntStream.rangeClosed(1, partitions)
                        .mapToObj(number -> new MetadataImage.PartitionInfo(number, 1, "", 1, LOG_ID))
                        .toList());
        response(new ServerFrame.Welcome(
                ProtocolVersion.NEWEST,
                1,
                image,
                4 << 20,
                1 << 30,
                CHUNK_BYTES,
                CHUNK_BYTES,
                10_000,
                "",
                false,
                0,
                1_024,
                false));
    }

    private void onBye() {
        open = false;
    }

    private void onAttach(ClientFrame.Attach command) {
        boolean knownBefore = !known.add(command.partition());
        response(new ServerFrame.Attached(command.partition(), command.requestId(), epoch, knownBefore, 1));
    }

    private void onResumed(ClientFrame.Resumed command) {
        for (Stored message : messages.values()) {
            if (message.takenBy != 0 && !claimed.contains(message) && !inTransaction(message)) {
                message.takenBy = 0;
            }
        }
        done(command, command.requestId());
    }

    private boolean inTransaction(Stored message) {
        return transactions.values().stream().anyMatch(tx -> tx.acknowledged.contains(message));
    }

    private void onOpenDestination(ClientFrame.OpenDestination command) {
        if (command.destination().name().equals("missing")) {
            response(new ServerFrame.Failed(
                    command.partition(), command.requestId(), ErrorCode.DESTINATION_UNKNOWN, "no such queue"));
            return;
        }
        int id = destinations.computeIfAbsent(command.destination().name(), name -> name.hashCode() & 0xffff);
        response(new ServerFrame.DestinationOpened(command.partition(), command.requestId(), id, Map.of()));
    }

    private void onOpenProducer(ClientFrame.OpenProducer command) {
        long number =
                producers.computeIfAbsent(100 * command.partition() + command.sessionId(), session -> nextProducer++);
        response(new ServerFrame.ProducerOpened(
                command.partition(), command.requestId(), number, lastSequences.getOrDefault(number, 0L)));
    }

    private void onSend(ClientFrame.Send command) {
        if (rejects.test(command)) {
            response(new ServerFrame.SendRejected(
                    command.partition(), command.producer(), command.sequence(), rejectionCode, rejectionText));
            return;
        }
        if (!producers.containsValue(command.producer())) {
            throw new AssertionError("sent under a number that is not known: " + command);
        }
        if (command.sequence() > lastSequences.getOrDefault(command.producer(), 0L)) {
            lastSequences.put(command.producer(), command.sequence());
            Stored stored = new Stored(
                    command.destinationId(), Texts.decode(command.message()), command.producer(), command.sequence());
            stored.bytes = copy(command.message());
            stored.persistent = command.persistent();
            stored.chunks = List.copyOf(
                    chunks.getOrDefault(command.sequence(), new TreeMap<>()).values());
            if (stored.chunks.size() != command.chunks()) {
                throw new AssertionError("pieces are missing: " + command);
            }
            if (command.transaction() == 0) {
                messages.put(nextMessage++, stored);
            } else {
                transaction(command.transaction()).sends.add(stored);
            }
        }
        response(new ServerFrame.SendConfirmed(
                command.partition(), command.producer(), command.sequence(), command.sequence()));
    }

    private static ByteBuffer copy(ByteBuffer bytes) {
        return ByteBuffer.allocate(bytes.remaining()).put(bytes.duplicate()).flip();
    }

    private Transaction transaction(long number) {
        return transactions.computeIfAbsent(number, any -> new Transaction());
    }

    private void onAwaitRoom(ClientFrame.AwaitRoom command) {
        done(command, command.requestId());
    }

    private void onSendChunk(ClientFrame.SendChunk command) {
        chunks.computeIfAbsent(command.sequence(), sequence -> new TreeMap<>())
                .put(command.chunk(), copy(command.bytes()));
        response(new ServerFrame.ChunkConfirmed(
                command.partition(), command.producer(), command.sequence(), command.chunk()));
    }

    private void onOpenConsumer(ClientFrame.OpenConsumer command) {
        if (command.selector().equals("broken")) {
            response(new ServerFrame.Failed(
                    command.partition(), command.requestId(), ErrorCode.INVALID_SELECTOR, "column 1"));
            return;
        }
        consumers.put(
                command.consumerId(),
                new Open(command.destinationId(), command.subscription().kind().isDurable(), command.credit()));
        for (Stored message : named(command.held())) {
            if (!message.acknowledged && (message.takenBy == 0 || message.takenBy == command.consumerId())) {
                message.takenBy = command.consumerId();
                claimed.add(message);
            }
        }
        done(command, command.requestId());
    }

    private List<Stored> named(List<LaneRange> ranges) {
        List<Stored> found = new ArrayList<>();
        for (LaneRange range : ranges) {
            found.addAll(messages.subMap(range.firstSequence(), true, range.lastSequence(), true)
                    .values());
        }
        return found;
    }

    private void onCredit(ClientFrame.Credit command) {
        Open consumer = consumers.get(command.consumerId());
        if (consumer == null) {
            throw new AssertionError("credit for a consumer that is not open: " + command);
        }
        consumer.credit += command.add();
    }

    private void onSuspend(ClientFrame.Suspend command) {
        Objects.requireNonNull(consumers.get(command.consumerId())).credit = 0;
        response(new ServerFrame.Recall(command.partition(), command.consumerId()));
    }

    private void onDrain(ClientFrame.Drain command) {
        dispatch();
        response(new ServerFrame.Drained(command.partition(), command.requestId(), command.consumerId()));
    }

    private void onCloseConsumer(ClientFrame.CloseConsumer command) {
        consumers.remove(command.consumerId());
        List<Stored> kept = named(command.kept());
        for (Stored message : messages.values()) {
            boolean held = message.takenBy == command.consumerId() && !message.acknowledged && !inTransaction(message);
            if (held && !kept.contains(message)) {
                message.takenBy = 0;
                message.deliveries--;
            }
        }
        if (!closesInSilence) {
            done(command, command.requestId());
        }
    }

    private void onCloseSession(ClientFrame.CloseSession command) {
        messages.values().forEach(message -> message.takenBy = 0);
        done(command, command.requestId());
    }

    private void onAcknowledge(ClientFrame.Acknowledge command) {
        if (refusesAcknowledgments) {
            response(new ServerFrame.Failed(
                    command.partition(), command.requestId(), ErrorCode.DELIVERY_UNKNOWN, "others have them"));
            return;
        }
        for (Stored message : named(command.ranges())) {
            if (command.transaction() == 0) {
                message.acknowledged = true;
            } else if (!transaction(command.transaction()).acknowledged.contains(message) && !message.acknowledged) {
                transaction(command.transaction()).acknowledged.add(message);
            }
        }
        done(command, command.requestId());
    }

    private void onRelease(ClientFrame.Release command) {
        for (Stored message : named(command.ranges())) {
            if (message.takenBy == command.consumerId()) {
                message.takenBy = 0;
                message.deliveries -= command.seen() ? 0 : 1;
            }
        }
        done(command, command.requestId());
    }

    private void onFetchChunk(ClientFrame.FetchChunk command) {
        if (takesBackDuringFetch) {
            takesBackDuringFetch = false;
            Objects.requireNonNull(messages.get(command.sequence())).takenBy = 0;
            response(new ServerFrame.Failed(
                    command.partition(), command.requestId(), ErrorCode.DELIVERY_UNKNOWN, "not held any more"));
            return;
        }
        response(new ServerFrame.Chunk(
                command.partition(),
                command.requestId(),
                Objects.requireNonNull(messages.get(command.sequence())).chunks.get(command.chunk())));
    }

    private void onCommit(ClientFrame.Commit command) {
        Transaction tx = transactions.remove(command.transaction());
        if (committed.contains(command.transaction())) {
            done(command, command.requestId());
        } else if (tx != null
                && tx.sends.size() == command.sends()
                && tx.acknowledged.size() == command.acknowledgments()) {
            tx.sends.forEach(stored -> messages.put(nextMessage++, stored));
            tx.acknowledged.forEach(stored -> stored.acknowledged = true);
            committed.add(command.transaction());
            done(command, command.requestId());
        } else {
            response(new ServerFrame.Failed(
                    command.partition(),
                    command.requestId(),
                    ErrorCode.TRANSACTION_ROLLED_BACK,
                    "sends or acknowledgments are missing"));
        }
    }

    private void onRollback(ClientFrame.Rollback command) {
        transactions.remove(command.transaction());
        done(command, command.requestId());
    }

    private void onPrepare(ClientFrame.Prepare command) {
        done(command, command.requestId());
    }

    private void onPrepareBranch(ClientFrame.PrepareBranch command) {
        if (hasDecidedBranches) {
            response(new ServerFrame.Failed(
                    command.partition(), command.requestId(), ErrorCode.TRANSACTION_ROLLED_BACK, "decided before"));
            return;
        }
        done(command, command.requestId());
    }

    private void onDecideBranch(ClientFrame.DecideBranch command) {
        BranchState state = BranchState.decided(command.commit(), false);
        response(new ServerFrame.BranchDecided(command.partition(), command.requestId(), state));
    }

    private void onRecoverBranches(ClientFrame.RecoverBranches command) {
        response(new ServerFrame.Branches(command.partition(), command.requestId(), 0, List.of()));
    }

    private void onForgetBranch(ClientFrame.ForgetBranch command) {
        response(new ServerFrame.BranchDecided(command.partition(), command.requestId(), BranchState.UNKNOWN));
    }

    private void onUnsubscribe(ClientFrame.Unsubscribe command) {
        response(new ServerFrame.Failed(
                command.partition(), command.requestId(), ErrorCode.SUBSCRIPTION_UNKNOWN, "no such subscription"));
    }

    /** A response of the wrong type. */
    private void onGroupCall(ClientFrame.GroupCall command) {
        done(command, command.requestId());
    }

    private void onAdmin(ClientFrame.Admin command) {
        response(new ServerFrame.Rows(command.partition(), command.requestId(), adminRows.apply(command)));
    }
}

package io.corduroy.gateway;

import io.corduroy.client.engine.routing.NameSyntax;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.config.GatewaySettings;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.server.heap.Heap;
import io.corduroy.server.heap.HeapLimit;
import io.corduroy.server.listener.ListenerContext;
import io.corduroy.server.text.Printable;
import io.corduroy.transport.Link;
import io.corduroy.transport.RefusalLog;
import io.corduroy.transport.budget.BufferBudget;
import io.corduroy.transport.budget.MemoryPool;
import io.corduroy.transport.budget.MemoryPool.Account;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What the connections of one protocol share. Any thread. */
public final class Gateway {
    /** The memory that one handle stands for. */
    public static final int HANDLE_BYTES = 512;

    private static final Logger LOG = LoggerFactory.getLogger(Gateway.class);

    /** A connection with no more is not closed for what others hold, until all have twice their limit. */
    private static final int ORDINARY_HANDLES = 2_000;

    private static final int FEW_HANDLES = 32;

    /** A receiver may hold so many messages whatever the others hold. */
    private static final int GUARANTEED_DELIVERIES = 8;

    /** What all listeners of a node have taken of its pool. */
    private record Memory(
            UploadBudget.Pool uploads,
            Account assembling,
            Account unread,
            Account logins,
            Account handles,
            Account deliveries,
            DeliveryReserve reserve) {
        Memory(Heap heap, BufferBudget buffers, MemoryPool pool) {
            this(
                    new UploadBudget.Pool(pool.open(heap.bytes(HeapLimit.GATEWAY_UPLOADS)), buffers),
                    pool.open(heap.bytes(HeapLimit.GATEWAY_ASSEMBLY)),
                    pool.open(heap.bytes(HeapLimit.GATEWAY_UNREAD)),
                    pool.open(heap.bytes(HeapLimit.GATEWAY_LOGINS)),
                    pool.open(heap.bytes(HeapLimit.GATEWAY_HANDLES)),
                    pool.open(heap.bytes(HeapLimit.GATEWAY_HANDLES)),
                    new DeliveryReserve(heap.bytes(HeapLimit.GATEWAY_HANDLES) / HANDLE_BYTES));
        }
    }

    private record ByProtocol(Map<String, Gateway> gateways) {}

    public final AwaitedLogins awaitedLogins;

    final GatewayNode context;
    final String protocol;
    final OpenBranches openBranches = new OpenBranches();
    final BranchClaims claims;
    final ConnectionRegistry connections;
    final RefusalLog refusals = new RefusalLog();
    final UploadBudget.Pool uploads;
    final AtomicLong compressedBytes = new AtomicLong();

    /** The pool does not lower it: that would close ordinary connections. */
    private final long maxHandles;

    private final int maxMessageBytes;
    private final Memory memory;

    /** The node's only gateway for a protocol. */
    public static Gateway of(ListenerContext context, String protocol) {
        RunningNode node = new RunningNode(context);
        return node.shared(ByProtocol.class, () -> new ByProtocol(new ConcurrentHashMap<>()))
                .gateways()
                .computeIfAbsent(protocol, absent -> new Gateway(node, protocol));
    }

    public Gateway(GatewayNode context, String protocol) {
        Heap heap = new Heap(context.heapBytes());
        this.maxHandles = heap.bytes(HeapLimit.GATEWAY_HANDLES) / HANDLE_BYTES;
        this.context = context;
        this.protocol = protocol;
        this.awaitedLogins = new AwaitedLogins(context.config().get(Settings.LISTEN_MAX_CONNECTIONS));
        this.claims = new BranchClaims(context, protocol, openBranches);
        this.memory = context.shared(
                Memory.class,
                () -> new Memory(heap, context.buffers(), context.buffers().pool()));
        this.connections = context.shared(ConnectionRegistry.class, () -> new ConnectionRegistry(context));
        this.uploads = memory.uploads;
        this.maxMessageBytes = (int)
                Math.min(context.config().get(GatewaySettings.MAX_MESSAGE_SIZE), heap.bytes(HeapLimit.GATEWAY_MESSAGE));
    }

    public NodeConfig config() {
        return context.config();
    }

    /** The largest uncompressed message in either direction. */
    public int maxMessageBytes() {
        return maxMessageBytes;
    }

    /** Logs what a client may not learn, a few lines a minute for the listener. */
    void warn(Link<?> socket, String event, String reason) {
        refusals.admit(ErrorCode.DELIVERY_UNKNOWN, socket.loop().nowNs())
                .ifPresent(suppressed -> LOG.warn(
                        "{}: protocol={} peer={} suppressed={} reason={}",
                        event,
                        protocol,
                        socket.peer(),
                        suppressed,
                        Printable.line(reason)));
    }

    long oversizedGraceMs() {
        return context.config().get(GatewaySettings.OVERSIZED_GRACE);
    }

    /** Whose rules apply where Classic and Artemis disagree. */
    public NameSyntax nameSyntax() {
        return context.config().get(GatewaySettings.NAME_SYNTAX);
    }

    /** Whether a rule makes a topic of a new address that does not state its kind. */
    public boolean isTopicIfNew(String name) {
        return context.config().get(GatewaySettings.DEFAULT_KINDS).isTopic(name);
    }

    /** Whether a rule makes a queue of it. */
    public boolean isQueueByRule(String name) {
        return context.config().get(GatewaySettings.DEFAULT_KINDS).isQueue(name);
    }

    /** Spreads the senders of a protocol without producer IDs over the queue partitions. */
    public int newSenderKey() {
        return context.newSenderKey();
    }

    /** A random key for a sender. */
    public static int randomSenderKey() {
        return ThreadLocalRandom.current().nextInt();
    }

    /** An unused name for a temporary destination, in the form that Classic's client can parse. */
    public static String temporaryName() {
        return "ID:" + UUID.randomUUID() + ":1";
    }

    /** The {@linkplain GatewayConnection#addHandles handles} for a small object that keeps a client's text. */
    public static int handlesOf(@Nullable String text) {
        return 1 + (text == null ? 0 : 2 * text.length() / HANDLE_BYTES);
    }

    /** The node's wall clock. */
    public long nowMs() {
        return context.nowMs();
    }

    /** How long the cluster keeps the resources of a connection whose node has failed. */
    public long graceMs() {
        return context.config().get(Settings.GRACE_PERIOD);
    }

    /** Whether connections should drop the state that they can do without. */
    public boolean isCrowded() {
        return usedHandles() > maxHandles / 2;
    }

    private long usedHandles() {
        return (memory.handles.usedBytes() + memory.deliveries.usedBytes()) / HANDLE_BYTES;
    }

    /** Whether the memory for unsettled messages is used up. */
    public boolean isFull() {
        return usedHandles() >= 2 * maxHandles;
    }

    /** Whether so much more is in use that only what is guaranteed may be added. */
    boolean isOverfull() {
        return usedHandles() > 3 * maxHandles;
    }

    /**
     * How many unsettled messages one receiver may hold now: as many as are free. Busy receivers thus end up with equal parts, and
     * leave one more for a newcomer.
     */
    public long deliveryAllowance() {
        return Math.max(GUARANTEED_DELIVERIES, 2 * maxHandles - usedHandles());
    }

    DeliveryReserve reserve() {
        return memory.reserve;
    }

    void addDeliveryHandles(long count) {
        memory.deliveries.add(count * HANDLE_BYTES);
    }

    /** Whether over half of the memory for clients' input is in use. */
    public boolean isInputScarce() {
        return context.buffers().isInputScarce();
    }

    /** What the connections have charged to the memory limits; 0 when all have ended. */
    public long chargedBytes() {
        return context.buffers().usedBytes()
                + uploads.usedBytes()
                + memory.unread.usedBytes()
                + memory.logins.usedBytes()
                + memory.assembling.usedBytes()
                + memory.handles.usedBytes()
                + memory.deliveries.usedBytes();
    }

    /** Messages that wait to be inflated do not count, or they could wait for each other. */
    boolean mayInflate() {
        return context.buffers().freeInputBytes() + compressedBytes.get() >= 0;
    }

    /** Reserves memory for a large body on its way to a client. */
    boolean tryAssemble(long bytes) {
        if (memory.assembling.add(bytes) > bytes && memory.assembling.isExceeded()) {
            endAssembly(bytes);
            return false;
        }
        return true;
    }

    void endAssembly(long bytes) {
        memory.assembling.add(-bytes);
    }

    /** Counts input that is read but not executed; returns whether all of it is within its limit. */
    boolean addUnread(long bytes) {
        memory.unread.add(bytes);
        return !memory.unread.isExceeded();
    }

    /** The same for unfinished frames of clients that have not logged in. */
    public boolean addUnfinishedLogin(long bytes) {
        memory.logins.add(bytes);
        return !memory.logins.isExceeded();
    }

    /** Counts what clients have opened; returns how many one connection may have now. */
    long addHandles(long count) {
        long total = memory.handles.add(count * HANDLE_BYTES) / HANDLE_BYTES;
        return total <= maxHandles
                ? maxHandles
                : total <= 2 * maxHandles && !isOverfull() ? ORDINARY_HANDLES : FEW_HANDLES;
    }
}

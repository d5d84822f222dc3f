package io.corduroy.client.engine;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ServerFrame;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The I/O side of a {@link ClientEngine}: opens and closes the connection, handles link events, frames and timers, and
 * knows the cluster's partitions. It owns the components that frames reach, which share the open resources
 * ({@link ResourceRegistry}) and the pending requests ({@link PendingRequests}). One thread at a time uses it.
 */
public abstract sealed class ConnectionEngine permits ClientEngine {

    private static final int SHORTEST_FREEZE_MS = 1_000;

    private final NodeLinks links;
    private final FrameDispatcher reader;
    final BootstrapLink uplink;
    final PendingRequests requests;
    final ResourceRegistry registry = new ResourceRegistry();
    final ConnectionLifecycle life;
    final ResourceOpener opener;
    final BlockedSends blockedSends;
    final DurableSubscriptions subscriptions;
    final CreditController credits;
    final AcknowledgmentBatcher acknowledgments;
    final DeliveryReleaser releases;
    final ConsumerOpener consumers;
    private long lastTurnMs;

    ConnectionEngine(EngineConfig config, EngineOutbox outbox, RandomGenerator random) {
        links = new NodeLinks(config, outbox);
        uplink = new BootstrapLink(config, links, random);
        requests = new PendingRequests(uplink);
        credits = new CreditController(requests, registry, outbox);
        ConsumerCloser ends = new ConsumerCloser(outbox, requests, registry);
        InterruptionReporter interruptions = new InterruptionReporter(outbox, registry);
        SessionResumer resumption = new SessionResumer(requests, registry, credits, ends, interruptions, outbox);
        life = new ConnectionLifecycle(outbox, uplink, requests, registry, resumption, interruptions);
        opener = new ResourceOpener(
                ClientEngine.temporaryPrefix(config.instance()), uplink, requests, registry, resumption);
        subscriptions = new DurableSubscriptions(registry, opener);
        acknowledgments = new AcknowledgmentBatcher(outbox, registry, opener, credits);
        releases = new DeliveryReleaser(outbox, registry, opener, credits, acknowledgments);
        consumers = new ConsumerOpener(registry, opener, resumption, ends, subscriptions, credits, acknowledgments);
        opener.whenWidened(consumers::onWidened);
        opener.whenWidened(home -> outbox.onDestinationDeleted(home.name)); // sessions resolve their routes again
        blockedSends = new BlockedSends(requests, registry, outbox);
        reader = new FrameDispatcher(life, requests, registry, blockedSends, credits, releases, ends, outbox);
    }

    // The connection

    /** Also avoids the histories that other connections have seen replaced. Call it before {@link #open}. */
    public void share(SeenHistories histories) {
        links.share(histories);
    }

    /** Replaces the thresholds, for a test. Open consumers keep their windows. */
    public void tune(EngineTuning tuning) {
        registry.tuning = tuning;
    }

    /** Connects. Completes on a broker's Welcome, and fails if no address yields one. */
    public void open(long nowMs, Completion<Nothing> completion) {
        life.open(nowMs, completion);
    }

    /**
     * Sets the JMS client identifier; allowed only before anything is opened. After CLIENT_ID_IN_USE the connection
     * continues without one.
     */
    public void setClientId(String clientId, long nowMs, Completion<Nothing> completion) {
        if (!life.failsAtOnce(completion)) {
            life.setClientId(clientId, nowMs, completion);
        }
    }

    /** Sends Bye after all earlier requests, and fails those that have no response yet. */
    public void close() {
        if (life.end().isEmpty()) {
            onTurnEnd();
            life.close();
        }
    }

    /** Fails the connection and all its requests, after a call to the engine was cut short. Sends nothing but Bye. */
    public void abort(String why) {
        life.abort(why);
    }

    /**
     * Reports that commands or events follow. Heartbeats cause such a turn regularly, so a longer pause means that the process was
     * frozen, and the broker may have closed the links and forgotten the client. The outcome of a send that is written to such a link
     * would be unknown, so each idle producer is opened again before its next send.
     *
     * @param wallClockMs unlike the monotonic clock, it also runs while the machine is suspended
     */
    public void onTurnStart(long wallClockMs) {
        if (wallClockMs - lastTurnMs > Math.max(SHORTEST_FREEZE_MS, links.heartbeatMs() * 3L / 2)) {
            for (SessionState session : registry.sessions()) {
                session.producers.values().forEach(producer -> producer.doubted |= producer.isIdle());
            }
        }
        lastTurnMs = wallClockMs;
    }

    /** Sends the batched acknowledgments. Call it when there is no more work for now. */
    public void onTurnEnd() {
        acknowledgments.sendAll();
    }

    /** Runs an action once all acknowledgments that a session has sent are confirmed or have failed. */
    public void whenAcknowledged(int sessionId, Runnable action) {
        registry.findSession(sessionId).ifPresentOrElse(session -> session.whenAcknowledged(action), action);
    }

    /** Whether there is an open link to a partition's leader. */
    public boolean isLinked(int partition) {
        return uplink.isLinked(partition);
    }

    /** Whether no send or acknowledgment is unconfirmed, no transaction is open, and no consumer holds a message or is exclusive. */
    public boolean isSettled() {
        return registry.sessions().stream().allMatch(SessionState::isIdle)
                && registry.consumers().stream().allMatch(ConsumerState::holdsNothing);
    }

    /** Whether a release of deliveries awaits its response. */
    public boolean isReleasing() {
        return registry.isReleasing();
    }

    /** Whether requests for a partition are held back until it is attached again. */
    public boolean hasUnsentRequests(int partition) {
        return requests.findAttachment(partition)
                .filter(PartitionAttachment::hasWaiting)
                .isPresent();
    }

    // Links

    /** Reports that a link requested by {@link EngineOutbox#connect} is open. */
    public void onLinkOpened(int link) {
        if (links.onOpened(link)) {
            uplink.onOpened();
        }
    }

    /** Handles a received frame. Its payload need not stay valid after this call. */
    public void onFrame(int link, ServerFrame frame, long nowMs) {
        if (links.isOrdinary(link, frame)) {
            reader.read(frame, nowMs);
        } else {
            links.onFrame(link, frame, nowMs).forEach(passed -> reader.read(passed, nowMs));
            takeUpLost();
            consumers.followPartitions();
        }
        takeUpLost();
    }

    private void takeUpLost() {
        List<Integer> lost = links.takeLost();
        if (!lost.isEmpty()) {
            life.onPartitionsLost(lost);
        }
    }

    /** Reports that a link is lost or could not be opened. */
    public void onLinkClosed(int link, String why, long nowMs) {
        if (links.onClosed(link, why, nowMs)) {
            life.onLinkClosed(why, nowMs);
        }
        takeUpLost();
    }

    /** Reports that the time given to {@link EngineOutbox#wakeAt} has been reached. */
    public void onTimer(long nowMs) {
        links.onTimer(nowMs).ifPresent(why -> life.onLinkClosed(why, nowMs));
        life.onTimer(nowMs);
    }

    // Partitions

    /** The partition that holds a destination. */
    public int partitionOf(DestinationName destination) {
        return registry.image().partitionOf(destination);
    }

    /** The partition that holds a queue or topic of a name. */
    public int partitionOfName(String name) {
        return partitionOf(new DestinationName(DestinationName.Kind.QUEUE, name));
    }

    /** The number of partitions that names are hashed to. */
    public int hashModulus() {
        return registry.image().hashModulus();
    }

    /** All partitions. */
    public List<Integer> partitions() {
        return registry.partitions();
    }

    /** Whether a node can be sent requests to partition 0. */
    public boolean isConnected() {
        return uplink.isReady();
    }

    /** The log ID of the first partition, which identifies the broker or cluster. */
    public long brokerIdentity() {
        List<Integer> partitions = registry.partitions();
        return partitions.isEmpty() ? 0 : registry.logIdOf(partitions.get(0));
    }
}

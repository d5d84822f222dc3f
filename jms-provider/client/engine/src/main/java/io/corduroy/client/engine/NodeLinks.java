package io.corduroy.client.engine;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.destination.MetadataImage.PartitionInfo;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ClientFrame.Attach;
import io.corduroy.protocol.frame.ClientFrame.Command;
import io.corduroy.protocol.frame.ClientFrame.Hello;
import io.corduroy.protocol.frame.FrameVersions;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.frame.ServerFrame.Failed;
import io.corduroy.protocol.frame.ServerFrame.Image;
import io.corduroy.protocol.frame.ServerFrame.Refused;
import io.corduroy.protocol.frame.ServerFrame.Welcome;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.ProtocolVersion;
import io.corduroy.transport.loop.Log;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The links to a cluster's nodes, and the leader of each log partition.
 *
 * <p>The {@link BootstrapLink} owns the first link, which supplies the metadata image and serves the partitions that its node
 * leads. Links to other leaders are opened on demand, and every node reports leader changes. A partition is
 * <em>lost</em> when its link closes, its leader rejects the client, or an image names a newer leader. The engine gets
 * lost partitions from {@link #takeLost} and attaches again; the Attach waits here until the leader is known and
 * connected. Other partitions are unaffected. The uplink reconnects only when no link is left.
 */
final class NodeLinks {
    private static final Log LOG = Log.of(NodeLinks.class);

    /** Interval between attempts to connect to an unreachable leader. */
    private static final int RETRY_MS = PartitionRoute.RETRY_MS;
    /** Interval for asking another node for the leaders, because the connected nodes may have stale metadata. */
    private static final int ASK_ANOTHER_MS = 2_000;
    /** Interval between attempts at an address that leads to another node, as it does while a DNS record is outdated. */
    private static final int WRONG_NODE_MS = 2_000;
    /** How long the first link waits for the check that the client identifier is free. */
    private static final int CLIENT_ID_CHECK_MS = 3_000;
    /** Interval between attempts at the other addresses while a node does not respond to the first link. */
    static final int PROBE_MS = 1_000;
    /** Minimum time to wait for a partition's first leader. */
    private static final int ELECTION_MS = 10_000;

    private static final int UNKNOWN_NODE = -1;
    private static final long NEVER = Long.MAX_VALUE;

    private final EngineConfig config;
    private final EngineOutbox outbox;

    private int uplink;
    private int lastNumber;
    private @Nullable NodeLink first;
    private final NavigableMap<Integer, NodeLink> links = new TreeMap<>(); // by number
    private final NavigableMap<Integer, PartitionRoute> routes = new TreeMap<>(); // by partition
    private final List<Integer> lost = new ArrayList<>();
    /** Nodes that a link was opened to since the last retry. */
    private final Set<Integer> tried = new HashSet<>();
    /** The node that responded last, by address. */
    private final Map<String, Reached> nodes = new HashMap<>();

    private MetadataImage image = new MetadataImage(-1, List.of());
    private SeenHistories histories = new SeenHistories(new HashMap<>());
    private final ClusterIdentity installation = new ClusterIdentity();
    private @Nullable Hello hello;

    /** Of this connection's login; empty until a node has sent one. */
    private String proof = "";

    private @Nullable Welcome heldWelcome;
    private long heldSinceMs;
    private long latestMs;
    private int nextAddress;
    private long askAnotherAtMs;
    private long probeAtMs = NEVER;
    private int heartbeatMs;
    private long uplinkWakeAtMs = NEVER;
    private long ownWakeAtMs = NEVER;

    private record Reached(int node, long atMs) {}

    /** A link and its node. */
    private static final class NodeLink {
        final int number;
        final String address;
        /** The expected node, until the link is open. */
        int node;

        /** Set for links other than the first. The node may hold the client identifier from then on. */
        boolean helloSent;

        boolean open;
        int version = ProtocolVersion.OLDEST;

        NodeLink(int number, String address, int node) {
            this.number = number;
            this.address = address;
            this.node = node;
        }
    }

    NodeLinks(EngineConfig config, EngineOutbox outbox) {
        this.config = config;
        this.outbox = outbox;
        heartbeatMs = config.heartbeatMs();
    }

    /** The longest time between two frames on a healthy link. */
    int heartbeatMs() {
        return heartbeatMs;
    }

    void share(SeenHistories seen) {
        histories = seen;
    }

    // Calls from the uplink

    /** Closes all links and connects to an address whose node is unknown. */
    void connect(int uplinkNumber, String address) {
        closeAll("reconnecting");
        uplink = uplinkNumber;
        first = open(address, UNKNOWN_NODE);
    }

    /**
     * From this time on, tries the other addresses beside the first link, until some node accepts the client. A hung node must not
     * keep the client from nodes that have returned, because their grace period runs.
     */
    void probeFrom(long timeMs) {
        probeAtMs = timeMs;
        wake();
    }

    private void probe() {
        probeAtMs = latestMs + PROBE_MS;
        for (String address : config.addresses()) {
            if (links.values().stream().noneMatch(link -> link.address.equals(address))) {
                open(address, UNKNOWN_NODE);
            }
        }
    }

    private NodeLink open(String address, int node) {
        NodeLink link = new NodeLink(++lastNumber, address, node);
        links.put(link.number, link);
        outbox.connect(link.number, address);
        return link;
    }

    void send(int uplinkNumber, ClientFrame frame) {
        NodeLink own = first;
        if (own == null || uplinkNumber != uplink) {
            throw new IllegalStateException("link " + uplinkNumber + " is closed; the current link is " + uplink);
        }
        if (frame instanceof Attach attach) {
            routes.computeIfAbsent(attach.partition(), PartitionRoute::new).beginAttach(attach);
            sendPendingAttaches();
            awaitNext();
        } else if (frame instanceof Command command && command.partition() != 0) {
            outbox.send(way(command.partition()).link(), FrameVersions.fit(command, version(command.partition())));
        } else {
            hello = frame instanceof Hello greeting ? greeting : hello;
            outbox.send(
                    own.number,
                    frame instanceof Hello greeting
                            ? greeting.withProof(proof)
                            : FrameVersions.fit(frame, own.version));
        }
    }

    /** The protocol version of the link to a partition's leader, or of the first link for 0; the oldest if there is none. */
    int version(int partition) {
        NodeLink link = partition == 0 ? first : linkOf(partition);
        return link == null ? ProtocolVersion.OLDEST : link.version;
    }

    /** Whether there is an open link to a partition's leader. */
    boolean isLinked(int partition) {
        NodeLink link = linkOf(partition);
        return link != null && link.open;
    }

    int linkTo(int partition) {
        return way(partition).link();
    }

    private @Nullable NodeLink linkOf(int partition) {
        PartitionRoute way = routes.get(partition);
        for (NodeLink link : links.values()) {
            if (way != null && way.usesLink(link.number)) {
                return link;
            }
        }
        return null;
    }

    private PartitionRoute way(int partition) {
        PartitionRoute way = routes.get(partition);
        if (way == null) {
            throw new IllegalStateException("nothing was attached to partition " + partition);
        }
        return way;
    }

    void close(int uplinkNumber, String reason) {
        if (uplinkNumber == uplink) {
            closeAll(reason);
        }
    }

    private void closeAll(String reason) {
        links.keySet().forEach(number -> outbox.close(number, reason));
        forget();
    }

    /** Sends a last frame on every link and closes it. */
    void closeAfter(ClientFrame lastFrame) {
        for (NodeLink link : links.values()) {
            if (link.open || link.helloSent) {
                outbox.closeAfter(link.number, lastFrame);
            } else {
                outbox.close(link.number, "the connection is closed");
            }
        }
        forget();
    }

    private void forget() {
        first = null;
        links.clear();
        routes.clear();
        lost.clear();
        tried.clear();
        heldWelcome = null;
        ownWakeAtMs = NEVER;
        probeAtMs = NEVER;
    }

    void wakeAt(long timeMs) {
        uplinkWakeAtMs = timeMs;
        wake();
    }

    private void wake() {
        outbox.wakeAt(Math.min(Math.min(uplinkWakeAtMs, ownWakeAtMs), probeAtMs));
    }

    /** Marks a partition as fully resumed. */
    void onServed(int partition) {
        way(partition).onServed();
    }

    // Network events

    /** Handles an opened link; returns whether it is the first, on which the uplink sends the Hello. */
    boolean onOpened(int number) {
        NodeLink link = links.get(number);
        if (link != null && link != first && hello != null) {
            link.helloSent = true;
            outbox.send(number, hello.withProof(proof));
        }
        return link != null && link == first;
    }

    /** Whether a frame does not affect links and can go straight to the frame reader. */
    boolean isOrdinary(int number, ServerFrame frame) {
        PartitionRoute way = routes.get(frame.partition());
        return way != null && way.isOrdinary(number, frame);
    }

    /**
     * Handles a frame that may affect links. {@link #takeLost} returns the partitions lost by it.
     *
     * @return the frames for the frame reader
     */
    List<ServerFrame> onFrame(int number, ServerFrame frame, long nowMs) {
        latestMs = nowMs;
        NodeLink link = links.get(number);
        if (link == null) {
            return List.of(); // the link was closed
        }
        if ((frame instanceof Welcome greeting && !installation.admit(greeting.image(), greeting.inMemory()))
                || (frame instanceof Image later && !installation.admit(later.image()))) {
            return onRefused(link, installation.refusal(link.address, config.addresses(), nowMs));
        }
        if (frame instanceof Welcome welcome) {
            return histories.admit(config.addresses(), welcome.image())
                    ? onWelcome(link, welcome)
                    : onOlderHistory(link);
        }
        if (frame instanceof Image newer) {
            return histories.admit(config.addresses(), newer.image()) ? onImage(newer.image()) : onOlderHistory(link);
        }
        if (frame instanceof Refused refusal) {
            return onRefused(link, refusal);
        }
        if (frame instanceof ServerFrame.LoginProof newer) {
            proof = newer.proof();
            return List.of();
        }
        if (frame.partition() == 0) {
            return List.of(frame);
        }
        PartitionRoute way = routes.get(frame.partition());
        if (way != null && frame instanceof Failed failed && way.isRefusedBy(number, failed)) {
            refuse(way, failed.text());
            return List.of();
        }
        return way != null && way.accepts(number, frame) ? List.of(frame) : List.of();
    }

    private List<ServerFrame> onOlderHistory(NodeLink link) {
        return onRefused(link, new Refused(ErrorCode.NOT_LEADER, SeenHistories.REFUSAL));
    }

    private List<ServerFrame> onWelcome(NodeLink link, Welcome welcome) {
        if (probeAtMs != NEVER) {
            probeAtMs = NEVER;
            first = link;
            links.values().stream()
                    .filter(other -> other != link)
                    .toList()
                    .forEach(other -> closeLink(other, "another node has responded"));
        }
        int site = link == first ? 0 : welcome.image().compareSite(image);
        if (site != 0) { // node IDs and image versions of two sites cannot be compared
            String why = "the addresses lead to two sites, of which one has taken over from the other";
            closeLink(link, why);
            return site > 0 ? List.of(new Refused(ErrorCode.NOT_LEADER, why)) : List.of();
        }
        link.open = true;
        link.version = welcome.version();
        heartbeatMs = welcome.heartbeatMs() == 0 ? heartbeatMs : welcome.heartbeatMs();
        link.node = welcome.node();
        nodes.put(link.address, new Reached(link.node, latestMs));
        tried.remove(link.node);
        outbox.onWelcome(link.number, welcome);
        if (link == first) {
            image = welcome.image();
            heldWelcome = welcome;
            heldSinceMs = latestMs;
            return takeHeldWelcome();
        }
        LOG.debug("connected to node {} as well", link.node);
        replaceOlder(link);
        return onImage(welcome.image());
    }

    /** A node allows one link per client, so it has closed any older one, even if that is not visible here yet. */
    private void replaceOlder(NodeLink link) {
        for (NodeLink older : List.copyOf(links.values())) {
            if (older != link && older.node == link.node && heldWelcome == null) {
                closeLink(older, "there is a newer link to node " + link.node);
            }
        }
    }

    private List<ServerFrame> onImage(MetadataImage reported) {
        if (reported.version() >= image.version()) {
            image = reported;
        }
        for (PartitionRoute way : routes.values()) {
            PartitionInfo info = info(way.partition);
            NodeLink leader = linkedLeader(info);
            if (way.isOutdated(info, leader == null ? 0 : leader.number)) {
                lose(way);
            }
        }
        sendPendingAttaches();
        List<ServerFrame> passed = new ArrayList<>(takeHeldWelcome());
        passed.add(new Image(image));
        return passed;
    }

    /** Passes a rejection to the uplink if it is permanent or no other link is left; otherwise closes the link. */
    private List<ServerFrame> onRefused(NodeLink link, Refused refusal) {
        // Only one leader decides on a client identifier. Another node may have a link of a client that is leaving.
        boolean isStale = refusal.code() == ErrorCode.CLIENT_ID_IN_USE
                && needsClientIdCheck()
                && link != linkedLeader(clientIdPartition());
        boolean isBusy =
                (refusal.code() == ErrorCode.RESOURCE_EXHAUSTED || isStale) && link != first && heldWelcome == null;
        if (!(refusal.code().passes() || isBusy)
                || (link == first && findReplacement().isEmpty())) {
            return List.of(refusal);
        }
        closeLink(link, refusal.text());
        return List.of();
    }

    private void closeLink(NodeLink link, String why) {
        links.remove(link.number);
        outbox.close(link.number, why);
        onGone(link, why);
    }

    /**
     * Holds the Welcome back until the client identifier is checked. It must be unique (Jakarta Messaging 3.1, 6.1.2),
     * which the leader of the partition that it hashes to enforces.
     */
    private List<ServerFrame> takeHeldWelcome() {
        Welcome welcome = heldWelcome;
        if (welcome == null) {
            return List.of();
        }
        if (!needsClientIdCheck() || isOpen(linkTo(clientIdPartition()))) {
            heldWelcome = null;
            return List.of(welcome);
        }
        awaitNext();
        return List.of();
    }

    private boolean needsClientIdCheck() {
        return !clientIdNow().isEmpty() && !image.partitions().isEmpty();
    }

    private String clientIdNow() {
        return hello == null ? config.clientId() : hello.clientId();
    }

    private PartitionInfo clientIdPartition() {
        return info(image.partitionOf(new DestinationName(DestinationName.Kind.QUEUE, clientIdNow())));
    }

    private static boolean isOpen(@Nullable NodeLink link) {
        return link != null && link.open;
    }

    // Link loss

    /**
     * Handles a link that is lost or could not be opened. {@link #takeLost} returns the partitions lost by it.
     *
     * @return whether no link is left, so that the uplink must reconnect
     */
    boolean onClosed(int number, String why, long nowMs) {
        latestMs = nowMs;
        NodeLink link = links.remove(number);
        return link != null && onGone(link, why);
    }

    private boolean onGone(NodeLink link, String why) {
        LOG.debug("link closed: address={} reason={}", link.address, why);
        if (link == first) {
            Optional<NodeLink> heir = findReplacement();
            if (heir.isEmpty()) {
                closeAll("another link of this connection is lost");
                return true;
            }
            first = heir.get();
            lost.add(0); // requests to the cluster
        }
        for (PartitionRoute way : routes.values()) {
            if (way.usesLink(link.number)) {
                lose(way);
            }
        }
        awaitNext();
        return false;
    }

    /** Another open link that can replace the first. */
    private Optional<NodeLink> findReplacement() {
        return heldWelcome != null
                ? Optional.empty()
                : links.values().stream()
                        .filter(link -> link != first && link.open)
                        .findFirst();
    }

    private void lose(PartitionRoute way) {
        way.lose();
        lost.add(way.partition);
    }

    private void refuse(PartitionRoute way, String why) {
        way.refuse(why, latestMs);
        lost.add(way.partition);
        awaitNext();
    }

    /** Handles a retriable rejection by a partition. */
    void onRetriableRejection(int partition, String why, long nowMs) {
        latestMs = nowMs;
        refuse(way(partition), why);
    }

    /**
     * Takes the partitions that must be attached again; 0 stands for requests to the cluster.
     *
     * @return those that were lost since the last call
     */
    List<Integer> takeLost() {
        if (lost.isEmpty()) {
            return List.of();
        }
        List<Integer> taken = List.copyOf(lost);
        lost.clear();
        return taken;
    }

    // Time

    private void awaitNext() {
        if (ownWakeAtMs == NEVER) {
            ownWakeAtMs = latestMs + RETRY_MS;
            wake();
        }
    }

    /**
     * Runs due retries and timeouts.
     *
     * @return why the uplink must reconnect; empty if it need not
     */
    Optional<String> onTimer(long nowMs) {
        latestMs = nowMs;
        uplinkWakeAtMs = nowMs < uplinkWakeAtMs ? uplinkWakeAtMs : NEVER;
        if (nowMs >= probeAtMs) {
            probe();
        }
        if (nowMs < ownWakeAtMs) {
            wake();
            return Optional.empty();
        }
        ownWakeAtMs = NEVER;
        if (heldWelcome != null && nowMs - heldSinceMs >= CLIENT_ID_CHECK_MS) {
            closeAll("no node accepts the connection");
            return Optional.of(
                    "the node that checks whether client ID \"" + clientIdNow() + "\" is free cannot be reached");
        }
        tried.clear();
        sendPendingAttaches();
        routes.values().forEach(way -> way.onTick(nowMs));
        if (routes.values().stream().anyMatch(way -> way.outageMs(nowMs) >= ASK_ANOTHER_MS)) {
            askAnother();
        }
        if (heldWelcome != null || routes.values().stream().anyMatch(PartitionRoute::isAttaching)) {
            awaitNext();
        } else {
            wake();
        }
        return Optional.empty();
    }

    private void askAnother() {
        if (latestMs < askAnotherAtMs) {
            return;
        }
        askAnotherAtMs = latestMs + ASK_ANOTHER_MS;
        for (int i = 0; i < config.addresses().size(); i++) {
            nextAddress = (nextAddress + 1) % config.addresses().size();
            String address = config.addresses().get(nextAddress);
            Reached last = nodes.get(address);
            int node = last == null ? UNKNOWN_NODE : last.node();
            boolean linked = links.values().stream()
                    .anyMatch(link -> link.address.equals(address) || (node != UNKNOWN_NODE && link.node == node));
            if (!linked) {
                open(address, node);
                return;
            }
        }
    }

    /**
     * Checks whether a partition has been unreachable for too long.
     *
     * @param limitMs the reconnect timeout
     * @return the error message, if one has
     */
    Optional<String> overdue(long nowMs, long limitMs) {
        return routes.values().stream()
                .filter(way -> way.isOverdue(nowMs, limitMs, ELECTION_MS))
                .findFirst()
                .map(this::describeOutage);
    }

    /** No node can know that only this client cannot reach a leader. */
    private String describeOutage(PartitionRoute way) {
        PartitionInfo info = info(way.partition);
        return info.leaderNode() < 0 || isOpen(linkedLeader(info))
                ? way.describeOutage()
                : way.describeOutage() + "; this client cannot connect to its leader, node " + info.leaderNode()
                        + " at " + info.leaderAddress();
    }

    // Leaders

    /** Sends pending Attach requests to the leaders, and connects to those that have no link. */
    private void sendPendingAttaches() {
        for (PartitionRoute way : routes.values()) {
            PartitionInfo info = info(way.partition);
            if (way.mayAsk(info, latestMs)) {
                NodeLink link = linkTo(info);
                if (link != null && link.open) {
                    outbox.send(link.number, FrameVersions.fit(way.ask(link.number, info.epoch()), link.version));
                }
            }
        }
        if (first != null && first.open && needsClientIdCheck()) {
            linkTo(clientIdPartition());
        }
    }

    /** An added partition has no known leader until an image lists it. */
    private PartitionInfo info(int partition) {
        return partition > image.partitions().size()
                ? new PartitionInfo(partition, UNKNOWN_NODE, "", 0, 0)
                : image.partitions().get(partition - 1);
    }

    /** The link to a partition's leader, opened if necessary; null if the leader is unknown or was just tried. */
    private @Nullable NodeLink linkTo(PartitionInfo info) {
        NodeLink known = linkedLeader(info);
        return known != null || info.leaderNode() < 0 || ledElsewhere(info) || !tried.add(info.leaderNode())
                ? known
                : open(info.leaderAddress(), info.leaderNode());
    }

    /** Whether another node has just responded at the leader's address. Each further attempt would replace the link to that node. */
    private boolean ledElsewhere(PartitionInfo info) {
        Reached last = nodes.get(info.leaderAddress());
        return last != null && last.node() != info.leaderNode() && latestMs - last.atMs() < WRONG_NODE_MS;
    }

    private @Nullable NodeLink linkedLeader(PartitionInfo info) {
        if (info.leaderNode() < 0) {
            return null;
        }
        for (NodeLink link : links.descendingMap().values()) {
            boolean mayBe = link.node == UNKNOWN_NODE && link.address.equals(info.leaderAddress());
            if (link.node == info.leaderNode() || mayBe) {
                return link;
            }
        }
        return info.leaderAddress().isEmpty() ? first : null; // no advertised address: probably a single node
    }
}

package io.corduroy.server.cluster;

import io.corduroy.metadata.ClusterImage;
import io.corduroy.metadata.Controller;
import io.corduroy.replication.PeerMessage;
import io.corduroy.replication.wire.PeerCodec;
import io.corduroy.replication.wire.PeerFrame;
import io.corduroy.replication.wire.PeerFrame.Hello;
import io.corduroy.replication.wire.PeerFrame.Note;
import io.corduroy.replication.wire.PeerFrame.Refused;
import io.corduroy.replication.wire.PeerFrame.Said;
import io.corduroy.server.config.ListenAddress;
import io.corduroy.server.link.DescriptorLimits;
import io.corduroy.server.partition.LoopTasks;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.CloseReason.Kind;
import io.corduroy.transport.GuestProtocol;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.SocketLimit;
import io.corduroy.transport.TcpListener;
import io.corduroy.transport.TcpTransport;
import io.corduroy.transport.loop.Loop;
import io.corduroy.transport.loop.Loops;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The links to the other nodes. Each node sends on the links that it opened and receives on those that its peers
 * opened, so no agreement on who connects is needed. It sends only after the peer has responded to its {@link Hello},
 * which settles the protocol version.
 *
 * <p>Addresses come from {@code cluster.nodes}. Other nodes advertise theirs in the handshake, and the metadata records
 * them.
 *
 * <p>A frame that cannot be sent is dropped; replicas retransmit. Any thread may send.
 */
final class PeerLinks implements PeerTransport, PeerPort {
    private static final Logger LOG = LoggerFactory.getLogger(PeerLinks.class);
    private static final int RETRY_MS = 200;
    /** The heartbeat interval of both ends. */
    private static final int HEARTBEAT_MS = 500;
    /**
     * A link that is silent for this long is reconnected. After a network partition, TCP's retransmission backoff would
     * otherwise last about as long as the partition did.
     */
    private static final int READ_TIMEOUT_MS = 2_000;

    private static final int REJECTED_RETRY_MS = 2_000; // a rejection usually needs a configuration change
    /** After this many failed attempts to reach a peer that has connected here, start order cannot be the cause. */
    private static final int MISSES = 10;
    /**
     * This many rejections in a row outlast the links of a crashed predecessor, which end after {@link #READ_TIMEOUT_MS}.
     */
    private static final int DUPLICATE_REFUSALS = 3;

    private final int self;
    private final PeerAdmission admission;
    private final Listener listener;
    private final TcpTransport<PeerFrame> transport;
    private final LinkOptions secured;
    private final Loops loops;
    private final ListenAddress own;
    /** The nodes whose address is configured. */
    private final Set<Integer> configured;

    private final Map<Integer, Outgoing> outgoing = new ConcurrentHashMap<>();
    private volatile @Nullable TcpListener listening;
    private volatile boolean closed;
    private volatile String lastObjection = "";

    /**
     * Connects to nothing before {@link #listen}.
     *
     * @param nodes where to reach the other nodes, and the address that this node binds
     * @param secured the TLS options and the secret
     */
    PeerLinks(
            Hello hello,
            Map<Integer, ListenAddress> nodes,
            Loops loops,
            LinkOptions secured,
            int maxFrameBytes,
            Listener listener)
            throws IOException {
        self = hello.node();
        admission = new PeerAdmission(hello);
        this.listener = listener;
        LinkOptions options = secured.withConnectTimeoutMs(1_000)
                .withIdle(READ_TIMEOUT_MS, HEARTBEAT_MS)
                .withWaterMarks(8 << 20, 64 << 20);
        transport = new TcpTransport<>(new PeerCodec(maxFrameBytes), options);
        transport.raiseTlsTimeout(Controller.FAILURE_TIMEOUT_MS); // a busy node is not a failed one
        if (secured.tls().isEmpty()) { // encryption is better done beside the partition's loop
            transport.acceptAtHome();
        }
        this.secured = secured;
        this.loops = loops;
        own = Objects.requireNonNull(nodes.get(hello.node()));
        configured = Set.copyOf(nodes.keySet());
        nodes.forEach(this::learn);
    }

    @Override
    public void onImage(ClusterImage image) {
        admission.onImage(image);
        meetAll(image);
        image.left().keySet().forEach(this::forget);
    }

    @Override
    public void meetAll(ClusterImage image) {
        image.nodes().forEach((node, known) -> {
            if (!outgoing.containsKey(node)) {
                meet(node, known.peerAddress());
            }
        });
    }

    @Override
    public void meet(int node, String advertised) {
        ListenAddress.parse(advertised).ifPresent(address -> connectTo(node, address));
    }

    /** Connects to a new node, or to the new address of a known one. */
    private void connectTo(int node, ListenAddress address) {
        Outgoing known = outgoing.get(node);
        boolean isNews = known == null || (!configured.contains(node) && !known.address.equals(address));
        if (isNews && learn(node, address) && listening != null) {
            Outgoing met = outgoing.get(node);
            if (met != null) {
                met.connect();
            }
        }
    }

    private boolean learn(int node, ListenAddress address) {
        if (node == self) {
            return false;
        }
        Loop home = loops.home();
        Loop loop = home != null && secured.tls().isEmpty()
                ? home
                : loops.all().get(node % loops.all().size());
        Outgoing before = outgoing.put(node, new Outgoing(node, address, loop));
        if (before != null) {
            before.end();
        }
        return true;
    }

    private void forget(int node) {
        Outgoing gone = outgoing.remove(node);
        if (gone != null) {
            gone.end();
        }
    }

    @Override
    public void listen() throws IOException {
        int share = DescriptorLimits.ofProcess().serviceSockets();
        SocketLimit sockets = new SocketLimit(() -> share + outgoing.size());
        listening = transport.listen(
                loops, new InetSocketAddress(own.host(), own.port()), null, sockets, link -> new Incoming());
        outgoing.values().forEach(Outgoing::connect);
    }

    @Override
    public LinkOptions security() {
        return secured;
    }

    @Override
    public Optional<ListenAddress> addressOf(int node) {
        return Optional.ofNullable(outgoing.get(node)).map(peer -> peer.address);
    }

    @Override
    public void host(GuestProtocol protocol) {
        transport.host(protocol);
    }

    @Override
    public void send(int node, int partition, PeerMessage message) {
        send(node, new Said(partition, message));
    }

    @Override
    public void note(int node, int subject, ByteBuffer text) {
        send(node, new Note(subject, text));
    }

    @Override
    public void noteAll(int subject, ByteBuffer text) {
        outgoing.keySet().forEach(node -> note(node, subject, text));
    }

    @Override
    public boolean reaches(int node) {
        Outgoing to = outgoing.get(node);
        return to != null && to.open != null;
    }

    private void send(int node, PeerFrame frame) {
        Outgoing to = outgoing.get(node);
        Link<PeerFrame> link = to == null ? null : to.open;
        if (link != null && link.isWritable()) {
            link.send(frame);
            // With several partitions, their batches share the write at the end of the turn.
            if (loops.home() != null
                    && frame instanceof Said said
                    && said.message() instanceof PeerMessage.AppendRequest) {
                link.writeQueued();
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        TcpListener open = listening;
        if (open != null) {
            open.close();
        }
        outgoing.values().forEach(Outgoing::end);
    }

    /** The established process keeps running if a duplicate has only reached a few nodes before it. */
    private boolean isMostlyRejectedAsDuplicate() {
        long accepting =
                outgoing.values().stream().filter(peer -> peer.open != null).count();
        return outgoing.values().stream()
                        .filter(peer -> PeerAdmission.isDuplicateId(peer.refusal))
                        .count()
                >= accepting;
    }

    private void hearOfSuccessor(Hello other) {
        if (admission.isSuccessor(other)) {
            listener.onLeftBehind(other.node());
        }
    }

    /** The link on which this node sends to one peer. */
    private final class Outgoing implements LinkHandler<PeerFrame> {
        private final int node;
        private final ListenAddress address;
        private final Loop loop;
        private volatile @Nullable Link<PeerFrame> open;
        private volatile boolean ended;
        private volatile String refusal = "";
        /** Failed connection attempts while the peer advertises another address. Owned by the loop. */
        private int misses;

        private int duplicateRefusals;
        private boolean wasAccepted;
        private boolean wasSlow;

        Outgoing(int node, ListenAddress address, Loop loop) {
            this.node = node;
            this.address = address;
            this.loop = loop;
        }

        void connect() {
            if (!closed && !ended) {
                transport.connect(loop, InetSocketAddress.createUnresolved(address.host(), address.port()), this);
            }
        }

        /** Closes the link and stops reconnecting. */
        void end() {
            ended = true;
            Link<PeerFrame> link = open;
            if (link != null) {
                link.close("this node is shutting down, or the peer has left or moved");
            }
        }

        @Override
        public void onOpen(Link<PeerFrame> link) {
            if (ended) {
                link.close("the link is no longer needed");
                return;
            }
            link.raiseFrameLimit();
            link.send(admission.hello());
        }

        @Override
        public void onFrame(Link<PeerFrame> link, PeerFrame frame) {
            if (frame instanceof Refused refused) {
                onRefused(refused.why());
            } else if (frame instanceof Hello other) {
                hearOfSuccessor(other);
                onResponse(link, other);
            } else {
                link.close("unexpected frame on an outgoing peer link");
            }
        }

        private void onRefused(String why) {
            if (why.equals(PeerAdmission.HAS_LEFT)) {
                listener.onDecommissioned();
            } else if (!why.equals(refusal) && !why.equals(lastObjection)) { // both nodes retry; log it once
                LOG.error("node {} at {} rejects this node: {}", node, address, why);
            }
            refusal = why;
            open = null;
            duplicateRefusals = PeerAdmission.isDuplicateId(why) && !wasAccepted ? duplicateRefusals + 1 : 0;
            if (duplicateRefusals >= DUPLICATE_REFUSALS && isMostlyRejectedAsDuplicate()) {
                closed = true;
                outgoing.values().forEach(Outgoing::end);
                listener.onDuplicateId(why);
            }
        }

        /** Handles the peer's Hello: its acceptance of this node, or a heartbeat. */
        private void onResponse(Link<PeerFrame> link, Hello other) {
            Optional<String> misfit = admission.incompatibility(node, other);
            if (ended || misfit.isPresent()) {
                misfit.ifPresent(this::onRefused);
                link.close(misfit.orElse("the link is no longer needed"));
                return;
            }
            wasAccepted = true;
            wasSlow = false;
            refusal = "";
            if (open == null) {
                open = link;
                LOG.info(
                        "connected to node {} at {}: release={} protocol={}",
                        node,
                        address,
                        other.release().product(),
                        admission.protocolWith(other));
            }
        }

        /**
         * Reports a peer that can connect here but cannot be reached: it appears online, yet replication to it fails.
         */
        private void onMissed(CloseReason reason) {
            Optional<String> elsewhere = admission.otherAdvertisedAddress(node, address.toString());
            misses = elsewhere.isPresent() ? misses + 1 : 0;
            if (misses == MISSES) {
                LOG.error(
                        "node {} advertises {} but is configured here as {}, so replication to it fails:"
                                + " cluster.nodes must agree on all nodes; {}",
                        node,
                        elsewhere.orElseThrow(),
                        address,
                        reason);
            }
        }

        @Override
        public void onIdle(Link<PeerFrame> link) {
            link.send(admission.hello());
        }

        @Override
        public void onClosed(Link<PeerFrame> link, CloseReason reason) {
            boolean strange = reason.kind() == Kind.TLS_FAILED || reason.kind() == Kind.UNAUTHENTICATED;
            boolean distrust = strange || !refusal.isEmpty();
            if (strange && !closed) {
                LOG.warn(
                        "TLS or shared-secret handshake with node {} at {} failed: {}; check cluster.tls and"
                                + " cluster.secret on both nodes",
                        node,
                        address,
                        reason);
            } else if (reason.kind() == Kind.HANDSHAKE_TIMEOUT && !closed && !wasSlow) {
                wasSlow = true;
                LOG.warn(
                        "node {} at {} accepts connections but does not respond in time: {}; one of the two nodes is paused or short of CPU, or the network loses packets",
                        node,
                        address,
                        reason);
            } else if (open != null && !closed) {
                LOG.info("lost the link to node {} at {}: {}", node, address, reason);
            } else if (open == null) {
                onMissed(reason);
            }
            open = null;
            if (!closed && !ended) {
                LoopTasks.schedule(loop, distrust ? REJECTED_RETRY_MS : RETRY_MS, this::connect);
            }
        }
    }

    /** A link on which a peer sends to this node. */
    private final class Incoming implements LinkHandler<PeerFrame> {
        private int node = -1;

        @Override
        public void onOpen(Link<PeerFrame> link) {}

        @Override
        public void onFrame(Link<PeerFrame> link, PeerFrame frame) {
            if (frame instanceof Hello other) {
                onHello(link, other);
            } else if (frame instanceof Said said && node >= 0) {
                listener.onMessage(node, said.partition(), said.message());
            } else if (frame instanceof Note note && node >= 0) {
                if (admission.hasLeft(this, node)) { // it gets no more metadata, so it must be told here
                    link.closeAfter(new Refused(PeerAdmission.HAS_LEFT), PeerAdmission.HAS_LEFT);
                } else {
                    onNote(link, note);
                }
            } else {
                link.close("the first frame on a peer link must be HELLO");
            }
        }

        /** Handles the handshake, or a heartbeat. */
        private void onHello(Link<PeerFrame> link, Hello other) {
            Optional<String> objection = admission.admit(this, other);
            hearOfSuccessor(other);
            if (admission.isSuccessorOf(other)) {
                link.send(admission.hello()); // tells the peer that the cluster was recovered without it
            }
            if (objection.isPresent()) {
                String why = objection.get();
                Outgoing back = outgoing.get(other.node());
                boolean isKnown = why.equals(lastObjection) || (back != null && why.equals(back.refusal));
                if (!isKnown && !why.equals(PeerAdmission.HAS_LEFT)) { // the peer retries, so log each reason once
                    LOG.warn("rejected node {} from {}: {}", other.node(), link.peer(), why);
                }
                lastObjection = why;
                link.closeAfter(new Refused(why), why);
            } else if (node < 0) {
                node = other.node();
                link.raiseFrameLimit();
                link.send(admission.hello());
                meet(node, other.address());
            }
        }

        private void onNote(Link<PeerFrame> link, Note note) {
            try {
                listener.onNote(node, note.subject(), note.text());
            } catch (IllegalArgumentException e) {
                LOG.warn("malformed message from node {}: {}", node, e.getMessage());
                link.close("malformed peer message: " + e.getMessage());
            }
        }

        @Override
        public void onIdle(Link<PeerFrame> link) {
            if (node >= 0) { // until then the socket may belong to the guest protocol
                link.send(admission.hello());
            }
        }

        @Override
        public void onClosed(Link<PeerFrame> link, CloseReason reason) {
            admission.onLinkClosed(this);
            LOG.debug("link from node {} ended: {}", node, reason);
        }
    }
}

package io.corduroy.server.link;

import io.corduroy.broker.access.AuditLog;
import io.corduroy.broker.access.Permissions;
import io.corduroy.broker.access.Right;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Nothing;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.Heartbeat;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.mirror.MirrorRequest;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.access.UserQuota;
import io.corduroy.server.partition.ClientLogin;
import io.corduroy.server.partition.LoopTasks;
import io.corduroy.server.partition.NodeClock;
import io.corduroy.server.text.Printable;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server side of one client link: its state, heartbeats and closing. {@link ClientHandshake} accepts the client,
 * and {@link PartitionAttachments} routes its commands. Owned by the link's loop.
 *
 * <pre>
 *   UNAUTHENTICATED --Hello--> ADMITTING --accept--> OPEN --Bye--> LEAVING
 *          \                      |                   |               |
 *           `---------------------+------refused------+---> ENDED <---'  (also when the link ends by itself)
 * </pre>
 *
 * <p>A protocol violation, such as a command before Hello or for an unknown partition, closes the link with an error.
 */
final class ServerLink implements LinkHandler<Frame> {

    private static final Logger LOG = LoggerFactory.getLogger(ServerLink.class);

    private static final long CLOCK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    /** What a link comes over. */
    enum Kind {
        TCP,
        IN_VM,
        /** A client that this node or another node of the cluster runs itself. */
        INTERNAL
    }

    private enum State {
        AWAITING_HELLO,
        ADMITTING,
        OPEN,
        LEAVING,
        ENDED
    }

    private final LinkContext context;
    private final ClientRegistry registry;
    private final LinkCounters counters;
    private final Kind kind;
    private final AdminEndpoint admin;
    private final NodeClock clock;
    private final long openedMs;
    private final LoginLease lease;
    private final LoginStanding standing;
    private final LinkLog log;
    private final List<Runnable> whenGone = new ArrayList<>();

    // Set once: link and pauses by onOpen, before this object is published; login before it is registered.
    private volatile @Nullable Link<Frame> link;
    private volatile @Nullable ClientLogin login;
    private volatile Optional<GatewayClient> gateway = Optional.empty();
    private @Nullable ReadingPauses pauses;
    private @Nullable PartitionAttachments attachments;
    private @Nullable UserQuota user;
    private @Nullable MirrorCalls mirrorCalls;
    private State state = State.AWAITING_HELLO;
    private OptionalLong trustedCluster = OptionalLong.empty();
    private long clockSentNs;
    private boolean inspecting;

    ServerLink(
            LinkContext context,
            ClientRegistry registry,
            LinkCounters counters,
            Kind kind,
            AdminEndpoint admin,
            LongSupplier clockMs) {
        this.context = context;
        this.registry = registry;
        this.counters = counters;
        this.kind = kind;
        this.admin = admin;
        this.clock = NodeClock.of(clockMs);
        this.openedMs = clock.monotonicMs();
        this.lease = new LoginLease(this, context.authenticator());
        this.standing = new LoginStanding(this, context.authenticator().directory(), clockMs);
        this.log = new LinkLog(this, counters);
    }

    /** Makes this the link of a gateway's engine, before the handshake. */
    ServerLink actFor(GatewayClient client) {
        gateway = Optional.of(client);
        return this;
    }

    /** Makes this a link on the peer port, whose Hello says which gateway client it is for. */
    ServerLink trustLoginsOf(long clusterId) {
        trustedCluster = OptionalLong.of(clusterId);
        return this;
    }

    // Transport events

    @Override
    public void onOpen(Link<Frame> opened) {
        link = opened;
        pauses = new ReadingPauses(opened);
        if (!registry.arrive(this)) {
            if (registry.isClosed()) { // a transient error, so that the client keeps reconnecting
                refuseNow(ErrorCode.SHUTTING_DOWN, "the server is shutting down");
            } else {
                refuseNow(ErrorCode.RESOURCE_EXHAUSTED, "too many connections; see listen.max-connections");
            }
        } else {
            registry.takeSurplus().ifPresent(ServerLink::closeIfSilent);
        }
    }

    /** Without a refusal, which is final: a client that was only slow reconnects. Any thread. */
    private void closeIfSilent() {
        onLoop(() -> {
            if (state == State.AWAITING_HELLO) {
                String reason = "it is the oldest of more than " + ClientRegistry.MAX_SILENT_LINKS
                        + " connections that have not begun to log in";
                counters.refusals.refused(peer(), CloseReason.Kind.HANDSHAKE_TIMEOUT, reason);
                link().close(reason);
            }
        });
    }

    @Override
    public void onFrame(Link<Frame> from, Frame frame) {
        log.onReceived(frame);
        if (frame instanceof ClientFrame.Command command) {
            onCommand(command);
        } else if (frame instanceof ClientFrame.Hello hello) {
            onHello(hello);
        } else if (frame instanceof ClientFrame.Reauthenticate renewal) {
            onReauthenticate(renewal);
        } else if (frame instanceof ClientFrame.MirrorCall call) {
            onMirrorCall(call);
        } else if (frame instanceof ClientFrame.Bye) {
            onBye();
        } else if (!(frame instanceof Heartbeat)) {
            refuseNow(ErrorCode.PROTOCOL, name(frame) + " is a server frame; clients must not send it");
        }
    }

    @Override
    public void onTurnEnd(Link<Frame> from) {
        sendClockIfDue();
        if (attachments != null) {
            attachments.onTurnEnd();
        }
    }

    @Override
    public void onWritable(Link<Frame> from) {
        if (attachments != null) {
            attachments.onWritable();
        }
    }

    @Override
    public void onIdle(Link<Frame> from) {
        sendClockIfDue();
        if (state == State.OPEN || state == State.LEAVING) {
            send(Heartbeat.INSTANCE);
        }
    }

    @Override
    public void onFault(Link<Frame> from, CloseReason reason) {
        // A refusal is final. A peer that was only slow or cut off sees its link close, and reconnects.
        if (reason.kind() != CloseReason.Kind.READ_IDLE && reason.kind() != CloseReason.Kind.HANDSHAKE_TIMEOUT) {
            refuseNow(ErrorCode.PROTOCOL, reason.text());
        } else if (reason.kind() == CloseReason.Kind.HANDSHAKE_TIMEOUT && isAdmitting()) {
            String why =
                    "the server could not check the login within listen.handshake-timeout; it or the user directory is overloaded";
            counters.refusals.refused(peer(), reason.kind(), why);
            refuseNow(ErrorCode.NOT_LEADER, why); // transient for clients of every release
        } else if (reason.kind() == CloseReason.Kind.HANDSHAKE_TIMEOUT) {
            counters.refusals.refused(peer(), reason.kind(), reason.text());
        }
    }

    @Override
    public void onClosed(Link<Frame> from, CloseReason reason) {
        boolean wasClient = state == State.OPEN;
        if ((state == State.AWAITING_HELLO && !reason.equals(CloseReason.BYPASS)) || state == State.ADMITTING) {
            counters.refused.increment();
        }
        detach();
        state = State.ENDED;
        registry.leave(this);
        whenGone.forEach(Runnable::run);
        whenGone.clear();
        if (wasClient && reason.equals(CloseReason.CHANNEL_CLOSED)) {
            log.onEnded("client closed its channel to reconnect: client={} peer={}", describe(), peer());
        } else if (wasClient) {
            counters.lost.increment();
            log.onEnded("connection lost: client={} peer={} reason={}", describe(), peer(), reason);
        } else {
            LOG.debug("connection closed: client={} peer={} reason={}", describe(), peer(), reason);
        }
    }

    // Client frames

    private void onHello(ClientFrame.Hello hello) {
        if (state != State.AWAITING_HELLO) {
            refuseNow(ErrorCode.PROTOCOL, "duplicate Hello frame");
            return;
        }
        registry.onHello(this);
        state = State.ADMITTING;
        pauses().add(ReadingPauses.ADMISSION);
        if (trustedCluster.isPresent()) {
            gateway = ForwardedLogin.decode(hello.password())
                    .filter(sent -> sent.clusterId() == trustedCluster.getAsLong() && sent.node() == context.node())
                    .map(sent -> sent.client(hello.user()));
            if (gateway.isEmpty()) { // transient: an address may have passed to another node
                refuseNow(ErrorCode.NOT_LEADER, "the forwarded login is not for this node and cluster");
                return;
            }
        }
        new ClientHandshake(this, context, registry, hello).start();
    }

    /** The node has no quorum, so the login may be out of date: the link serves only reads, and only while that lasts. */
    void restrictToInspection() {
        inspecting = true;
    }

    boolean isInspecting() {
        return inspecting;
    }

    /** Whether the handshake may continue; false once the link has closed. */
    boolean isAdmitting() {
        return state == State.ADMITTING;
    }

    /** Whether the client is accepted and is not leaving. */
    boolean isOpen() {
        return state == State.OPEN;
    }

    /** Registers the link under the client's instance and client identifier. */
    ClientRegistry.Entry register(ClientLogin client) {
        login = client;
        return registry.enter(client, this);
    }

    void audit(AuditLog.Outcome outcome, String user, String detail) {
        String source = gateway.map(client -> client.protocol().toUpperCase(Locale.ROOT))
                .orElse("CLIENT");
        AuditLog.record(outcome, user, source + " " + peer(), "connect", detail);
    }

    /** Completes the handshake. */
    void open(ClientLogin client, UserQuota quota, ServerFrame.Welcome welcome) {
        Link<Frame> open = link();
        state = State.OPEN;
        user = quota;
        counters.accepted.increment();
        attachments = new PartitionAttachments(this, context, client, quota, admin, registry);
        open.raiseFrameLimit();
        send(welcome);
        clockSentNs = open.loop().nowNs();
        LOG.debug(
                "client connected: client={} peer={} product={}", describe(), peer(), Printable.line(client.product()));
        pauses().remove(ReadingPauses.ADMISSION);
    }

    private void onCommand(ClientFrame.Command command) {
        if (allows(command)) {
            Objects.requireNonNull(attachments).onCommand(command);
        }
    }

    private void onReauthenticate(ClientFrame.Reauthenticate frame) {
        if (allows(frame)) {
            lease.renew(frame.token());
        }
    }

    private void onMirrorCall(ClientFrame.MirrorCall frame) {
        if (!allows(frame)) {
            return;
        }
        if (mirrorCalls == null) {
            mirrorCalls = registry.mirrors
                    .map(gateway -> new MirrorCalls(
                            this, Objects.requireNonNull(login), context, admin, gateway, registry.mirrorRequests))
                    .orElse(null);
        }
        if (mirrorCalls == null) {
            refuseNow(ErrorCode.PROTOCOL, "this connection cannot serve a mirror");
        } else {
            mirrorCalls.onCall(frame);
        }
    }

    /** Closes the link if a frame does not fit its state or its protocol version. */
    private boolean allows(ClientFrame frame) {
        if (state != State.OPEN) {
            refuseNow(ErrorCode.PROTOCOL, name(frame) + " is not allowed before Hello or after Bye");
            return false;
        }
        if (frame.sinceVersion() > Objects.requireNonNull(login).protocolVersion()) {
            refuseNow(ErrorCode.PROTOCOL, name(frame) + " requires protocol version " + frame.sinceVersion());
            return false;
        }
        if (inspecting
                && !isInternal()
                && !(AdminFrames.onlyReads(frame)
                        && context.cluster().isolation().isPresent())) {
            context.cluster()
                    .isolation()
                    .ifPresentOrElse(
                            why -> refuseNow(ErrorCode.RESOURCE_EXHAUSTED, why.refusal()),
                            () -> refuseNow(
                                    ErrorCode.NOT_LEADER, "this node has a quorum again; the client must log in anew"));
            return false;
        }
        return true;
    }

    /** 0 if the client shares our clock or runs in a node. */
    long timeForClient() {
        return isTcp() && gateway.isEmpty() ? clock.wallClockMs() : 0;
    }

    private void sendClockIfDue() {
        long nowNs = link().loop().nowNs();
        if (state == State.OPEN && nowNs - clockSentNs >= CLOCK_INTERVAL_NS) {
            clockSentNs = nowNs;
            long timeMs = timeForClient();
            if (timeMs != 0) {
                send(new ServerFrame.Clock(timeMs));
            }
        }
    }

    private void onBye() {
        if (state != State.OPEN) {
            refuseNow(ErrorCode.PROTOCOL, "unexpected Bye frame");
            return;
        }
        state = State.LEAVING;
        pauses().add(ReadingPauses.FAREWELL);
        LOG.debug("client disconnected: client={} peer={}", describe(), peer());
        Objects.requireNonNull(attachments).leave();
    }

    // Calls from other links and from the node, on any thread

    /** Sends the error and closes the link. */
    void refuse(ErrorCode code, String reason) {
        onLoop(() -> refuseNow(code, reason));
    }

    /**
     * Makes the client log in again, unless another node has checked its login. A gateway's engine would reconnect with the earlier
     * result, so its refusal is final.
     */
    void endLogin(String reason) {
        onLoop(() -> {
            if (state == State.OPEN && !(gateway.isPresent() && isTcp())) {
                refuseNow(gateway.isPresent() ? ErrorCode.AUTHENTICATION_FAILED : ErrorCode.NOT_LEADER, reason);
            }
        });
    }

    /** Closes this link because its client has reconnected; calls back on this loop once it has detached. */
    void closeForReconnect(Runnable gone) {
        onLoop(() -> {
            if (state == State.ENDED) {
                gone.run();
                return;
            }
            whenGone.add(gone);
            link().close("the client reconnected");
        });
    }

    /** Sends a new metadata image, if the client is accepted. */
    void tell(MetadataImage image) {
        onLoop(() -> {
            if (state == State.OPEN) {
                send(new ServerFrame.Image(addressed(image)));
            }
        });
    }

    /** Engines that run in a node address nodes by their numbers. */
    MetadataImage addressed(MetadataImage image) {
        if (inspecting
                && !isInternal()) { // the client must ask here and be told why not, instead of waiting for a leader
            return ClientAcceptor.ledBy(context.node(), image);
        }
        return isInternal() || gateway.isPresent() ? ClientAcceptor.byNodeNumber(image) : image;
    }

    Optional<GatewayClient> gateway() {
        return gateway;
    }

    /** The name of a client whose protocol has no JMS client ID. */
    Optional<String> clientName() {
        return link instanceof AuthenticatingLink bridge ? Optional.of(bridge.clientName()) : Optional.empty();
    }

    /** What the application speaks. */
    String protocol() {
        return link instanceof AuthenticatingLink bridge
                ? bridge.protocol()
                : gateway.map(GatewayClient::protocol).orElse("corduroy");
    }

    /** The application's address. */
    String peer() {
        return gateway.map(GatewayClient::peer).orElseGet(link()::peer);
    }

    Permissions permissions() {
        return Objects.requireNonNull(user, "the client is not authenticated").permissions();
    }

    /** The node's policy may be out of date, so a denial is confirmed. */
    void authorizeProducer(DestinationName destination, Completion<Nothing> completion) {
        ClientLogin client = login;
        if (client == null || user == null || permissions().has(Right.SEND, destination)) {
            completion.onDone(Nothing.NOTHING);
        } else {
            admin.authorizeProducer(client, destination, completion);
        }
    }

    void chargeSend() {
        if (user != null && user.isRateLimited()) {
            user.charge(link().loop().nowNs(), 1);
        }
    }

    long throttleMs() {
        return user == null ? 0 : user.pauseMs(link().loop().nowNs());
    }

    boolean isThrottled() {
        return pauses().has(ReadingPauses.RATE);
    }

    long ageMs() {
        return clock.monotonicMs() - openedMs;
    }

    Optional<ClientLogin> login() {
        return Optional.ofNullable(login);
    }

    boolean isOfMirror() {
        return gateway.isEmpty()
                && login().filter(client -> client.product().equals(MirrorRequest.PRODUCT))
                        .isPresent();
    }

    boolean isUser(String user) {
        return login().filter(client -> client.user().equals(user)).isPresent();
    }

    // Closing

    void closeAfterBye() {
        if (state == State.LEAVING) {
            registry.leave(this); // before the client can see the end and come back under the same client identifier
            closeAfter(Heartbeat.INSTANCE, "closed by the client"); // all that was sent before is written first
        }
    }

    void refuseNow(ErrorCode code, String reason) {
        if (state == State.ENDED) {
            return;
        }
        if (code == ErrorCode.NOT_AUTHORIZED) {
            audit(
                    AuditLog.Outcome.DENIED,
                    login().map(ClientLogin::verifiedUser).orElse(""),
                    reason);
        }
        log.onRefused(code, reason);
        if (state == State.OPEN) {
            counters.refused.increment();
        }
        detach();
        state = state == State.OPEN ? State.LEAVING : state;
        pauses().add(ReadingPauses.FAREWELL);
        closeAfter(new ServerFrame.Refused(code, reason), reason);
    }

    private void detach() {
        lease.cancel();
        if (attachments != null) {
            attachments.disconnect(false);
        }
    }

    // For the handshake and the attachments

    /** Every frame to the client goes through this method or the next two. Any thread. */
    void send(Frame frame) {
        log.onSending(frame);
        link().send(frame);
    }

    void sendSoon(Frame frame) {
        log.onSending(frame);
        link().sendSoon(frame);
    }

    private void closeAfter(Frame last, String reason) {
        log.onSending(last);
        link().closeAfter(last, reason);
    }

    void onLoop(Runnable task) {
        LoopTasks.run(link().loop(), task);
    }

    boolean isTcp() {
        return kind == Kind.TCP;
    }

    boolean isInternal() {
        return kind == Kind.INTERNAL;
    }

    /** Whether the node has opened this link, for itself or for a client of another protocol. */
    boolean isOpenedByNode() {
        return isInternal() || gateway.isPresent() || trustedCluster.isPresent() || link instanceof AuthenticatingLink;
    }

    Link<Frame> link() {
        return Objects.requireNonNull(link, "the link has not opened");
    }

    LoginStanding standing() {
        return standing;
    }

    LoginLease lease() {
        return lease;
    }

    ReadingPauses pauses() {
        return Objects.requireNonNull(pauses, "the link has not opened");
    }

    String describe() {
        ClientLogin client = login;
        if (client == null) {
            return "unknown";
        }
        return client.clientId().isEmpty() ? client.instance().toString() : Printable.line(client.clientId());
    }

    static String name(Frame frame) {
        return frame.getClass().getSimpleName();
    }
}

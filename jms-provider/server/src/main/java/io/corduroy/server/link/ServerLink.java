package io.corduroy.server.link;

import io.corduroy.broker.access.AuditLog;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.state.Producer;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.MetadataImage;
import io.corduroy.protocol.ProtocolVersion;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.Heartbeat;
import io.corduroy.protocol.frame.KeptCommand;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.server.access.UserQuota;
import io.corduroy.server.login.Authentication;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.login.Identity;
import io.corduroy.server.partition.ClientLogin;
import io.corduroy.server.partition.ClientPort;
import io.corduroy.server.partition.PartitionDoor;
import io.corduroy.server.text.Printable;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server side of one client link. Owned by the link's loop.
 *
 * <pre>
 *   STRANGER --Hello--> ADMITTING --accept--> OPEN --Bye--> LEAVING
 *       \                  |                   |               |
 *        `-----------------+------refused------+---> ENDED <---'  (also when the link ends by itself)
 * </pre>
 *
 * <p>A protocol violation, such as a command before Hello or for an unknown partition, closes the link with an error.
 */
final class ServerLink implements LinkHandler<Frame>, ClientFrame.Handler {

    private static final Logger LOG = LoggerFactory.getLogger(ServerLink.class);

    private static final long CLOCK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    /** The longest interval that a client's URL can set. */
    private static final int MAX_HEARTBEAT_MS = 3_600_000;

    /** What a link comes over. */
    enum Kind {
        TCP,
        IN_VM,
        /** A client that this node or another node of the cluster runs itself. */
        INTERNAL
    }

    private enum State {
        STRANGER,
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
    private final LongSupplier clockMs;
    private final long openedMs;
    /** By partition. */
    private @Nullable AttachedPort[] attached;
    /** Partitions that have detached the client; commands that it sent before learning this are dropped. */
    private final BitSet left = new BitSet();

    private final UnawaitedResponses unawaited = new UnawaitedResponses();
    private final List<Runnable> whenGone = new ArrayList<>();

    // Set once: link and pauses by onOpen, before this object is published; login before it is registered.
    private volatile @Nullable Link<Frame> link;
    private volatile @Nullable ClientLogin login;
    private @Nullable ReadingPauses pauses;
    private @Nullable Handover handover;
    private @Nullable LinkQuota quota;
    private volatile @Nullable RequestWindow window;
    private State state = State.STRANGER;
    private int farewellsMissing;
    private long clockSentNs;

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
        this.clockMs = clockMs;
        this.openedMs = clockMs.getAsLong();
        this.attached = new @Nullable AttachedPort[context.partitions().size() + 1];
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
            if (state == State.STRANGER) {
                String reason = "it is the oldest of more than " + ClientRegistry.MAX_SILENT_LINKS
                        + " connections that have not begun to log in";
                counters.refusals.refused(link().peer(), CloseReason.Kind.HANDSHAKE_TIMEOUT, reason);
                link().close(reason);
            }
        });
    }

    @Override
    public void onFrame(Link<Frame> from, Frame frame) {
        if (frame instanceof ClientFrame spoken) {
            spoken.dispatch(this);
        } else if (!(frame instanceof Heartbeat)) {
            refuseNow(ErrorCode.PROTOCOL, name(frame) + " is a server frame; clients must not send it");
        }
    }

    @Override
    public void onTurnEnd(Link<Frame> from) {
        sendClockIfDue();
        if (handover != null) {
            handover.flush();
        }
    }

    @Override
    public void onWritable(Link<Frame> from) {
        ClientLogin client = login;
        if (client != null) {
            for (AttachedPort port : ports()) {
                onLoopOf(port.door, () -> port.door.onWritable(client.instance()));
            }
        }
    }

    @Override
    public void onIdle(Link<Frame> from) {
        sendClockIfDue();
        if (state == State.OPEN || state == State.LEAVING) {
            from.send(Heartbeat.INSTANCE);
        }
    }

    @Override
    public void onFault(Link<Frame> from, CloseReason reason) {
        // A refusal is final. A peer that was only slow or cut off sees its link close, and reconnects.
        if (reason.kind() != CloseReason.Kind.READ_IDLE && reason.kind() != CloseReason.Kind.HANDSHAKE_TIMEOUT) {
            refuseNow(ErrorCode.PROTOCOL, reason.text());
        } else if (reason.kind() == CloseReason.Kind.HANDSHAKE_TIMEOUT) {
            counters.refusals.refused(from.peer(), reason.kind(), reason.text());
        }
    }

    @Override
    public void onClosed(Link<Frame> from, CloseReason reason) {
        boolean wasClient = state == State.OPEN;
        if (state == State.STRANGER || state == State.ADMITTING) {
            counters.refused.increment();
        }
        disconnect(false);
        state = State.ENDED;
        registry.leave(this);
        whenGone.forEach(Runnable::run);
        whenGone.clear();
        if (wasClient && reason.equals(CloseReason.CHANNEL_CLOSED)) {
            logConnection("client closed its channel to reconnect: client={} peer={}", describe(), from.peer());
        } else if (wasClient) {
            counters.lost.increment();
            logConnection("connection lost: client={} peer={} reason={}", describe(), from.peer(), reason);
        } else {
            LOG.debug("connection closed: client={} peer={} reason={}", describe(), from.peer(), reason);
        }
    }

    // Client frames

    @Override
    public void onHello(ClientFrame.Hello hello) {
        if (state != State.STRANGER) {
            refuseNow(ErrorCode.PROTOCOL, "duplicate Hello frame");
            return;
        }
        registry.onHello(this);
        OptionalInt version = ProtocolVersion.choose(hello.minVersion(), hello.maxVersion());
        if (version.isEmpty()) {
            refuseNow(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "the client supports protocol versions " + hello.minVersion() + " to " + hello.maxVersion()
                            + ", this server " + ProtocolVersion.OLDEST + " to " + ProtocolVersion.NEWEST
                            + (hello.maxVersion() < ProtocolVersion.OLDEST
                                    ? ": use a newer client"
                                    : ": upgrade the servers before their clients"));
            return;
        }
        if (hello.instance().isInternal() != (kind == Kind.INTERNAL)) {
            refuseNow(ErrorCode.NOT_AUTHORIZED, "this client instance ID is reserved for servers");
            return;
        }
        Optional<String> elsewhere = context.elsewhere().get();
        if (elsewhere.isPresent()) {
            refuseNow(ErrorCode.NOT_LEADER, elsewhere.get());
            return;
        }
        state = State.ADMITTING;
        pauses().add(ReadingPauses.ADMISSION);
        Link<Frame> open = link();
        context.authenticator()
                .identify(new Authenticator.Login(hello.user(), hello.password(), open.peer(), open.peerCertificate()))
                .exceptionally(failure -> {
                    LOG.error("the authenticator failed: peer={}", open.peer(), failure);
                    return Authentication.REJECTED;
                })
                .thenAccept(result -> onLoop(() -> onAuthenticated(hello, version.getAsInt(), result)));
    }

    private void onAuthenticated(ClientFrame.Hello hello, int version, Authentication result) {
        if (state != State.ADMITTING) {
            return; // the link closed meanwhile
        }
        if (result.verdict() == Authenticator.Verdict.BUSY) {
            refuseNow(
                    ErrorCode.RESOURCE_EXHAUSTED,
                    "too many pending authentication requests, or the user directory is unavailable; try again later");
            return;
        }
        if (!result.isAccepted()) {
            audit(AuditLog.Outcome.DENIED, hello.user(), "authentication failed");
            refuseNow(
                    ErrorCode.AUTHENTICATION_FAILED,
                    hello.user().isEmpty() && link().peerCertificate().isEmpty()
                            ? "the client gave no user name and no client certificate, and anonymous access is disabled"
                            : "wrong user name or password, or anonymous access is disabled");
            return;
        }
        if (version < ProtocolVersion.V3) { // an older client keeps its interval and ignores Welcome's
            link().raiseReadIdle(Heartbeat.MISSED_AT_MOST * Math.min(hello.heartbeatMs(), MAX_HEARTBEAT_MS));
        }
        Identity identity = result.identity();
        ClientLogin client = new ClientLogin(
                hello.instance(),
                hello.clientId(),
                identity.isAnonymous() ? hello.user() : identity.user(),
                identity.user(),
                context.userIdRequired() && !identity.isAnonymous(),
                hello.resumable(),
                hello.product(),
                link().peer(),
                version,
                identity.groups());
        enter(client, version);
    }

    private void enter(ClientLogin client, int version) {
        if (state != State.ADMITTING) {
            return;
        }
        login = client;
        switch (registry.enter(client, this)) {
            case ENTERED -> admit(client, version);
            case CLIENT_ID_TAKEN ->
                refuseNow(
                        ErrorCode.CLIENT_ID_IN_USE,
                        "client identifier \"" + client.clientId() + "\" is in use by another connection");
            case FOREIGN_INSTANCE -> refuseNow(ErrorCode.NOT_AUTHORIZED, "this connection belongs to another user");
            // The client noticed first that its old link is dead; that link must detach from every partition.
            case OLD_LINK_PRESENT ->
                registry.linkOf(client.instance())
                        .ifPresentOrElse(
                                old -> old.giveWay(() -> onLoop(() -> enter(client, version))),
                                () -> enter(client, version));
        }
    }

    private void admit(ClientLogin client, int version) {
        Optional<UserQuota> granted = registry.access.connect(client.identity());
        if (granted.isEmpty()) {
            audit(AuditLog.Outcome.DENIED, client.vouchedUser(), "connection limit reached");
            refuseNow(
                    ErrorCode.RESOURCE_EXHAUSTED,
                    "this user has reached the connection limit; see \"corduroy acl list\"");
            return;
        }
        quota = new LinkQuota(granted.get(), pauses(), link().loop());
        if (!client.vouchedUser().isEmpty()) {
            audit(
                    AuditLog.Outcome.ALLOWED,
                    client.vouchedUser(),
                    client.instance().toString());
        }
        welcome(version);
    }

    private void audit(AuditLog.Outcome outcome, String user, String detail) {
        AuditLog.record(outcome, user, "CLIENT " + link().peer(), "connect", detail);
    }

    private void welcome(int version) {
        Link<Frame> open = link();
        state = State.OPEN;
        counters.accepted.increment();
        ClientLogin client = Objects.requireNonNull(login);
        handover = new Handover(client.instance(), pauses(), open.loop(), registry.handedOverBytes);
        window = kind == Kind.TCP ? new RequestWindow(pauses()) : null;
        open.raiseFrameLimit();
        open.send(new ServerFrame.Welcome(
                version,
                context.node(),
                context.image().get().forVersion(version),
                context.codec().maxFrameBytes(),
                context.maxMessageBytes(),
                context.wholeBytes(),
                context.pieceBytes(),
                context.heartbeatMs(),
                client.vouchedUser(),
                client.userIdRequired(),
                timeFor(client),
                version >= ProtocolVersion.V2 && context.cluster().level() >= ClusterLevel.L2
                        ? Producer.MAX_UNCONFIRMED
                        : ServerFrame.Welcome.BASE_MAX_UNCONFIRMED));
        clockSentNs = open.loop().nowNs();
        logConnection(
                "client connected: client={} peer={} product={}",
                describe(),
                open.peer(),
                Printable.line(client.product()));
        pauses().remove(ReadingPauses.ADMISSION);
    }

    @Override
    public void onCommand(ClientFrame.Command command) {
        if (state != State.OPEN) {
            if (state != State.ENDED) {
                refuseNow(ErrorCode.PROTOCOL, name(command) + " is not allowed before Hello or after Bye");
            }
            return;
        }
        if (command.sinceVersion() > Objects.requireNonNull(login).protocolVersion()) {
            refuseNow(ErrorCode.PROTOCOL, name(command) + " requires protocol version " + command.sinceVersion());
            return;
        }
        int number = command.partition();
        if (window != null) {
            window.onCommand(command);
        }
        if (command instanceof ClientFrame.Admin asked
                && new AdminFrames(admin, context.codec(), Objects.requireNonNull(login), link(), this::respond)
                        .handle(asked)) {
            return;
        }
        if (command instanceof ClientFrame.Attach attach && context.isNotYetActive(number)) {
            left.set(number); // the client may have a newer image than this node
            link().send(new ServerFrame.Failed(
                    number,
                    attach.requestId(),
                    ErrorCode.NOT_LEADER,
                    "partition " + number + " is not active on this node"));
            return;
        }
        if (number < 1 || number > context.partitions().size()) {
            refuseNow(
                    ErrorCode.PROTOCOL,
                    "partition " + number + ": this node has 1 to "
                            + context.partitions().size());
            return;
        }
        if (number >= attached.length) {
            attached = Arrays.copyOf(attached, number + 1);
        }
        PartitionDoor door = door(number);
        if (command instanceof ClientFrame.Attach attach) {
            attach(new AttachedPort(door, attach.requestId()));
        }
        if (attached[number] == null) {
            if (window != null) {
                window.onDetached(number);
            }
            if (!left.get(number)) {
                refuseNow(ErrorCode.PROTOCOL, name(command) + " before Attach to partition " + number);
            }
            return;
        }
        if (quota != null) {
            quota.onCommand(command);
        }
        unawaited.onCommand(command);
        if (door.loop().inLoop()) {
            door.execute(Objects.requireNonNull(login).instance(), command);
        } else {
            ClientFrame.Command kept = kind != Kind.TCP ? command : KeptCommand.copyOf(command);
            handover().add(door, kept, context.codec().sizeOf(kept));
        }
    }

    /** Replaces any earlier port: the client may have moved to another node and back without detaching. */
    private void attach(AttachedPort port) {
        int number = port.door.number();
        AttachedPort before = attached[number];
        if (before != null) {
            before.disconnect(false);
        }
        attached[number] = port;
        left.clear(number);
        ClientLogin client = Objects.requireNonNull(login);
        onLoopOf(port.door, () -> port.door.connect(client, port));
    }

    /** 0 if the client shares our clock or cannot read the time. */
    private long timeFor(ClientLogin client) {
        return kind == Kind.TCP && client.protocolVersion() >= ProtocolVersion.V2 ? clockMs.getAsLong() : 0;
    }

    private void sendClockIfDue() {
        long nowNs = link().loop().nowNs();
        if (state == State.OPEN && nowNs - clockSentNs >= CLOCK_INTERVAL_NS) {
            clockSentNs = nowNs;
            long timeMs = timeFor(Objects.requireNonNull(login));
            if (timeMs != 0) {
                link().send(new ServerFrame.Clock(timeMs));
            }
        }
    }

    private void logConnection(String format, Object... arguments) {
        if (kind == Kind.INTERNAL) {
            LOG.debug(format, arguments);
        } else {
            LOG.info(format, arguments);
        }
    }

    @Override
    public void onBye(ClientFrame.Bye bye) {
        if (state != State.OPEN) {
            refuseNow(ErrorCode.PROTOCOL, "unexpected Bye frame");
            return;
        }
        state = State.LEAVING;
        pauses().add(ReadingPauses.FAREWELL);
        farewellsMissing = ports().size();
        logConnection("client disconnected: client={} peer={}", describe(), link().peer());
        disconnect(true);
        closeWhenAllSaidFarewell();
    }

    // Calls from partitions and other links, on any thread

    /** The client's attachment to one partition. */
    private final class AttachedPort implements ClientPort {
        private final PartitionDoor door;
        private final long requestId;
        /** The client has sent Bye, and the partition has not completed it yet. */
        private boolean owesFarewell;

        AttachedPort(PartitionDoor door, long requestId) {
            this.door = door;
            this.requestId = requestId;
        }

        @Override
        public void send(ServerFrame frame) {
            if (unawaited.contains(frame)) {
                link().sendSoon(frame);
            } else {
                respond(frame);
            }
        }

        @Override
        public boolean isWritable() {
            return link().isWritable();
        }

        @Override
        public void pauseReading(int partition) {
            onLoop(() -> {
                if (isHere()) {
                    pauses().add(partition);
                }
            });
        }

        @Override
        public void resumeReading(int partition) {
            onLoop(() -> {
                if (isHere()) {
                    pauses().remove(partition);
                }
            });
        }

        @Override
        public void refuse(ErrorCode code, String reason) {
            onLoop(() -> {
                if (owesFarewell) {
                    onFarewellNow();
                } else if (isHere() && code.passes()) {
                    sendAway(code, reason);
                } else if (isHere()) {
                    refuseNow(code, reason);
                }
            });
        }

        private boolean isHere() {
            return attached[door.number()] == this;
        }

        /** Detaches the client with a transient error, which follows the partition's earlier frames. */
        private void sendAway(ErrorCode code, String reason) {
            LOG.debug("client detached: client={} partition={} reason={}", describe(), door.number(), reason);
            disconnect(false);
            left.set(door.number());
            link().send(new ServerFrame.Failed(door.number(), requestId, code, reason));
            pauses().remove(door.number());
        }

        void disconnect(boolean orderly) {
            attached[door.number()] = null;
            if (window != null) {
                window.onDetached(door.number());
            }
            owesFarewell = orderly;
            ClientLogin client = Objects.requireNonNull(login);
            onLoopOf(door, () -> door.disconnect(client.instance(), this, orderly));
        }

        @Override
        public void onFarewell(int partition) {
            onLoop(this::onFarewellNow);
        }

        private void onFarewellNow() {
            if (owesFarewell) {
                owesFarewell = false;
                farewellsMissing--;
                closeWhenAllSaidFarewell();
            }
        }
    }

    /** Any thread. */
    private void respond(ServerFrame frame) {
        link().send(frame);
        RequestWindow open = window;
        if (open != null && open.mayAwait(frame)) {
            onLoop(() -> open.onResponse(frame.partition(), frame.requestId()));
        }
    }

    private List<AttachedPort> ports() {
        List<AttachedPort> ports = new ArrayList<>();
        for (AttachedPort port : attached) {
            if (port != null) {
                ports.add(port);
            }
        }
        return ports;
    }

    /** Sends the error and closes the link. */
    void refuse(ErrorCode code, String reason) {
        onLoop(() -> refuseNow(code, reason));
    }

    /** Closes this link because its client has reconnected; calls back on this loop once it has detached. */
    private void giveWay(Runnable gone) {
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
                link().send(new ServerFrame.Image(
                        image.forVersion(Objects.requireNonNull(login).protocolVersion())));
            }
        });
    }

    boolean isThrottled() {
        return pauses().has(ReadingPauses.RATE);
    }

    long ageMs() {
        return Math.max(0, clockMs.getAsLong() - openedMs);
    }

    Optional<ClientLogin> login() {
        return Optional.ofNullable(login);
    }

    boolean isUser(String user) {
        return login().filter(client -> client.user().equals(user)).isPresent();
    }

    // Closing

    private void closeWhenAllSaidFarewell() {
        if (state == State.LEAVING && farewellsMissing == 0) {
            registry.leave(this); // before the client can see the end and come back under the same client identifier
            link().closeAfter(Heartbeat.INSTANCE, "closed by the client"); // all that was sent before is written first
        }
    }

    private void refuseNow(ErrorCode code, String reason) {
        if (state == State.ENDED) {
            return;
        }
        if (code == ErrorCode.NOT_AUTHORIZED) {
            audit(AuditLog.Outcome.DENIED, login().map(ClientLogin::vouchedUser).orElse(""), reason);
        }
        logRefusal(code, reason);
        if (state == State.OPEN) {
            counters.refused.increment();
        }
        disconnect(false);
        state = state == State.OPEN ? State.LEAVING : state;
        pauses().add(ReadingPauses.FAREWELL);
        link().closeAfter(new ServerFrame.Refused(code, reason), reason);
    }

    /** A shutdown or a missing leader is the node's state, which has log lines of its own. */
    private void logRefusal(ErrorCode code, String reason) {
        if (kind == Kind.INTERNAL || code == ErrorCode.SHUTTING_DOWN || code == ErrorCode.NOT_LEADER) {
            LOG.debug("connection ended: peer={} code={} reason={}", link().peer(), code, Printable.line(reason));
        } else {
            String client = login == null ? "" : " (client " + describe() + ")";
            counters.refusals.refused(link().peer(), code, Printable.line(reason) + client);
        }
    }

    /** Detaches from each partition, once. */
    private void disconnect(boolean orderly) {
        if (quota != null) {
            quota.release();
        }
        if (handover != null) {
            handover.flush();
        }
        ports().forEach(port -> port.disconnect(orderly));
    }

    // Helpers

    private void onLoopOf(PartitionDoor door, Runnable task) {
        if (handover != null) {
            handover.flush();
        }
        if (door.loop().inLoop()) {
            task.run();
            return;
        }
        try {
            door.loop().execute(task);
        } catch (RejectedExecutionException e) {
            LOG.debug("partition {} has stopped already", door.number(), e); // the node is closing
        }
    }

    private void onLoop(Runnable task) {
        Link<Frame> open = link();
        if (open.loop().inLoop()) {
            task.run();
            return;
        }
        try {
            open.loop().execute(task);
        } catch (RejectedExecutionException e) {
            LOG.debug("link loop has stopped already: peer={}", open.peer(), e); // the link has closed with its loop
        }
    }

    private PartitionDoor door(int number) {
        return context.partitions().get(number - 1);
    }

    private Link<Frame> link() {
        return Objects.requireNonNull(link, "the link has not opened");
    }

    private ReadingPauses pauses() {
        return Objects.requireNonNull(pauses, "the link has not opened");
    }

    private Handover handover() {
        return Objects.requireNonNull(handover, "the client is not authenticated");
    }

    private String describe() {
        ClientLogin client = login;
        if (client == null) {
            return "unknown";
        }
        return client.clientId().isEmpty() ? client.instance().toString() : Printable.line(client.clientId());
    }

    private static String name(Frame frame) {
        return frame.getClass().getSimpleName();
    }
}

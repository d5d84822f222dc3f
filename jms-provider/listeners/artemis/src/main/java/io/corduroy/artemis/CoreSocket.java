package io.corduroy.artemis;

import io.corduroy.artemis.wire.CoreRequest;
import io.corduroy.artemis.wire.CoreRequestReader;
import io.corduroy.artemis.wire.CoreResponse;
import io.corduroy.artemis.wire.PacketSplitter;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.gateway.Gateway;
import io.corduroy.gateway.StreamSocket;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.partition.LoopTasks;
import io.corduroy.server.trace.FrameText;
import io.corduroy.server.trace.FrameTrace;
import io.corduroy.transport.CloseReason;
import io.corduroy.transport.Link;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Heartbeats, the topology, logins and fatal errors. */
final class CoreSocket extends StreamSocket {
    private static final long PINGS = 0;
    private static final long LOGINS = 1;

    /** Room for the headers of the largest message. */
    private static final int HEADER_BYTES = 64 << 10;

    private static final int MIN_TIME_TO_LIVE_MS = 100;
    private static final int DEFAULT_TIME_TO_LIVE_MS = 60_000;

    /** A client may ping just as often as its time to live demands. Artemis looks for silent clients only at this interval. */
    private static final int LATE_PING_MS = 2_000;

    /** If the socket closes while the client reads the last packet, it may miss the error, or leave a call waiting. */
    private static final int ERROR_LINGER_MS = 500;

    private static final FrameText TEXT = new FrameText(
            "io.corduroy.artemis.wire.", Set.of("address", "queue", "key", "id", "host"), UnaryOperator.identity());
    private static final FrameTrace<Object> TRACE = new FrameTrace<>("artemis", TEXT::of);

    final TemporaryOwners temporaryOwners;
    private final TopologyAnnouncer members;
    private PacketSplitter splitter = new PacketSplitter();
    private @Nullable CoreClient client;
    private TopologyAnnouncer.@Nullable View announced;
    private long channelOfRequest = LOGINS;
    private int timeToLiveMs = DEFAULT_TIME_TO_LIVE_MS;
    private int slot = -1;
    private boolean subscribed;
    private boolean reconnects;
    private boolean failed;

    /** The lower of the client's and the server's. */
    int version = CoreResponse.VERSION;

    CoreSocket(Gateway gateway, Link<ByteBuffer> link, TopologyAnnouncer members, TemporaryOwners temporaryOwners) {
        super(gateway, link);
        this.members = members;
        this.temporaryOwners = temporaryOwners;
    }

    @Override
    protected void read(ByteBuffer in) {
        try {
            ByteBuffer bytes = splitter.read(in).orElse(null);
            if (bytes != null) {
                channelOfRequest = bytes.getLong(1);
                int oversize = splitter.oversizedBytes();
                CoreRequest.Packet packet = oversize == 0
                        ? CoreRequestReader.read(bytes)
                        : CoreRequestReader.readOversized(bytes, oversize);
                TRACE.onReceived(link, packet);
                execute(packet, Math.max(oversize, bytes.remaining()));
            }
        } catch (MalformedFrameException e) {
            onFailed(Failure.refused(ErrorCode.PROTOCOL, String.valueOf(e.getMessage())));
        }
        channelOfRequest = LOGINS;
    }

    private void execute(CoreRequest.Packet packet, int sizeBytes) throws MalformedFrameException {
        CoreRequest request = packet.request();
        if (request instanceof CoreRequest.Ping ping) {
            onPing(ping);
        } else if (request instanceof CoreRequest.SubscribeTopology subscription) {
            subscribe(subscription);
        } else if (request instanceof CoreRequest.CheckFailover check) {
            reconnects |= !check.node().isEmpty();
            write(LOGINS, new CoreResponse.FailoverAllowed());
        } else if (request instanceof CoreRequest.Reattach) {
            reconnects = true;
            write(LOGINS, new CoreResponse.NotReattached());
        } else if (request instanceof CoreRequest.CreateSession session) {
            createSession(session);
        } else if (client == null) {
            throw new MalformedFrameException("a session's packet came before the login");
        } else {
            client.execute(packet, sizeBytes);
        }
    }

    private void onPing(CoreRequest.Ping ping) {
        long wantedMs = ping.timeToLiveMs();
        timeToLiveMs = wantedMs < 0
                ? 0
                : (int) Math.min(Integer.MAX_VALUE - LATE_PING_MS, Math.max(MIN_TIME_TO_LIVE_MS, wantedMs));
        watchSilence();
        write(PINGS, new CoreResponse.Ping(wantedMs));
        if (client != null) {
            announceChanges();
            client.clientIds.claimIfFree();
        }
    }

    /** The server also pings by itself, because it does not read the client's pings while it is behind. */
    private void watchSilence() {
        link.setReadIdle(timeToLiveMs == 0 ? 0 : timeToLiveMs + LATE_PING_MS);
        if (timeToLiveMs > 0) {
            link.lowerWriteIdle(timeToLiveMs / 3);
        }
    }

    @Override
    public void onIdle(Link<ByteBuffer> idle) {
        write(PINGS, new CoreResponse.Ping(timeToLiveMs));
        if (client != null) {
            announceChanges();
        }
    }

    /** A session factory of the Core API logs in only with its first session. */
    private void subscribe(CoreRequest.SubscribeTopology subscription) throws MalformedFrameException {
        if (subscription.ofBroker()) {
            throw new MalformedFrameException("an Artemis broker cannot form a cluster with Corduroy");
        }
        version = Math.min(CoreResponse.VERSION, subscription.version());
        if (!subscribed && client == null) {
            awaitLogin();
            watchSilence();
        }
        subscribed = true;
        write(PINGS, members.self(version));
    }

    private void createSession(CoreRequest.CreateSession request) throws MalformedFrameException {
        version = Math.min(version, request.version());
        if (request.version() < CoreResponse.OLDEST_VERSION) {
            warn("a Core client was refused", CoreResponse.TOO_OLD);
            write(
                    LOGINS,
                    new CoreResponse.Refused(
                            CoreErrors.INCOMPATIBLE_VERSION, CoreResponse.TOO_OLD, CoreRequest.UNCORRELATED));
        } else if (request.channel() <= LOGINS || (client != null && client.hasSession(request.channel()))) {
            throw new MalformedFrameException("the channel " + request.channel() + " is in use");
        } else if (client == null) {
            logInWith(request);
        } else if (client.clientIds.isOfSameUser(request)) {
            openSession(client, request);
        } else {
            Failure other = Failure.refused(
                    ErrorCode.AUTHENTICATION_FAILED,
                    "all sessions of a connection must have the same user and password");
            write(LOGINS, CoreErrors.refusal(other, CoreRequest.UNCORRELATED));
        }
    }

    private void logInWith(CoreRequest.CreateSession request) {
        ClientIds clientIds = new ClientIds(this, request, reconnects);
        clientIds.logIn(Completion.of(
                done -> {
                    splitter.onLoggedIn(gateway.maxMessageBytes() + HEADER_BYTES);
                    watchSilence();
                    client = new CoreClient(this, clientIds);
                    openSession(client, request);
                },
                this::onFailed));
    }

    private void openSession(CoreClient owner, CoreRequest.CreateSession request) {
        announceChanges();
        if (request.xa() && slot < 0) {
            slot = members.takeSlot();
            announceSlot();
        }
        owner.openSession(request);
        write(LOGINS, new CoreResponse.SessionCreated());
    }

    private void announceChanges() {
        TopologyAnnouncer.View view = members.view();
        if (subscribed && !view.equals(announced)) {
            announced = view;
            members.entriesOf(view, version).forEach(entry -> write(PINGS, entry));
            announceSlot();
        }
    }

    /** It must be the latest entry with this node's address. */
    private void announceSlot() {
        if (subscribed && slot >= 0) {
            write(PINGS, members.entryOfSlot(slot, version));
        }
    }

    /** Counts memory of a client that has logged in. */
    void addHandles(int count) {
        Objects.requireNonNull(client).connection().addHandles(count);
    }

    /** Returns the packet's size. */
    int write(long channel, CoreResponse response) {
        CoreResponse.Packet packet = new CoreResponse.Packet(channel, response);
        TRACE.onSending(link, packet);
        ByteBuffer bytes = packet.encode();
        int size = bytes.remaining();
        link.send(bytes);
        return size;
    }

    @Override
    protected long unfinishedBytes() {
        return splitter.unfinishedBytes() + (client == null ? 0 : client.uploads.totalBytes());
    }

    @Override
    protected void dropUnfinished() {
        splitter = new PacketSplitter();
        if (client != null) {
            client.onEnded();
        }
    }

    /** The client needs the backup of this node. */
    @Override
    public void onDismissed(Failure why) {
        if (client != null) {
            announceChanges();
        }
        super.onDismissed(why);
    }

    /** An error that another node would not repeat only disconnects, so that the client fails over. */
    @Override
    public void onFailed(Failure failure) {
        if (failed) {
            return;
        }
        failed = true;
        if (failure.code().passes() || CoreErrors.isOfConnection(failure)) {
            write(PINGS, new CoreResponse.Disconnect());
        } else {
            write(channelOfRequest, CoreErrors.refusal(failure, CoreRequest.UNCORRELATED));
        }
        end(Completion.ignored());
        LoopTasks.schedule(link.loop(), ERROR_LINGER_MS, () -> refuse(failure.code(), failure.text()));
    }

    @Override
    public void onClosed(Link<ByteBuffer> closed, CloseReason reason) {
        if (slot >= 0) {
            members.freeSlot(slot);
        }
        subscribed = false; // its last packets may still be executed
        slot = Integer.MAX_VALUE;
        super.onClosed(closed, reason);
    }
}

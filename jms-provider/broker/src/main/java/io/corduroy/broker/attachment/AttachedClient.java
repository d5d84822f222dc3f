package io.corduroy.broker.attachment;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.delivery.BodyChunkReader;
import io.corduroy.broker.delivery.Consumer;
import io.corduroy.broker.port.ClientIdentity;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.state.client.ClientState;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.FrameVersions;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.DuplicateDetection;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LogPoint;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The transient state of a client instance: its link, consumers and open transactions. */
public final class AttachedClient {
    public static final int FIRST_PRUNING = 16;

    public final ClientInstanceId instance;
    /** The identity from the latest connection; incomplete after a restart until the client reconnects. */
    public ClientIdentity info;

    public final ClientAccess access = new ClientAccess(this);
    public final NumberMap<Consumer> consumers = new NumberMap<>();
    public final NumberMap<SessionSide> sessions = new NumberMap<>();
    /** Commands that came before the attachment was durable. */
    public final ArrayDeque<ClientFrame.Command> deferred = new ArrayDeque<>();

    /** The rest of a command, or of the client's end, that runs in slices. */
    public final WorkQueue work;

    /** The chunk reader of the current or previous link. */
    public @Nullable BodyChunkReader chunkReader;

    public LinkSide link;
    /** Null until the attachment is applied or registered early. */
    public @Nullable ClientState client;
    /** Consumers of the previous link, until the client has resumed. */
    public NumberMap<Consumer> stale = new NumberMap<>();

    public boolean connected;
    /** Between the attachment and Resumed. */
    public boolean resuming;

    /** Whether it has sent Resumed to this leader. */
    public boolean hasResumed;

    /** Consumers that it has opened with claims which were not accepted, for example because it lost a right. */
    public int refusedClaims;

    /** How many consumers it takes until the closed ones are looked through. */
    public int pruneConsumersAt = FIRST_PRUNING;

    /** The IDs of the subscriptions whose registration for it is appended and not yet applied. */
    public final List<Long> unappliedRegistrations = new ArrayList<>(0);

    /** Records that end its registration with a subscription, appended and not yet applied. */
    public int unappliedUnregistrations;

    /** How many records were appended after its latest command other than an open or close. */
    public long lastWork;

    /** The same for its latest release or rollback. */
    public long lastReturn;

    /** Whether the next leader would make a subscription wait for it. */
    public boolean isRegistered;

    public boolean attached;
    public boolean attaching;
    public boolean detaching;

    /** It was detached while disconnected, and did not close its connection first. */
    public boolean vanished;

    /** The client returned after its grace period, so other consumers may hold its messages. */
    public boolean wasDropped;
    /** It was attached to this partition before. */
    public boolean reattached;

    /** The end of the grace period while disconnected. */
    public long graceEndMs;

    /** The latest request to forget routes since it attached; null if there was none. */
    public @Nullable RouteRequest routeRequest;

    /** One bit per destination ID that it may have cached, modulo 64. What it opened under an earlier leader is unknown. */
    public long knownIds = -1;
    /** One bit per opened home of a partitioned queue or movable topic, by ID modulo 64. */
    private long openedLayouts;

    private @Nullable ClientTraffic traffic;

    public AttachedClient(
            ClientInstanceId instance, ClientIdentity info, PartitionEffects shell, int partition, WorkQueue work) {
        this.work = work;
        this.instance = instance;
        this.info = info;
        this.link = new LinkSide(instance, shell, partition, info.protocolVersion());
    }

    /** The durable side, once the attachment is applied. */
    public ClientState client() {
        ClientState found = client;
        if (found == null) {
            throw new IllegalStateException("client " + instance + " is not attached");
        }
        return found;
    }

    /** Whether it was attached under an earlier leader, and has yet to reopen its consumers. */
    public boolean isAwaitedFromEarlierEpoch() {
        return !hasResumed && !detaching && !instance.isInternal() && (attached ? reattached : client != null);
    }

    /** Its counters, which a client that neither sends nor acknowledges does not need. */
    public ClientTraffic traffic() {
        if (traffic == null) {
            traffic = new ClientTraffic();
        }
        return traffic;
    }

    public boolean hasTraffic() {
        return traffic != null;
    }

    /** Whether a consumer belongs to this client's current or previous link. */
    public boolean has(Consumer consumer) {
        return consumers.get(consumer.id()) == consumer || stale.get(consumer.id()) == consumer;
    }

    public void onLayoutRead(int destinationId) {
        openedLayouts |= 1L << destinationId;
    }

    /**
     * Whether it may have cached the layout of a movable topic. What it opened under an earlier leader is unknown.
     *
     * @param bits one bit per ID modulo 64
     */
    public boolean mayKnowAnyLayout(long bits) {
        return !detaching && (reattached || !attached || (openedLayouts & bits) != 0);
    }

    public SessionSide session(int id) {
        SessionSide session = sessions.get(id);
        if (session == null) {
            session = new SessionSide(id);
            sessions.put(id, session);
        }
        return session;
    }

    /** One link of the client. Its responses never go to the next link, which restarts request IDs. */
    public static final class LinkSide implements Consumer.ConsumerLink {
        private final ClientInstanceId instance;
        private final PartitionEffects shell;
        private final int partition;
        private final int protocolVersion;
        private boolean open = true;

        /** Whether opens and closes need not wait for the disk; see {@link ClientFrame.Attach#early}. */
        public boolean early;

        /** How far the log has got; null if the client has not asked for that. */
        private @Nullable Supplier<LogPoint> reached;

        private LogPoint reported = LogPoint.NONE;

        public LinkSide(ClientInstanceId instance, PartitionEffects shell, int partition, int protocolVersion) {
            this.protocolVersion = protocolVersion;
            this.instance = instance;
            this.shell = shell;
            this.partition = partition;
        }

        public void close() {
            open = false;
        }

        @Override
        public boolean isOpen() {
            return open;
        }

        @Override
        public boolean isWritable() {
            return open && shell.isWritable(instance);
        }

        @Override
        public boolean hasRoomFor(int bytes, boolean chunk) {
            return shell.hasRoomFor(instance, bytes, chunk);
        }

        @Override
        public void send(ServerFrame frame) {
            if (!open) {
                return;
            }
            if (reached != null && namesPartOfLog(frame)) {
                report(reached.get());
            }
            shell.send(instance, FrameVersions.fit(frame, protocolVersion));
        }

        /** From now on, tells the client how far the log has got before it learns of sequences or destination IDs. */
        public void reportFrom(Supplier<LogPoint> log) {
            reached = log;
            reported = LogPoint.NONE;
        }

        private static boolean namesPartOfLog(ServerFrame frame) {
            return frame instanceof ServerFrame.Deliver
                    || frame instanceof ServerFrame.Fetched
                    || frame instanceof ServerFrame.DestinationOpened;
        }

        private void report(LogPoint point) {
            if (point.position() != reported.position()) {
                reported = point;
                shell.send(instance, new ServerFrame.LogReached(partition, point));
            }
        }

        @Override
        public ServerFrame.Deliver markMoved(ServerFrame.Deliver frame) {
            return frame.origin().isElsewhere() && !isInternal()
                    ? frame.with(frame.origin(), DuplicateDetection.markMoved(frame.message(), frame.origin()))
                    : frame;
        }

        public ClientInstanceId instance() {
            return instance;
        }

        @Override
        public boolean isInternal() {
            return instance.isInternal();
        }

        public void done(long requestId) {
            send(new ServerFrame.Done(partition, requestId));
        }

        public void failed(long requestId, ErrorCode code, String text) {
            send(new ServerFrame.Failed(partition, requestId, code, text));
        }
    }

    /** A {@link ServerFrame.ForgetRoutes} frame that was sent to the client. */
    public record RouteRequest(long round, long sentMs, boolean confirmed) {}

    /** The open transactions of one session. */
    public static final class SessionSide {
        public final int id;

        public @Nullable TransactionDraft draft;
        /** Unprepared XA branches that the session is not currently associated with, by number. */
        public final NumberMap<TransactionDraft> ofBranches = new NumberMap<>();
        /** Transactions up to this one were decided. */
        public long decidedTransaction;

        SessionSide(int id) {
            this.id = id;
        }
    }
}

package io.corduroy.protocol.frame;

import static io.corduroy.protocol.ProtocolVersion.V1;
import static io.corduroy.protocol.ProtocolVersion.V2;
import static io.corduroy.protocol.ProtocolVersion.V3;

import io.corduroy.protocol.ProtocolVersion;
import java.util.IdentityHashMap;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The frame types, each with its wire number, the protocol version that introduced it, and its record. */
public enum FrameType {
    HEARTBEAT(1, V1, Heartbeat.class),

    HELLO(2, V1, ClientFrame.Hello.class),
    BYE(3, V1, ClientFrame.Bye.class),
    REAUTHENTICATE(4, V3, ClientFrame.Reauthenticate.class),
    MIRROR_CALL(5, V3, ClientFrame.MirrorCall.class),
    ATTACH(10, V1, ClientFrame.Attach.class),
    RESUMED(11, V1, ClientFrame.Resumed.class),
    OPEN_DESTINATION(12, V1, ClientFrame.OpenDestination.class),
    OPEN_PRODUCER(13, V1, ClientFrame.OpenProducer.class),
    SEND(14, V1, ClientFrame.Send.class),
    SEND_PIECE(15, V1, ClientFrame.SendPiece.class),
    OPEN_CONSUMER(16, V1, ClientFrame.OpenConsumer.class),
    CREDIT(17, V1, ClientFrame.Credit.class),
    DRAIN(18, V1, ClientFrame.Drain.class),
    CLOSE_CONSUMER(19, V1, ClientFrame.CloseConsumer.class),
    CLOSE_SESSION(20, V1, ClientFrame.CloseSession.class),
    ACKNOWLEDGE(21, V1, ClientFrame.Acknowledge.class),
    RELEASE(22, V1, ClientFrame.Release.class),
    FETCH_PIECE(23, V1, ClientFrame.FetchPiece.class),
    COMMIT(24, V1, ClientFrame.Commit.class),
    ROLLBACK(25, V1, ClientFrame.Rollback.class),
    PREPARE(26, V1, ClientFrame.Prepare.class),
    UNSUBSCRIBE(27, V1, ClientFrame.Unsubscribe.class),
    ADMIN(28, V1, ClientFrame.Admin.class),
    PREPARE_BRANCH(29, V1, ClientFrame.PrepareBranch.class),
    DECIDE_BRANCH(30, V1, ClientFrame.DecideBranch.class),
    RECOVER_BRANCHES(31, V1, ClientFrame.RecoverBranches.class),
    FORGET_BRANCH(32, V1, ClientFrame.ForgetBranch.class),
    PROCESSING(36, V2, ClientFrame.Processing.class),
    SUSPEND(37, V2, ClientFrame.Suspend.class),
    AWAIT_ROOM(38, V3, ClientFrame.AwaitRoom.class),
    RECEIPT(39, V3, ClientFrame.Receipt.class),
    SEND_RUN(40, V3, ClientFrame.SendRun.class),
    GATHER_TOPICS(41, V3, ClientFrame.GatherTopics.class),
    ROUTES_FORGOTTEN(42, V3, ClientFrame.RoutesForgotten.class),
    APPEND(44, V2, ClientFrame.Append.class),
    GROUP_CALL(45, V2, ClientFrame.GroupCall.class),
    READ(46, V2, ClientFrame.Read.class),
    FIND_OFFSET(47, V2, ClientFrame.FindOffset.class),
    TRANSACTION_CALL(48, V3, ClientFrame.TransactionCall.class),
    EXCEED_LIMIT(49, ProtocolVersion.V7, ClientFrame.ExceedLimit.class),
    CHECK_ROOM(50, ProtocolVersion.V9, ClientFrame.CheckRoom.class),

    WELCOME(64, V1, ServerFrame.Welcome.class),
    REFUSED(65, V1, ServerFrame.Refused.class),
    IMAGE(66, V1, ServerFrame.Image.class),
    ATTACHED(67, V1, ServerFrame.Attached.class),
    DONE(68, V1, ServerFrame.Done.class),
    FAILED(69, V1, ServerFrame.Failed.class),
    DESTINATION_OPENED(70, V1, ServerFrame.DestinationOpened.class),
    PRODUCER_OPENED(71, V1, ServerFrame.ProducerOpened.class),
    SEND_CONFIRMED(72, V1, ServerFrame.SendConfirmed.class),
    SEND_REJECTED(73, V1, ServerFrame.SendRejected.class),
    PIECE_CONFIRMED(74, V1, ServerFrame.PieceConfirmed.class),
    DELIVER(75, V1, ServerFrame.Deliver.class),
    DRAINED(76, V1, ServerFrame.Drained.class),
    PIECE(77, V1, ServerFrame.Piece.class),
    CONSUMER_CLOSED(78, V1, ServerFrame.ConsumerClosed.class),
    ROWS(79, V1, ServerFrame.Rows.class),
    RECALL(80, V1, ServerFrame.Recall.class),
    BRANCH_DECIDED(81, V1, ServerFrame.BranchDecided.class),
    BRANCHES(82, V1, ServerFrame.Branches.class),
    CLOCK(83, V2, ServerFrame.Clock.class),
    REAUTHENTICATED(84, V3, ServerFrame.Reauthenticated.class),
    MIRROR_REPLY(85, V3, ServerFrame.MirrorReply.class),
    LOGIN_PROOF(86, ProtocolVersion.V5, ServerFrame.LoginProof.class),
    FORGET_DESTINATIONS(88, ProtocolVersion.V5, ServerFrame.ForgetDestinations.class),
    DESTINATION_DELETED(89, V2, ServerFrame.DestinationDeleted.class),
    THROTTLED(90, ProtocolVersion.V7, ServerFrame.Throttled.class),
    APPENDED(100, V2, ServerFrame.Appended.class),
    GROUP_REPLY(101, V2, ServerFrame.GroupReply.class),
    FETCHED(102, V2, ServerFrame.Fetched.class),
    OFFSET_FOUND(103, V2, ServerFrame.OffsetFound.class),
    MORE_ROWS(110, V3, ServerFrame.MoreRows.class),
    NEAR_LIMIT(111, V3, ServerFrame.NearLimit.class),
    TRANSACTION_REPLY(112, V3, ServerFrame.TransactionReply.class),
    FORGET_ROUTES(113, V3, ServerFrame.ForgetRoutes.class),
    LOG_REACHED(114, ProtocolVersion.V9, ServerFrame.LogReached.class);

    private static final @Nullable FrameType[] BY_NUMBER = new FrameType[128];
    private static final IdentityHashMap<Class<? extends Frame>, FrameType> BY_CLASS =
            new IdentityHashMap<>(BY_NUMBER.length);

    static {
        for (FrameType type : values()) {
            BY_NUMBER[type.number] = type;
            BY_CLASS.put(type.frameClass, type);
        }
    }

    private final int number;
    private final int sinceVersion;
    private final Class<? extends Frame> frameClass;
    private final boolean sentByClient;

    FrameType(int number, int sinceVersion, Class<? extends Frame> frameClass) {
        this.number = number;
        this.sinceVersion = sinceVersion;
        this.frameClass = frameClass;
        this.sentByClient = ClientFrame.class.isAssignableFrom(frameClass);
    }

    /** The type of a frame. Does not allocate. */
    public static FrameType of(Frame frame) {
        return Objects.requireNonNull(BY_CLASS.get(frame.getClass()), "the frame is not listed in FrameType");
    }

    /** The type with a wire number; null if there is none. */
    public static @Nullable FrameType ofNumber(int number) {
        return number >= 0 && number < BY_NUMBER.length ? BY_NUMBER[number] : null;
    }

    /** The wire number: 1 to 127, and never reused. */
    public int number() {
        return number;
    }

    /** The protocol version that introduced the type. */
    public int sinceVersion() {
        return sinceVersion;
    }

    /** Whether a client, or else a server, may send it. */
    public boolean isSentBy(boolean client) {
        return this == HEARTBEAT || client == sentByClient;
    }
}

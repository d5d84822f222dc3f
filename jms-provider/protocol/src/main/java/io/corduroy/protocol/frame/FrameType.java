package io.corduroy.protocol.frame;

import io.corduroy.protocol.value.ProtocolVersion;
import java.util.IdentityHashMap;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The frame types, each with its wire number and its record. A type that is newer than the oldest supported protocol version also names its version. */
public enum FrameType {
    HEARTBEAT(1, Heartbeat.class),

    HELLO(2, ClientFrame.Hello.class),
    BYE(3, ClientFrame.Bye.class),
    REAUTHENTICATE(4, ClientFrame.Reauthenticate.class),
    MIRROR_CALL(5, ClientFrame.MirrorCall.class),
    ATTACH(10, ClientFrame.Attach.class),
    RESUMED(11, ClientFrame.Resumed.class),
    OPEN_DESTINATION(12, ClientFrame.OpenDestination.class),
    OPEN_PRODUCER(13, ClientFrame.OpenProducer.class),
    SEND(14, ClientFrame.Send.class),
    SEND_CHUNK(15, ClientFrame.SendChunk.class),
    OPEN_CONSUMER(16, ClientFrame.OpenConsumer.class),
    CREDIT(17, ClientFrame.Credit.class),
    DRAIN(18, ClientFrame.Drain.class),
    CLOSE_CONSUMER(19, ClientFrame.CloseConsumer.class),
    CLOSE_SESSION(20, ClientFrame.CloseSession.class),
    ACKNOWLEDGE(21, ClientFrame.Acknowledge.class),
    RELEASE(22, ClientFrame.Release.class),
    FETCH_CHUNK(23, ClientFrame.FetchChunk.class),
    COMMIT(24, ClientFrame.Commit.class),
    ROLLBACK(25, ClientFrame.Rollback.class),
    PREPARE(26, ClientFrame.Prepare.class),
    UNSUBSCRIBE(27, ClientFrame.Unsubscribe.class),
    ADMIN(28, ClientFrame.Admin.class),
    PREPARE_BRANCH(29, ClientFrame.PrepareBranch.class),
    DECIDE_BRANCH(30, ClientFrame.DecideBranch.class),
    RECOVER_BRANCHES(31, ClientFrame.RecoverBranches.class),
    FORGET_BRANCH(32, ClientFrame.ForgetBranch.class),
    PROCESSING(36, ClientFrame.Processing.class),
    SUSPEND(37, ClientFrame.Suspend.class),
    AWAIT_ROOM(38, ClientFrame.AwaitRoom.class),
    RECEIPT(39, ClientFrame.Receipt.class),
    SEND_RUN(40, ClientFrame.SendRun.class),
    GATHER_TOPICS(41, ClientFrame.GatherTopics.class),
    ROUTES_FORGOTTEN(42, ClientFrame.RoutesForgotten.class),
    APPEND(44, ClientFrame.Append.class),
    GROUP_CALL(45, ClientFrame.GroupCall.class),
    READ(46, ClientFrame.Read.class),
    FIND_OFFSET(47, ClientFrame.FindOffset.class),
    TRANSACTION_CALL(48, ClientFrame.TransactionCall.class),
    EXCEED_LIMIT(49, ClientFrame.ExceedLimit.class),
    CHECK_ROOM(50, ProtocolVersion.V9, ClientFrame.CheckRoom.class),

    WELCOME(64, ServerFrame.Welcome.class),
    REFUSED(65, ServerFrame.Refused.class),
    IMAGE(66, ServerFrame.Image.class),
    ATTACHED(67, ServerFrame.Attached.class),
    DONE(68, ServerFrame.Done.class),
    FAILED(69, ServerFrame.Failed.class),
    DESTINATION_OPENED(70, ServerFrame.DestinationOpened.class),
    PRODUCER_OPENED(71, ServerFrame.ProducerOpened.class),
    SEND_CONFIRMED(72, ServerFrame.SendConfirmed.class),
    SEND_REJECTED(73, ServerFrame.SendRejected.class),
    CHUNK_CONFIRMED(74, ServerFrame.ChunkConfirmed.class),
    DELIVER(75, ServerFrame.Deliver.class),
    DRAINED(76, ServerFrame.Drained.class),
    CHUNK(77, ServerFrame.Chunk.class),
    CONSUMER_CLOSED(78, ServerFrame.ConsumerClosed.class),
    ROWS(79, ServerFrame.Rows.class),
    RECALL(80, ServerFrame.Recall.class),
    BRANCH_DECIDED(81, ServerFrame.BranchDecided.class),
    BRANCHES(82, ServerFrame.Branches.class),
    CLOCK(83, ServerFrame.Clock.class),
    REAUTHENTICATED(84, ServerFrame.Reauthenticated.class),
    MIRROR_REPLY(85, ServerFrame.MirrorReply.class),
    LOGIN_PROOF(86, ServerFrame.LoginProof.class),
    FORGET_DESTINATIONS(88, ServerFrame.ForgetDestinations.class),
    DESTINATION_DELETED(89, ServerFrame.DestinationDeleted.class),
    THROTTLED(90, ServerFrame.Throttled.class),
    APPENDED(100, ServerFrame.Appended.class),
    GROUP_REPLY(101, ServerFrame.GroupReply.class),
    FETCHED(102, ServerFrame.Fetched.class),
    OFFSET_FOUND(103, ServerFrame.OffsetFound.class),
    MORE_ROWS(110, ServerFrame.MoreRows.class),
    NEAR_LIMIT(111, ServerFrame.NearLimit.class),
    TRANSACTION_REPLY(112, ServerFrame.TransactionReply.class),
    FORGET_ROUTES(113, ServerFrame.ForgetRoutes.class),
    LOG_REACHED(114, ProtocolVersion.V9, ServerFrame.LogReached.class);

    /** Higher numbers belong to the transport's multiplexing. */
    public static final int MAX_NUMBER = 127;

    private static final @Nullable FrameType[] BY_NUMBER = new FrameType[MAX_NUMBER + 1];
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

    FrameType(int number, Class<? extends Frame> frameClass) {
        this(number, ProtocolVersion.OLDEST, frameClass);
    }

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

    /** The wire number: 1 to {@link #MAX_NUMBER}, and never reused. */
    public int number() {
        return number;
    }

    /** The record, whose components are the frame's fields. */
    public Class<? extends Frame> frameClass() {
        return frameClass;
    }

    /** The oldest supported protocol version that has the type. */
    public int sinceVersion() {
        return sinceVersion;
    }

    /** Whether a client (true) or a server (false) may send it. */
    public boolean isSentBy(boolean client) {
        return this == HEARTBEAT || client == sentByClient;
    }
}

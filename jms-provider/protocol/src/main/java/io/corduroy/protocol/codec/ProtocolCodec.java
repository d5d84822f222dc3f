package io.corduroy.protocol.codec;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.FrameType;
import io.corduroy.protocol.frame.Heartbeat;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.transport.codec.FrameCodec;
import io.corduroy.transport.codec.FrameOutput;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * The frame codec for one end of a link. A frame that only this end may send is malformed when received. Payloads are
 * referenced, not copied, in both directions.
 *
 * <p>Immutable and thread-safe. The package documentation gives the layout.
 */
public final class ProtocolCodec implements FrameCodec<Frame> {

    private final boolean peerIsClient;
    private final int maxFrameBytes;
    private final int maxRanges;

    private ProtocolCodec(boolean peerIsClient, int maxFrameBytes, int maxRanges) {
        if (maxFrameBytes < 1) {
            throw new IllegalArgumentException("maxFrameBytes is " + maxFrameBytes + ", must be positive");
        }
        this.peerIsClient = peerIsClient;
        this.maxFrameBytes = maxFrameBytes;
        this.maxRanges = maxRanges;
    }

    /**
     * The codec of a server's end.
     *
     * @param maxFrameBytes the longest frame in either direction
     */
    public static ProtocolCodec ofServer(int maxFrameBytes) {
        return ofServer(maxFrameBytes, Integer.MAX_VALUE);
    }

    /**
     * The codec of a server's end, with a limit for lists of ranges, which grow sixfold when decoded.
     *
     * @param maxRanges a frame with more is malformed
     */
    public static ProtocolCodec ofServer(int maxFrameBytes, int maxRanges) {
        return new ProtocolCodec(true, maxFrameBytes, maxRanges);
    }

    /**
     * The codec of a client's end.
     *
     * @param maxFrameBytes the longest frame in either direction
     */
    public static ProtocolCodec ofClient(int maxFrameBytes) {
        return new ProtocolCodec(false, maxFrameBytes, Integer.MAX_VALUE);
    }

    @Override
    public int maxFrameBytes() {
        return maxFrameBytes;
    }

    /**
     * {@inheritDoc}
     *
     * @throws IllegalArgumentException if the peer would reject a field
     */
    @Override
    public void encode(Frame frame, FrameOutput out) {
        FieldWriter fields = new FieldWriter(out).type(frame);
        if (frame instanceof ClientFrame received) {
            received.dispatch(new ClientFrameWriter(fields));
        } else if (frame instanceof ServerFrame received) {
            received.dispatch(new ServerFrameWriter(fields));
        }
        // Otherwise a Heartbeat, which has no fields.
    }

    @Override
    public Frame decode(ByteBuffer bytes) throws MalformedFrameException {
        FieldReader in = new FieldReader(bytes, maxRanges);
        int number = in.octet("frame type");
        FrameType type = FrameType.ofNumber(number);
        if (type == null) {
            throw new MalformedFrameException("frame type " + number + " is not known");
        }
        try {
            if (!type.isSentBy(peerIsClient)) {
                throw new MalformedFrameException("the frame is not valid in this direction");
            }
            Frame frame = read(type, in);
            // Hello and Refused precede version negotiation, so they may have unknown trailing fields.
            if (in.remaining() > 0 && type != FrameType.HELLO && type != FrameType.REFUSED) {
                throw new MalformedFrameException(in.remaining() + " bytes are left over");
            }
            return frame;
        } catch (MalformedFrameException e) {
            if (type == FrameType.HEARTBEAT && isOpenWire(bytes)) {
                throw new MalformedFrameException(
                        "the peer speaks OpenWire, which this port does not; ActiveMQ Classic clients connect to openwire.address",
                        e);
            }
            throw new MalformedFrameException("frame " + type + ": " + e.getMessage(), e);
        }
    }

    /** OpenWire's first frame has our length prefix and Heartbeat's type, which its magic number follows. */
    private static boolean isOpenWire(ByteBuffer rest) {
        ByteBuffer magic = StandardCharsets.US_ASCII.encode("ActiveMQ");
        return rest.remaining() >= magic.remaining()
                && rest.slice(rest.position(), magic.remaining()).equals(magic);
    }

    private static Frame read(FrameType type, FieldReader in) throws MalformedFrameException {
        return switch (type) {
            case HEARTBEAT -> Heartbeat.INSTANCE;
            case HELLO -> ClientFrameReader.hello(in);
            case BYE -> new ClientFrame.Bye();
            case REAUTHENTICATE -> ClientFrameReader.reauthenticate(in);
            case MIRROR_CALL -> ClientFrameReader.mirrorCall(in);
            case ATTACH -> ClientFrameReader.attach(in);
            case RESUMED -> ClientFrameReader.resumed(in);
            case OPEN_DESTINATION -> ClientFrameReader.openDestination(in);
            case OPEN_PRODUCER -> ClientFrameReader.openProducer(in);
            case SEND -> ClientFrameReader.send(in);
            case SEND_RUN -> ClientFrameReader.sendRun(in);
            case SEND_CHUNK -> ClientFrameReader.sendChunk(in);
            case OPEN_CONSUMER -> ClientFrameReader.openConsumer(in);
            case CREDIT -> ClientFrameReader.credit(in);
            case DRAIN -> ClientFrameReader.drain(in);
            case CLOSE_CONSUMER -> ClientFrameReader.closeConsumer(in);
            case CLOSE_SESSION -> ClientFrameReader.closeSession(in);
            case ACKNOWLEDGE -> ClientFrameReader.acknowledge(in);
            case RELEASE -> ClientFrameReader.release(in);
            case FETCH_CHUNK -> ClientFrameReader.fetchChunk(in);
            case COMMIT -> ClientFrameReader.commit(in);
            case ROLLBACK -> ClientFrameReader.rollback(in);
            case PREPARE -> ClientFrameReader.prepare(in);
            case UNSUBSCRIBE -> ClientFrameReader.unsubscribe(in);
            case ADMIN -> ClientFrameReader.admin(in);
            case PREPARE_BRANCH -> ClientFrameReader.prepareBranch(in);
            case DECIDE_BRANCH -> ClientFrameReader.decideBranch(in);
            case RECOVER_BRANCHES -> ClientFrameReader.recoverBranches(in);
            case FORGET_BRANCH -> ClientFrameReader.forgetBranch(in);
            case PROCESSING -> ClientFrameReader.processing(in);
            case RECEIPT -> ClientFrameReader.receipt(in);
            case SUSPEND -> ClientFrameReader.suspend(in);
            case AWAIT_ROOM -> ClientFrameReader.awaitRoom(in);
            case EXCEED_LIMIT -> ClientFrameReader.exceedLimit(in);
            case CHECK_ROOM -> ClientFrameReader.checkRoom(in);
            case GATHER_TOPICS -> ClientFrameReader.gatherTopics(in);
            case ROUTES_FORGOTTEN -> ClientFrameReader.routesForgotten(in);
            case APPEND -> ClientFrameReader.append(in);
            case GROUP_CALL -> ClientFrameReader.groupCall(in);
            case TRANSACTION_CALL -> ClientFrameReader.transactionCall(in);
            case READ -> ClientFrameReader.read(in);
            case FIND_OFFSET -> ClientFrameReader.findOffset(in);
            case WELCOME -> ServerFrameReader.welcome(in);
            case REFUSED -> ServerFrameReader.refused(in);
            case IMAGE -> ServerFrameReader.image(in);
            case ATTACHED -> ServerFrameReader.attached(in);
            case DONE -> ServerFrameReader.done(in);
            case FAILED -> ServerFrameReader.failed(in);
            case DESTINATION_OPENED -> ServerFrameReader.destinationOpened(in);
            case PRODUCER_OPENED -> ServerFrameReader.producerOpened(in);
            case SEND_CONFIRMED -> ServerFrameReader.sendConfirmed(in);
            case SEND_REJECTED -> ServerFrameReader.sendRejected(in);
            case NEAR_LIMIT -> ServerFrameReader.nearLimit(in);
            case FORGET_DESTINATIONS -> ServerFrameReader.forgetDestinations(in);
            case LOG_REACHED -> ServerFrameReader.logReached(in);
            case FORGET_ROUTES -> ServerFrameReader.forgetRoutes(in);
            case CHUNK_CONFIRMED -> ServerFrameReader.chunkConfirmed(in);
            case DELIVER -> ServerFrameReader.deliver(in);
            case DRAINED -> ServerFrameReader.drained(in);
            case CHUNK -> ServerFrameReader.chunk(in);
            case CONSUMER_CLOSED -> ServerFrameReader.consumerClosed(in);
            case ROWS -> ServerFrameReader.rows(in);
            case RECALL -> ServerFrameReader.recall(in);
            case BRANCH_DECIDED -> ServerFrameReader.branchDecided(in);
            case BRANCHES -> ServerFrameReader.branches(in);
            case CLOCK -> ServerFrameReader.clock(in);
            case THROTTLED -> ServerFrameReader.throttled(in);
            case LOGIN_PROOF -> ServerFrameReader.loginProof(in);
            case REAUTHENTICATED -> ServerFrameReader.reauthenticated(in);
            case MIRROR_REPLY -> ServerFrameReader.mirrorReply(in);
            case DESTINATION_DELETED -> ServerFrameReader.destinationDeleted(in);
            case APPENDED -> ServerFrameReader.appended(in);
            case GROUP_REPLY -> ServerFrameReader.groupReply(in);
            case TRANSACTION_REPLY -> ServerFrameReader.transactionReply(in);
            case FETCHED -> ServerFrameReader.fetched(in);
            case OFFSET_FOUND -> ServerFrameReader.offsetFound(in);
            case MORE_ROWS -> ServerFrameReader.moreRows(in);
        };
    }

    @Override
    public int sizeOf(Frame frame) {
        return FrameSize.of(frame);
    }

    @Override
    public int wireSizeOf(Frame frame) {
        return FrameSize.onWire(frame);
    }
}

package io.corduroy.protocol.codec;

import io.corduroy.protocol.MetadataImage;
import io.corduroy.protocol.WireFeature;
import io.corduroy.protocol.frame.ServerFrame;

/** Encodes server frames; the inverse of {@link ServerFrameReader}. */
final class ServerFrameWriter implements ServerFrame.Handler {

    private final FieldWriter out;

    ServerFrameWriter(FieldWriter out) {
        this.out = out;
    }

    @Override
    public void onWelcome(ServerFrame.Welcome frame) {
        out.number("version", frame.version())
                .signed(frame.node())
                .image(frame.image())
                .number("maxFrameBytes", frame.maxFrameBytes())
                .number("maxMessageBytes", frame.maxMessageBytes())
                .number("wholeBytes", frame.wholeBytes())
                .number("pieceBytes", frame.chunkBytes())
                .number("heartbeatMs", frame.heartbeatMs());
        boolean withTime = frame.timeMs() != 0
                || frame.inMemory()
                || frame.image().hasAddedPartitions()
                || frame.maxUnconfirmed() != ServerFrame.Welcome.BASE_MAX_UNCONFIRMED;
        if (!frame.user().isEmpty() || frame.userIdRequired() || withTime) {
            out.string("user", frame.user(), Limits.TEXT_BYTES).bool(frame.userIdRequired());
        }
        if (withTime) {
            out.signed(frame.timeMs()).number("maxUnconfirmed", frame.maxUnconfirmed());
            if (WireFeature.IN_MEMORY_FLAG.isIn(frame.version())) {
                out.bool(frame.inMemory());
            }
        }
        lastHashModulus(frame.image());
    }

    private void lastHashModulus(MetadataImage image) {
        if (image.hasAddedPartitions()) {
            out.number("hashModulus", image.hashModulus());
        }
    }

    @Override
    public void onClock(ServerFrame.Clock frame) {
        out.signed(frame.timeMs());
    }

    @Override
    public void onThrottled(ServerFrame.Throttled frame) {
        out.number("pauseMs", frame.pauseMs());
    }

    @Override
    public void onLoginProof(ServerFrame.LoginProof frame) {
        out.string("proof", frame.proof(), Limits.NAME_BYTES);
    }

    @Override
    public void onReauthenticated(ServerFrame.Reauthenticated frame) {
        out.bool(frame.renewed());
    }

    @Override
    public void onMirrorReply(ServerFrame.MirrorReply frame) {
        out.number("requestId", frame.requestId()).payload(frame.response());
    }

    @Override
    public void onRefused(ServerFrame.Refused frame) {
        out.error(frame.code(), frame.text());
    }

    @Override
    public void onImage(ServerFrame.Image frame) {
        out.image(frame.image());
        lastHashModulus(frame.image());
    }

    @Override
    public void onAttached(ServerFrame.Attached frame) {
        request(frame.partition(), frame.requestId())
                .number("epoch", frame.epoch())
                .bool(frame.known())
                .number("client", frame.client());
    }

    @Override
    public void onDone(ServerFrame.Done frame) {
        request(frame.partition(), frame.requestId());
    }

    @Override
    public void onFailed(ServerFrame.Failed frame) {
        request(frame.partition(), frame.requestId()).error(frame.code(), frame.text());
    }

    @Override
    public void onDestinationOpened(ServerFrame.DestinationOpened frame) {
        request(frame.partition(), frame.requestId())
                .number("destinationId", frame.destinationId())
                .lastArguments(frame.settings());
    }

    @Override
    public void onProducerOpened(ServerFrame.ProducerOpened frame) {
        request(frame.partition(), frame.requestId())
                .number("producer", frame.producer())
                .number("lastSequence", frame.lastSequence());
    }

    @Override
    public void onSendConfirmed(ServerFrame.SendConfirmed frame) {
        out.number("partition", frame.partition())
                .number("producer", frame.producer())
                .number("firstSequence", frame.firstSequence())
                .number("lastSequence", frame.lastSequence());
    }

    @Override
    public void onSendRejected(ServerFrame.SendRejected frame) {
        out.number("partition", frame.partition())
                .number("producer", frame.producer())
                .number("sequence", frame.sequence())
                .error(frame.code(), frame.text());
    }

    @Override
    public void onLogReached(ServerFrame.LogReached frame) {
        out.number("partition", frame.partition()).logPoint(frame.point());
    }

    @Override
    public void onNearLimit(ServerFrame.NearLimit frame) {
        out.number("partition", frame.partition())
                .number("producer", frame.producer())
                .number("sequence", frame.sequence());
    }

    @Override
    public void onForgetDestinations(ServerFrame.ForgetDestinations frame) {
        out.number("partition", frame.partition())
                .number("round", frame.round())
                .number("destinations", frame.destinationIds().size());
        frame.destinationIds().forEach(id -> out.number("destination", id));
    }

    @Override
    public void onForgetRoutes(ServerFrame.ForgetRoutes frame) {
        out.number("partition", frame.partition()).number("round", frame.round());
    }

    @Override
    public void onChunkConfirmed(ServerFrame.ChunkConfirmed frame) {
        out.number("partition", frame.partition())
                .number("producer", frame.producer())
                .number("sequence", frame.sequence())
                .number("chunk", frame.chunk());
    }

    @Override
    public void onDeliver(ServerFrame.Deliver frame) {
        out.number("partition", frame.partition())
                .number("consumerId", frame.consumerId())
                .number(
                        "lane",
                        frame.lane()
                                + ServerFrameReader.SENT_LANE_FACTOR * (frame.sentLane() + 1L)
                                + (frame.fromStream() ? ServerFrameReader.FROM_STREAM : 0)
                                + (frame.presumed() ? ServerFrameReader.PRESUMED : 0))
                .number("sequence", frame.sequence())
                .number("deliveryCount", frame.deliveryCount())
                .number("producer", frame.producer())
                .number("producerSequence", frame.producerSequence())
                .signed(frame.timestampMs())
                .signed(frame.expirationMs())
                .signed(frame.deliveryTimeMs() - frame.timestampMs())
                .number("bodyBytes", frame.bodyBytes())
                .number("chunks", frame.chunks())
                .origin(frame.origin())
                .payload(frame.message());
    }

    @Override
    public void onFetched(ServerFrame.Fetched frame) {
        request(frame.partition(), frame.requestId())
                .number("startOffset", frame.startOffset())
                .number("endOffset", frame.endOffset())
                .signed(frame.offset())
                .number("count", frame.count())
                .payload(frame.messages());
    }

    @Override
    public void onOffsetFound(ServerFrame.OffsetFound frame) {
        request(frame.partition(), frame.requestId())
                .number("startOffset", frame.startOffset())
                .number("endOffset", frame.endOffset())
                .signed(frame.offset())
                .signed(frame.timestampMs());
    }

    @Override
    public void onDrained(ServerFrame.Drained frame) {
        request(frame.partition(), frame.requestId()).number("consumerId", frame.consumerId());
        if (frame.neededBytes() != 0) {
            out.number("neededBytes", frame.neededBytes());
        }
    }

    @Override
    public void onChunk(ServerFrame.Chunk frame) {
        request(frame.partition(), frame.requestId()).payload(frame.bytes());
    }

    @Override
    public void onConsumerClosed(ServerFrame.ConsumerClosed frame) {
        out.number("partition", frame.partition())
                .number("consumerId", frame.consumerId())
                .error(frame.code(), frame.text());
    }

    @Override
    public void onRows(ServerFrame.Rows frame) {
        request(frame.partition(), frame.requestId()).rows(frame.rows());
    }

    @Override
    public void onMoreRows(ServerFrame.MoreRows frame) {
        request(frame.partition(), frame.requestId()).rows(frame.rows());
    }

    @Override
    public void onDestinationDeleted(ServerFrame.DestinationDeleted frame) {
        out.number("partition", frame.partition())
                .number("destinationId", frame.destinationId())
                .destination(frame.destination());
    }

    @Override
    public void onRecall(ServerFrame.Recall frame) {
        out.number("partition", frame.partition()).number("consumerId", frame.consumerId());
    }

    @Override
    public void onBranchDecided(ServerFrame.BranchDecided frame) {
        request(frame.partition(), frame.requestId()).ordinal(frame.state());
    }

    @Override
    public void onBranches(ServerFrame.Branches frame) {
        request(frame.partition(), frame.requestId())
                .number("next", frame.next())
                .branches(frame.branches());
    }

    @Override
    public void onAppended(ServerFrame.Appended frame) {
        request(frame.partition(), frame.requestId())
                .ordinal(frame.status())
                .signed(frame.baseOffset())
                .number("startOffset", frame.startOffset());
    }

    @Override
    public void onGroupReply(ServerFrame.GroupReply frame) {
        request(frame.partition(), frame.requestId()).payload(frame.response());
    }

    @Override
    public void onTransactionReply(ServerFrame.TransactionReply frame) {
        request(frame.partition(), frame.requestId()).payload(frame.response());
    }

    private FieldWriter request(int partition, long requestId) {
        return out.number("partition", partition).number("requestId", requestId);
    }
}

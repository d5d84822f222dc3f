package io.corduroy.broker.send;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.connection.TrafficTable;
import io.corduroy.broker.destination.AdmissionControl;
import io.corduroy.broker.destination.ArrivalKind;
import io.corduroy.broker.destination.ExceededLimit;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.limit.MemoryLimits;
import io.corduroy.broker.port.ClientIdentity;
import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.port.PartitionSettings;
import io.corduroy.broker.record.BatchRecord;
import io.corduroy.broker.record.KafkaBatchRecord;
import io.corduroy.broker.state.AccessState;
import io.corduroy.broker.state.JoinedProducers;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.MessageLoad;
import io.corduroy.broker.state.destination.Recipients;
import io.corduroy.broker.state.kafka.JoinedProducer;
import io.corduroy.broker.state.kafka.ProducerStates;
import io.corduroy.log.LogFullException;
import io.corduroy.protocol.destination.KafkaConfigs;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.frame.ClientFrame.Append;
import io.corduroy.protocol.frame.ClientFrame.Send;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.BatchSummary;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MalformedMessageException;
import io.corduroy.protocol.message.MessageBatch;
import io.corduroy.protocol.message.MessageKey;
import io.corduroy.protocol.message.PlainMessage;
import io.corduroy.protocol.stream.Streams;
import io.corduroy.protocol.value.AppendStatus;
import io.corduroy.protocol.value.ErrorCode;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Checks batches for streams, appends each as one log batch, and responds when it is applied. */
final class BatchAppendHandler {
    /** Bounds a message's length prefix and record head, without its group ID. */
    private static final int MESSAGE_OVERHEAD_BYTES = 40;

    private static final int MIN_PRODUCERS = 1_000;

    /** A transaction with fewer ranges in a stream partition may use the reserve of the memory limit. */
    private static final int FEW_RANGES = 100;

    /** Has a status of its own in the response. */
    private static final SendRefusal KEY_MISSING = new SendRefusal(ErrorCode.INVALID_ARGUMENT, "a message has no key");

    private final int partition;
    private final PartitionState state;
    private final Journal journal;
    private final SendChecks checks;
    private final AdmissionControl quotas;
    private final MemoryLimits limits;
    private final TrafficTable traffic;
    private final int maxProducers;
    private final long maxProducerBytes;
    private final ArrayDeque<Request> unapplied = new ArrayDeque<>();

    private record Request(AttachedClient.LinkSide link, long id, Destination stream, long appendTimeMs) {}

    private record BatchOffer(
            @Nullable SendRefusal problem,
            int longestBytes,
            boolean isFromOutbox,
            @Nullable SendRefusal missingKey) implements SendChecks.Offer {}

    /** What a pass over a batch's messages found. */
    private static final class Contents {
        /** Empty if the contents come from a summary. */
        final List<String> groupIds = new ArrayList<>();

        int count;
        long logBytes = BatchRecord.MAX_BYTES;
        int longestBytes;
        long highestTimestampMs = Long.MIN_VALUE;
        boolean hasGroups;
        boolean lacksKey;
        boolean hasInvalidTimestamp;

        @Nullable
        String invalid;

        private final PlainMessage plain = new PlainMessage();
        private final EncodedMessage view = new EncodedMessage();

        /** Checks the next message. Returns false if there is none, or the batch is already refused. */
        boolean addNext(MessageBatch messages, ClientIdentity client) {
            if (invalid != null || count > MessageBatch.MAX_MESSAGES || !messages.next()) {
                return false;
            }
            ByteBuffer message = messages.message();
            boolean isPlain = !client.mustNameUser()
                    && message.hasArray()
                    && plain.wrap(message.array(), message.arrayOffset() + message.position(), message.remaining());
            String groupId = isPlain && plain.groupIdBytes() < 0
                    ? ""
                    : view.wrap(message).groupId().orElse("");
            int bytes = BatchSummary.chargedBytes(message.remaining(), groupId.length());
            groupIds.add(groupId);
            count++;
            hasGroups |= !groupId.isEmpty();
            highestTimestampMs = Math.max(highestTimestampMs, messages.timestampMs());
            lacksKey = lacksKey
                    || (groupId.isEmpty() && MessageKey.of(view.wrap(message)).isEmpty());
            logBytes += bytes + MESSAGE_OVERHEAD_BYTES;
            longestBytes = Math.max(longestBytes, bytes);
            invalid = isPlain ? null : SenderCheck.validationError(client, message); // a plain message names no sender
            return true;
        }
    }

    BatchAppendHandler(
            PartitionContext context,
            SendChecks checks,
            AdmissionControl quotas,
            MemoryLimits limits,
            TrafficTable traffic) {
        this.traffic = traffic;
        this.partition = context.partition();
        PartitionSettings config = context.config();
        this.state = context.state();
        this.journal = context.journal();
        this.checks = checks;
        this.quotas = quotas;
        this.limits = limits;
        long fitting = config.memoryBytes() / 32 / ProducerStates.STATE_BYTES;
        this.maxProducers = (int) Math.min(Integer.MAX_VALUE, Math.max(MIN_PRODUCERS, fitting));
        this.maxProducerBytes = ProducerStates.limitBytesOf(config.memoryBytes());
        state.batches().listen(this::onApplied);
    }

    void onAppend(AttachedClient client, Append append) {
        Destination stream = state.destination(append.destinationId());
        if (stream == null || stream.isOnlyLayoutOn(partition)) {
            client.link.failed(
                    append.requestId(), ErrorCode.DESTINATION_UNKNOWN, "the topic does not exist or was deleted");
            return;
        }
        KafkaConfigs configs = stream.settings().kafkaConfigs();
        Request request = new Request(
                client.link, append.requestId(), stream, configs.logAppendTime() ? journal.wallClockMs() : -1);
        Contents contents = append.summary().isPresent() && !client.info.mustNameUser()
                ? contentsOf(append.summary().get(), configs)
                : inspect(client, messagesOf(append), configs);
        BatchRecord batch = new BatchRecord(
                stream.id(),
                contents.count,
                append.producerId(),
                append.producerEpoch(),
                append.baseSequence(),
                maxProducers,
                append.resumes(),
                append.transactional(),
                AccessState.ownerOf(client.info.user()),
                append.producerId() >= 0 ? maxProducerBytes : 0);
        boolean whole = keepsWhole(stream, append, contents);
        SendRefusal refusal = checks.refusal(
                client,
                stream,
                new BatchOffer(
                        problemOf(stream, batch, contents, whole),
                        contents.longestBytes,
                        false,
                        contents.lacksKey ? KEY_MISSING : null));
        if (refusal != null) {
            refuse(request, batch, refusal);
            return;
        }
        long maxProducedBytes = configs.maxBatchBytesOr(append.defaultMaxBytes());
        if (append.producedBytes() > maxProducedBytes) {
            refuse(
                    request,
                    batch,
                    new SendRefusal(
                            ErrorCode.MESSAGE_TOO_LARGE,
                            "the batch has " + append.producedBytes() + " bytes; max.message.bytes of " + stream.name()
                                    + " allows " + maxProducedBytes));
            return;
        }
        if (contents.hasInvalidTimestamp) {
            refuse(request, batch, () -> respond(request, AppendStatus.INVALID_TIMESTAMP, -1));
            return;
        }
        Recipients recipients = new BatchRecipients(state, stream, each -> forEachMessage(request, append, each));
        int size = whole ? append.kafkaBatch().orElseThrow().remaining() : append.messageBytes();
        ExceededLimit overflow = quotas.overflow(
                stream, new AdmissionControl.Request(ArrivalKind.IMMEDIATE_SEND, size, MessageLoad.NONE, recipients));
        SendRefusal full = checks.noRoom(LogKind.DURABLE, overflow, () -> admitToMemory(stream, batch));
        if (full != null) {
            refuse(request, batch, full);
            return;
        }
        try {
            long bytes;
            if (whole) {
                bytes = writeKafkaBatch(stream, batch, append, contents);
            } else {
                ByteBuffer messages = messagesOf(append);
                bytes = messages.remaining();
                write(
                        request,
                        batch,
                        messages,
                        contents.groupIds.isEmpty() ? inspect(client, messages, configs) : contents);
            }
            quotas.onAppended(stream, new MessageLoad(batch.count(), bytes), LogKind.DURABLE, recipients);
            unapplied.add(request);
            traffic.onSent(client, stream.id(), batch.count());
        } catch (LogFullException e) {
            refuse(request, batch, new SendRefusal(ErrorCode.RESOURCE_EXHAUSTED, String.valueOf(e.getMessage())));
        }
    }

    private static ByteBuffer messagesOf(Append append) {
        return append.summary().map(summary -> summary.messages().get()).orElse(append.messages());
    }

    private Contents contentsOf(BatchSummary summary, KafkaConfigs configs) {
        Contents contents = new Contents();
        contents.count = summary.count();
        contents.logBytes += BatchSummary.chargedBytes(summary.messageBytes(), summary.keyBytes())
                + (long) summary.count() * (MESSAGE_OVERHEAD_BYTES - MessageBatch.ENTRY_HEAD_BYTES);
        contents.longestBytes = summary.longestBytes();
        contents.highestTimestampMs = summary.highestTimestampMs();
        contents.hasGroups = summary.keyedCount() > 0;
        contents.lacksKey = summary.keyedCount() < summary.count();
        contents.hasInvalidTimestamp = !configs.allowsTimestamp(summary.lowestTimestampMs(), journal.wallClockMs())
                || !configs.allowsTimestamp(summary.highestTimestampMs(), journal.wallClockMs());
        return contents;
    }

    private Contents inspect(AttachedClient client, ByteBuffer entries, KafkaConfigs configs) {
        Contents contents = new Contents();
        MessageBatch messages = new MessageBatch(entries);
        try {
            while (contents.addNext(messages, client.info)) {
                contents.hasInvalidTimestamp |= !configs.allowsTimestamp(messages.timestampMs(), journal.wallClockMs());
            }
        } catch (MalformedMessageException e) {
            contents.invalid = "message " + contents.count + " of the batch is malformed: " + e.getMessage();
        }
        return contents;
    }

    private @Nullable SendRefusal problemOf(Destination stream, BatchRecord batch, Contents contents, boolean whole) {
        if (!stream.settings().stream()) {
            return new SendRefusal(ErrorCode.DESTINATION_CONFLICT, stream.name() + " is not a stream");
        }
        if (contents.invalid != null) {
            return new SendRefusal(ErrorCode.INVALID_ARGUMENT, contents.invalid);
        }
        if (batch.count() == 0) {
            return new SendRefusal(ErrorCode.INVALID_ARGUMENT, "the batch has no messages");
        }
        if (batch.isIdempotent() && (batch.producerEpoch() < 0 || batch.baseSequence() < 0)) {
            return new SendRefusal(
                    ErrorCode.INVALID_ARGUMENT,
                    "producer epoch " + batch.producerEpoch() + " and sequence " + batch.baseSequence()
                            + " must be 0 or more");
        }
        if (batch.count() > MessageBatch.MAX_MESSAGES || (!whole && !fitsAsMessages(contents))) {
            return new SendRefusal(
                    ErrorCode.MESSAGE_TOO_LARGE,
                    "a batch is limited to " + MessageBatch.MAX_MESSAGES + " messages and " + journal.maxRecordBytes()
                            + " uncompressed bytes; send smaller batches");
        }
        return null;
    }

    /** Charges the memory limits, or says which is reached. */
    private @Nullable String admitToMemory(Destination stream, BatchRecord batch) {
        if (!state.batches().producers().hasRoomFor(stream.name(), batch, journal.wallClockMs())) {
            return tooManyProducers();
        }
        String refusal = admitRange(stream, batch);
        return refusal != null ? refusal : limits.admitBatch(stream, Streams.LANE, batch.count());
    }

    /** A transactional batch may begin a new range of offsets. */
    private @Nullable String admitRange(Destination stream, BatchRecord batch) {
        JoinedProducer joined = batch.transactional() ? state.joinedProducers().open(batch.producerId()) : null;
        if (joined == null) {
            return null;
        }
        int ranges = joined.rangeCountIn(stream);
        return limits.admitToKafkaTransaction(
                JoinedProducers.RANGE_BYTES + (ranges == 0 ? JoinedProducers.STREAM_BYTES : 0), ranges < FEW_RANGES);
    }

    /**
     * Whether the stream stores the producer's own batch. Compaction would leave few batches whole, and their survivors could
     * take more space than they did, so a compacted stream does it only for a batch that it would have to refuse.
     * Selectors cannot see into such a batch, so it would enter every subscription.
     */
    private boolean keepsWhole(Destination stream, Append append, Contents contents) {
        return append.kafkaBatch().isPresent()
                && KafkaBatchRecord.logBytes(append.kafkaBatch().get(), contents.count) <= journal.maxRecordBytes()
                && !(stream.settings().compacts() && fitsAsMessages(contents))
                && !state.routes().isSelective(stream)
                && stream.settings().kafkaConfigs().keepsBatches();
    }

    private boolean fitsAsMessages(Contents contents) {
        return contents.logBytes <= journal.maxRecordBytes();
    }

    /** Returns what the batch counts toward {@code max-bytes}. */
    private long writeKafkaBatch(Destination stream, BatchRecord batch, Append append, Contents contents) {
        KafkaBatchRecord record = new KafkaBatchRecord(
                stream.id(),
                batch.count(),
                state.batchProducer(),
                journal.endPosition(),
                journal.wallClockMs(),
                contents.highestTimestampMs,
                contents.hasGroups,
                append.messageBytes(),
                append.kafkaBatch().orElseThrow());
        journal.appendKafkaBatch(batch.encode(), record, quotas.durabilityOf(stream));
        return (long) record.count() * record.bytesPerMessage();
    }

    private void write(Request request, BatchRecord batch, ByteBuffer entries, Contents contents) {
        journal.separate(entries.remaining());
        long baseMs = journal.reserve(1 + batch.count(), (int) contents.logBytes);
        // The batch producer and this number form the JMSMessageID. It is unique, since each record advances the
        // position.
        long sequence = journal.endPosition();
        journal.append(batch.encode(), quotas.durabilityOf(request.stream));
        MessageBatch messages = new MessageBatch(entries);
        for (int i = 0; messages.next(); i++) {
            write(request, messages, sequence + i, contents.groupIds.get(i), baseMs);
        }
        journal.separate(entries.remaining());
    }

    /** A method of its own, because the JVM compiles one after 200 calls, but a loop only after 60,000 rounds. */
    private void write(Request request, MessageBatch messages, long sequence, String groupId, long baseMs) {
        Send send = sendOf(request, messages, sequence, groupId);
        journal.appendReserved(journal.write.messageHead(send, 0, false, false, baseMs), send.message());
    }

    /** Shows the messages to selectors, which read a group ID from the message itself. */
    private void forEachMessage(Request request, Append append, Consumer<Send> action) {
        MessageBatch messages = new MessageBatch(messagesOf(append));
        for (long sequence = journal.endPosition(); messages.next(); sequence++) {
            action.accept(sendOf(request, messages, sequence, ""));
        }
    }

    private Send sendOf(Request request, MessageBatch messages, long sequence, String groupId) {
        return new Send(
                partition,
                state.batchProducer(),
                sequence,
                request.stream.id(),
                0,
                true,
                false,
                Streams.LANE,
                request.appendTimeMs < 0 ? messages.timestampMs() : request.appendTimeMs,
                0,
                0,
                groupId,
                0,
                Origin.HERE,
                messages.message(),
                false);
    }

    private void refuse(Request request, BatchRecord batch, SendRefusal refusal) {
        if (refusal.code() == ErrorCode.DESTINATION_UNKNOWN) {
            request.link.failed(request.id, refusal.code(), refusal.text());
        } else if (refusal.equals(KEY_MISSING)) {
            refuse(request, batch, () -> respond(request, AppendStatus.KEY_MISSING, -1));
        } else {
            refuse(request, batch, () -> request.link.failed(request.id, refusal.code(), refusal.text()));
        }
    }

    /** A retry of a stored batch is confirmed despite the rejection; the first attempt may still be unapplied. */
    private void refuse(Request request, BatchRecord batch, Runnable rejection) {
        journal.whenApplied(() -> {
            long offset = state.batches().producers().offsetOf(request.stream.name(), batch);
            if (offset >= 0) {
                respond(request, AppendStatus.DUPLICATE, offset);
            } else {
                rejection.run();
            }
        });
    }

    private void onApplied(@Nullable AppendStatus status, long baseOffset) {
        Request request = unapplied.poll();
        if (request == null) {
            return; // recovering or following
        }
        if (status != null) {
            respond(request, status, baseOffset);
        } else if (request.stream.isDeleted()) {
            request.link.failed(request.id, ErrorCode.DESTINATION_UNKNOWN, request.stream.name() + " was deleted");
        } else {
            request.link.failed(request.id, ErrorCode.RESOURCE_EXHAUSTED, tooManyProducers());
        }
    }

    private void respond(Request request, AppendStatus status, long baseOffset) {
        long startOffset = request.stream.startOffset();
        long appendTimeMs = status == AppendStatus.STORED ? request.appendTimeMs : -1;
        request.link.send(
                new ServerFrame.Appended(partition, request.id, status, baseOffset, startOffset, appendTimeMs));
    }

    private String tooManyProducers() {
        return "partition " + partition + " has reached this user's share of " + (maxProducerBytes >> 10) + " KiB"
                + " for active idempotent producers; reuse producers, or give the broker more heap";
    }
}

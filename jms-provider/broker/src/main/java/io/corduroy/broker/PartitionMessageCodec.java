package io.corduroy.broker;

import io.corduroy.broker.PartitionMessage.AskOutcome;
import io.corduroy.broker.PartitionMessage.ConfirmOutcome;
import io.corduroy.broker.PartitionMessage.TellOutcome;
import io.corduroy.broker.access.AccessPolicy;
import io.corduroy.broker.destination.SubscriptionCopy;
import io.corduroy.broker.group.TopicNotice;
import io.corduroy.broker.kafka.TransactionStep;
import io.corduroy.broker.state.transaction.TransactionName;
import io.corduroy.protocol.value.ClientInstanceId;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Encodes messages between partitions that different nodes lead:
 *
 * <pre>
 * kind:1 (1 ask, 2 tell "rolled back", 3 tell "committed", 4 confirm)  from:4  instance:16  session:4  number:8
 * kind:1 (5 policy)  from:4  version:8  text (UTF-8, to the end)
 * kind:1 (6 wildcard subscription)  from:4  version:8  subscription (absent in a confirmation)
 * kind:1 (7 step of a Kafka transaction)  from:4  step:1  producerId:8  epoch:4  number:8
 * kind:1 (8 streams)  from:4  deleted:1 (0 in a question)  { name:s  id:s } to the end
 * </pre>
 */
public final class PartitionMessageCodec {
    private static final int BYTES = 33;
    private static final int ASK = 1;
    private static final int ROLLED_BACK = 2;
    private static final int COMMITTED = 3;
    private static final int CONFIRM = 4;
    private static final int POLICY = 5;
    private static final int WILDCARD = 6;
    private static final int KAFKA = 7;
    private static final int TOPICS = 8;

    private PartitionMessageCodec() {}

    /** Writes a message. */
    public static ByteBuffer encode(PartitionMessage message) {
        if (message instanceof PartitionMessage.Kafka kafka) {
            return ByteBuffer.allocate(BYTES)
                    .put((byte) KAFKA)
                    .putInt(kafka.from())
                    .put(kafka.step().encode())
                    .flip();
        }
        if (message instanceof PartitionMessage.Topics topics) {
            ByteBuffer notice = topics.notice().encode();
            return ByteBuffer.allocate(BYTES + notice.remaining())
                    .put((byte) TOPICS)
                    .putInt(topics.from())
                    .put(notice)
                    .flip();
        }
        if (message instanceof PartitionMessage.Policy policy) {
            byte[] text = policy.text().getBytes(StandardCharsets.UTF_8);
            return ByteBuffer.allocate(BYTES + text.length)
                    .put((byte) POLICY)
                    .putInt(policy.from())
                    .putLong(policy.version())
                    .put(text)
                    .flip();
        }
        if (message instanceof PartitionMessage.Wildcard wildcard) {
            ByteBuffer copy = wildcard.copy().map(SubscriptionCopy::encode).orElse(ByteBuffer.allocate(0));
            return ByteBuffer.allocate(BYTES + copy.remaining())
                    .put((byte) WILDCARD)
                    .putInt(wildcard.from())
                    .putLong(wildcard.version())
                    .put(copy)
                    .flip();
        }
        if (message instanceof TellOutcome told) {
            return encode(told.committed() ? COMMITTED : ROLLED_BACK, told.from(), told.transaction());
        }
        return message instanceof AskOutcome ask
                ? encode(ASK, ask.from(), ask.transaction())
                : encode(CONFIRM, message.from(), ((ConfirmOutcome) message).transaction());
    }

    private static ByteBuffer encode(int kind, int from, TransactionName transaction) {
        return ByteBuffer.allocate(BYTES)
                .put((byte) kind)
                .putInt(from)
                .putLong(transaction.instance().high())
                .putLong(transaction.instance().low())
                .putInt(transaction.session())
                .putLong(transaction.number())
                .flip();
    }

    /**
     * Reads a message.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static PartitionMessage decode(ByteBuffer in) {
        try {
            int kind = in.get();
            int from = in.getInt();
            if (kind == KAFKA) {
                return new PartitionMessage.Kafka(from, TransactionStep.decode(in));
            }
            if (kind == TOPICS) {
                return new PartitionMessage.Topics(from, TopicNotice.decode(in));
            }
            if (kind == WILDCARD) {
                return new PartitionMessage.Wildcard(
                        from,
                        in.getLong(),
                        in.hasRemaining() ? Optional.of(SubscriptionCopy.decode(in)) : Optional.empty());
            }
            if (kind == POLICY) {
                long version = in.getLong();
                byte[] text = new byte[in.remaining()];
                in.get(text);
                String policy = new String(text, StandardCharsets.UTF_8);
                return new PartitionMessage.Policy(
                        from,
                        version,
                        policy.isEmpty()
                                ? ""
                                : AccessPolicy.parse(version, policy).text());
            }
            ClientInstanceId instance = new ClientInstanceId(in.getLong(), in.getLong());
            TransactionName transaction = new TransactionName(instance, in.getInt(), in.getLong());
            return switch (kind) {
                case ASK -> new AskOutcome(from, transaction);
                case ROLLED_BACK -> new TellOutcome(from, transaction, false);
                case COMMITTED -> new TellOutcome(from, transaction, true);
                case CONFIRM -> new ConfirmOutcome(from, transaction);
                default -> throw new IllegalArgumentException("unknown partition message kind " + kind);
            };
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("a message between partitions ends too early", e);
        }
    }
}

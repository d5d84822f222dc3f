package io.corduroy.openwire.wire;

import static io.corduroy.openwire.wire.StructureReader.required;

import io.corduroy.openwire.wire.Id.ConnectionId;
import io.corduroy.openwire.wire.Id.ConsumerId;
import io.corduroy.openwire.wire.Id.MessageId;
import io.corduroy.openwire.wire.Id.ProducerId;
import io.corduroy.openwire.wire.Id.TransactionId;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.Objects;

/** Decodes one command of a client. Fields that a broker must not trust, such as a consumer's client ID, are skipped. */
final class CommandReader {
    private static final WireMessage.Kind[] MESSAGES = WireMessage.Kind.values();
    private static final Command.MessageAck.Kind[] ACKS = Command.MessageAck.Kind.values();
    private static final Command.TransactionInfo.Operation[] OPERATIONS = Command.TransactionInfo.Operation.values();

    private final WireInput in;
    private final StructureReader fields;
    private final int id;
    private final boolean respond;

    /** Reads the header that follows the type. */
    CommandReader(WireInput in) throws MalformedFrameException {
        this.in = in;
        fields = new StructureReader(in);
        id = in.readInt();
        respond = in.readBoolean();
    }

    Command read(int type) throws MalformedFrameException {
        if (type >= TypeNumbers.FIRST_MESSAGE && type <= TypeNumbers.LAST_MESSAGE) {
            return send(MESSAGES[type - TypeNumbers.FIRST_MESSAGE]);
        }
        return switch (type) {
            case TypeNumbers.MESSAGE_ACK -> messageAck();
            case TypeNumbers.MESSAGE_PULL -> messagePull();
            case TypeNumbers.TRANSACTION_INFO -> transactionInfo();
            case TypeNumbers.CONNECTION_INFO -> connectionInfo();
            case TypeNumbers.CONNECTION_CONTROL -> connectionControl();
            case TypeNumbers.SESSION_INFO -> new Command.SessionInfo(id, respond, fields.sessionId());
            case TypeNumbers.PRODUCER_INFO -> producerInfo();
            case TypeNumbers.CONSUMER_INFO -> consumerInfo();
            case TypeNumbers.CONSUMER_CONTROL -> consumerControl();
            case TypeNumbers.DESTINATION_INFO -> destinationInfo();
            case TypeNumbers.REMOVE_INFO -> new Command.RemoveInfo(id, respond, fields.objectId(), in.readLong());
            case TypeNumbers.REMOVE_SUBSCRIPTION_INFO -> removeSubscriptionInfo();
            case TypeNumbers.KEEP_ALIVE_INFO -> new Command.KeepAliveInfo(respond);
            case TypeNumbers.SHUTDOWN_INFO -> new Command.ShutdownInfo(id, respond);
            case TypeNumbers.BROKER_INFO -> unsupported("BrokerInfo (broker networks)");
            case TypeNumbers.BROKER_SUBSCRIPTION_INFO -> unsupported("BrokerSubscriptionInfo (broker networks)");
            case TypeNumbers.DISPATCH_NOTIFICATION -> unsupported("MessageDispatchNotification");
            case TypeNumbers.CONTROL_COMMAND -> unsupported("ControlCommand");
            case TypeNumbers.FLUSH_COMMAND -> unsupported("FlushCommand");
            case TypeNumbers.REPLAY_COMMAND -> unsupported("ReplayCommand");
            case TypeNumbers.CONNECTION_ERROR -> unsupported("ConnectionError");
            case TypeNumbers.PRODUCER_ACK -> unsupported("ProducerAck");
            case TypeNumbers.MESSAGE_DISPATCH -> unsupported("MessageDispatch");
            case TypeNumbers.RESPONSE,
                    TypeNumbers.EXCEPTION_RESPONSE,
                    TypeNumbers.DATA_RESPONSE,
                    TypeNumbers.DATA_ARRAY_RESPONSE,
                    TypeNumbers.INTEGER_RESPONSE -> unsupported("Response");
            default -> throw new MalformedFrameException("it is not a known command");
        };
    }

    /** Reads the beginning of a frame that is too large. */
    Command readOversized(int type, int frameBytes) throws MalformedFrameException {
        if (type < TypeNumbers.FIRST_MESSAGE || type > TypeNumbers.LAST_MESSAGE) {
            throw new MalformedFrameException("it has " + frameBytes + " bytes, and is not a message");
        }
        ProducerId producer = fields.producerId();
        fields.destination();
        return new Command.OversizedSend(id, respond, producer, fields.transactionId(), frameBytes);
    }

    private Command send(WireMessage.Kind kind) throws MalformedFrameException {
        ProducerId producer = fields.producerId();
        WireDestination destination = required(fields.destination(), "destination");
        TransactionId transaction = fields.transactionId();
        WireDestination original = fields.destination();
        MessageId messageId = required(fields.messageId(), "message ID");
        fields.transactionId(); // the original one
        String groupId = fields.string();
        int groupSequence = in.readInt();
        String correlationId = fields.string();
        boolean persistent = in.readBoolean();
        long expirationMs = in.readLong();
        int priority = in.readByte();
        WireDestination replyTo = fields.destination();
        long timestampMs = in.readLong();
        String type = fields.string();
        ByteBuffer content = fields.bytes();
        ByteBuffer properties = fields.bytes();
        boolean nestsCommand = in.readBoolean();
        boolean compressed = false;
        if (nestsCommand) {
            in.skip(in.remaining()); // still a send, so that its refusal fails its transaction
        } else {
            compressed = restOfMessage(kind);
        }
        return new Command.Send(
                id,
                respond,
                producer,
                transaction,
                new WireMessage(
                        nestsCommand ? WireMessage.Kind.ADVISORY : kind,
                        messageId,
                        destination,
                        original,
                        groupId,
                        groupSequence,
                        correlationId,
                        persistent,
                        expirationMs,
                        priority,
                        replyTo,
                        timestampMs,
                        type,
                        content,
                        properties,
                        compressed,
                        0,
                        null));
    }

    /** Returns whether the content is compressed. The other fields are for a broker to set. */
    private boolean restOfMessage(WireMessage.Kind kind) throws MalformedFrameException {
        fields.skipId(TypeNumbers.CONSUMER_ID); // target consumer
        boolean compressed = in.readBoolean();
        in.skip(Integer.BYTES); // redelivery counter
        fields.skipPath(TypeNumbers.BROKER_ID);
        in.skip(Long.BYTES); // arrival
        fields.skipString(); // user ID
        in.skip(2); // received by a bridge, droppable
        fields.skipPath(TypeNumbers.BROKER_ID); // cluster
        in.skip(2 * Long.BYTES + 1); // broker in and out times, first of its group
        if (kind == WireMessage.Kind.BLOB) {
            fields.skipString(); // URL
            fields.skipString(); // MIME type
            in.skip(1); // deleted by the broker
        }
        return compressed;
    }

    private Command messageAck() throws MalformedFrameException {
        fields.destination();
        return new Command.MessageAck(
                id,
                respond,
                fields.transactionId(),
                fields.consumerId(),
                fields.oneOf(ACKS, 0, "acknowledgment"),
                fields.messageId(),
                fields.messageId(),
                in.readInt(),
                fields.failure());
    }

    private Command messagePull() throws MalformedFrameException {
        ConsumerId consumer = fields.consumerId();
        fields.destination();
        long timeoutMs = in.readLong();
        fields.skipString(); // Classic uses neither this correlation ID nor the message ID
        fields.messageId();
        return new Command.MessagePull(id, respond, consumer, timeoutMs);
    }

    private Command transactionInfo() throws MalformedFrameException {
        fields.skipId(TypeNumbers.CONNECTION_ID);
        TransactionId transaction = fields.transactionId();
        Command.TransactionInfo.Operation operation = fields.oneOf(OPERATIONS, 0, "transaction command");
        if (operation != Command.TransactionInfo.Operation.RECOVER) {
            required(transaction, "transaction ID");
        }
        return new Command.TransactionInfo(id, respond, transaction, operation);
    }

    private Command connectionInfo() throws MalformedFrameException {
        ConnectionId connection = fields.connectionId();
        String clientId = fields.string();
        String password = fields.string();
        String userName = fields.string();
        boolean network = fields.skipPath(TypeNumbers.BROKER_ID);
        network |= in.readBoolean(); // a standby broker's connector
        boolean manageable = in.readBoolean();
        in.skip(1); // client master
        boolean faultTolerant = in.readBoolean();
        boolean reconnect = in.readBoolean();
        fields.skipString(); // client IP
        return new Command.ConnectionInfo(
                id, respond, connection, clientId, userName, password, network, manageable, faultTolerant, reconnect);
    }

    private Command connectionControl() throws MalformedFrameException {
        in.skip(2); // close, exit
        boolean faultTolerant = in.readBoolean();
        in.skip(2); // resume, suspend
        fields.skipString(); // connected brokers
        fields.skipString(); // reconnect to
        in.skip(1); // rebalance
        fields.bytes(); // token
        return new Command.ConnectionControl(id, respond, faultTolerant);
    }

    private Command producerInfo() throws MalformedFrameException {
        ProducerId producer = fields.producerId();
        WireDestination destination = fields.destination();
        boolean network = fields.skipPath(TypeNumbers.BROKER_ID);
        in.skip(1); // dispatch asynchronously
        return new Command.ProducerInfo(id, respond, producer, destination, network, in.readInt());
    }

    private Command consumerInfo() throws MalformedFrameException {
        ConsumerId consumer = fields.consumerId();
        boolean browser = in.readBoolean();
        WireDestination destination = required(fields.destination(), "destination");
        int prefetch = in.readInt();
        int pendingLimit = in.readInt();
        in.skip(1); // dispatch asynchronously
        String selector = fields.string();
        fields.skipString(); // client ID
        String subscription = fields.string();
        boolean noLocal = in.readBoolean();
        boolean exclusive = in.readBoolean();
        boolean retroactive = in.readBoolean();
        int priority = in.readByte();
        boolean network = fields.skipPath(TypeNumbers.BROKER_ID);
        if (in.readBoolean()) {
            return unsupported("ConsumerInfo with a bridge filter (broker networks)");
        }
        network |= in.readBoolean();
        boolean optimized = in.readBoolean();
        in.skip(1); // no range acknowledgments
        network |= fields.skipPath(TypeNumbers.CONSUMER_ID);
        return new Command.ConsumerInfo(
                id,
                respond,
                consumer,
                browser,
                destination,
                prefetch,
                pendingLimit,
                selector,
                subscription,
                noLocal,
                exclusive,
                retroactive,
                priority,
                network,
                optimized);
    }

    private Command consumerControl() throws MalformedFrameException {
        WireDestination destination = fields.destination();
        boolean close = in.readBoolean();
        ConsumerId consumer = fields.consumerId();
        int prefetch = in.readInt();
        in.skip(3); // flush, start, stop
        return new Command.ConsumerControl(id, respond, consumer, destination, close, prefetch);
    }

    private Command destinationInfo() throws MalformedFrameException {
        fields.skipId(TypeNumbers.CONNECTION_ID);
        WireDestination destination = required(fields.destination(), "destination");
        boolean add = fields.oneOf(new Boolean[] {true, false}, 0, "destination command");
        in.skip(Long.BYTES); // timeout
        fields.skipPath(TypeNumbers.BROKER_ID);
        return new Command.DestinationInfo(id, respond, destination, add);
    }

    private Command removeSubscriptionInfo() throws MalformedFrameException {
        fields.skipId(TypeNumbers.CONNECTION_ID);
        String name = Objects.requireNonNullElse(fields.string(), "");
        fields.skipString(); // client ID
        return new Command.RemoveSubscriptionInfo(id, respond, name);
    }

    private Command unsupported(String name) throws MalformedFrameException {
        in.skip(in.remaining());
        return new Command.Unsupported(id, respond, name);
    }
}

package io.corduroy.openwire.wire;

import io.corduroy.openwire.wire.Id.ConnectionId;
import io.corduroy.openwire.wire.Id.ConsumerId;
import io.corduroy.openwire.wire.Id.LocalTransactionId;
import io.corduroy.openwire.wire.Id.MessageId;
import io.corduroy.openwire.wire.Id.ProducerId;
import io.corduroy.openwire.wire.Id.SessionId;
import io.corduroy.openwire.wire.Id.TransactionId;
import io.corduroy.openwire.wire.Id.XaTransactionId;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads the optional and nested fields of commands. Each field has fixed types, so nothing nests without limit. */
record StructureReader(WireInput in) {

    private static final int MAX_XID_PART_BYTES = 1024;
    private static final WireDestination.Kind[] DESTINATIONS = WireDestination.Kind.values();

    static <T> T required(@Nullable T value, String field) throws MalformedFrameException {
        if (value == null) {
            throw new MalformedFrameException("the " + field + " is missing");
        }
        return value;
    }

    /** Reads the number of an enum constant. */
    <E> E oneOf(E[] constants, int firstNumber, String field) throws MalformedFrameException {
        int number = in.readByte();
        if (number < firstNumber || number - firstNumber >= constants.length) {
            throw wrongType(number, field);
        }
        return constants[number - firstNumber];
    }

    @Nullable
    String string() throws MalformedFrameException {
        return in.readBoolean() ? in.readText() : null;
    }

    void skipString() throws MalformedFrameException {
        in.skip(in.readBoolean() ? in.readUnsignedShort() : 0);
    }

    @Nullable
    ByteBuffer bytes() throws MalformedFrameException {
        return in.readBoolean() ? ByteBuffer.wrap(in.copy(in.readInt())) : null;
    }

    @Nullable
    WireException failure() throws MalformedFrameException {
        return in.readBoolean()
                ? new WireException(Objects.requireNonNullElse(string(), ""), Objects.requireNonNullElse(string(), ""))
                : null;
    }

    @Nullable
    WireDestination destination() throws MalformedFrameException {
        return in.readBoolean()
                ? new WireDestination(
                        oneOf(DESTINATIONS, TypeNumbers.FIRST_DESTINATION, "destination"),
                        required(string(), "destination's name"))
                : null;
    }

    ConnectionId connectionId() throws MalformedFrameException {
        return (ConnectionId) id(TypeNumbers.CONNECTION_ID, "connection ID");
    }

    SessionId sessionId() throws MalformedFrameException {
        return (SessionId) id(TypeNumbers.SESSION_ID, "session ID");
    }

    ConsumerId consumerId() throws MalformedFrameException {
        return (ConsumerId) id(TypeNumbers.CONSUMER_ID, "consumer ID");
    }

    ProducerId producerId() throws MalformedFrameException {
        return (ProducerId) id(TypeNumbers.PRODUCER_ID, "producer ID");
    }

    /** The ID of a connection, session, consumer or producer. */
    Id objectId() throws MalformedFrameException {
        return required(in.readBoolean() ? idFields(in.readByte()) : null, "object ID");
    }

    @Nullable
    MessageId messageId() throws MalformedFrameException {
        return isPresent(TypeNumbers.MESSAGE_ID, "message ID")
                ? new MessageId(string(), producerId(), in.readLong(), in.readLong())
                : null;
    }

    @Nullable
    TransactionId transactionId() throws MalformedFrameException {
        if (!in.readBoolean()) {
            return null;
        }
        int type = in.readByte();
        if (type == TypeNumbers.XA_TRANSACTION_ID) {
            return new XaTransactionId(in.readInt(), xidPart(), xidPart());
        }
        if (type != TypeNumbers.LOCAL_TRANSACTION_ID) {
            throw wrongType(type, "transaction ID");
        }
        LocalTransactionId id = new LocalTransactionId(in.readLong());
        skipId(TypeNumbers.CONNECTION_ID);
        return id;
    }

    /** Skips an optional ID of a connection, broker or consumer. */
    void skipId(int type) throws MalformedFrameException {
        if (isPresent(type, "ID")) {
            skipString();
            in.skip(type == TypeNumbers.CONSUMER_ID ? 2 * Long.BYTES : 0);
        }
    }

    /** Skips the IDs that a command collected in a broker network, and returns whether there were any. */
    boolean skipPath(int type) throws MalformedFrameException {
        int count = in.readBoolean() ? in.readUnsignedShort() : 0;
        for (int i = 0; i < count; i++) {
            skipId(type);
        }
        return count > 0;
    }

    private Id id(int type, String field) throws MalformedFrameException {
        return required(isPresent(type, field) ? idFields(type) : null, field);
    }

    private Id idFields(int type) throws MalformedFrameException {
        if (type < TypeNumbers.CONNECTION_ID || type > TypeNumbers.PRODUCER_ID) {
            throw wrongType(type, "object ID");
        }
        String connection = required(string(), "connection ID");
        if (connection.length() > ConnectionId.MAX_CHARS) {
            throw new MalformedFrameException(
                    "a connection ID has more than " + ConnectionId.MAX_CHARS + " characters");
        }
        return switch (type) {
            case TypeNumbers.CONNECTION_ID -> new ConnectionId(connection);
            case TypeNumbers.SESSION_ID -> new SessionId(connection, in.readLong());
            case TypeNumbers.CONSUMER_ID -> new ConsumerId(connection, in.readLong(), in.readLong());
            default -> {
                long value = in.readLong(); // precedes the session, unlike a consumer's
                yield new ProducerId(connection, in.readLong(), value);
            }
        };
    }

    private byte[] xidPart() throws MalformedFrameException {
        int length = in.readBoolean() ? in.readInt() : 0;
        if (length > MAX_XID_PART_BYTES) {
            throw new MalformedFrameException("a part of an XA transaction ID has " + length + " bytes");
        }
        return in.copy(length);
    }

    private boolean isPresent(int type, String field) throws MalformedFrameException {
        if (!in.readBoolean()) {
            return false;
        }
        int found = in.readByte();
        if (found != type) {
            throw wrongType(found, field);
        }
        return true;
    }

    private static MalformedFrameException wrongType(int type, String field) {
        return new MalformedFrameException("the " + field + " cannot have type " + type);
    }
}

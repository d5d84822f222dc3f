package io.corduroy.client.message;

import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.MalformedMessageException;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.message.TypedValues;
import jakarta.jms.JMSException;
import jakarta.jms.MessageEOFException;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageNotReadableException;
import jakarta.jms.StreamMessage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A message with a sequence of values: write-only when new or cleared, read-only when received or reset.
 *
 * <p>A failed read does not advance the position, so the value can be read again as another type.
 */
public final class CorduroyStreamMessage extends CorduroyMessage implements StreamMessage {
    private static final int NO_BYTES_BEGUN = -1;

    private List<@Nullable Object> values = new ArrayList<>();
    private int next;

    /** The bytes already read of a partly read array at {@link #next}. */
    private int bytesRead = NO_BYTES_BEGUN;

    /** Creates an empty, writable message. */
    public CorduroyStreamMessage() {}

    @FunctionalInterface
    private interface Conversion<T> {
        T apply(@Nullable Object value) throws JMSException;
    }

    private <T> T read(Conversion<T> conversion) throws JMSException {
        T converted = conversion.apply(current());
        next++; // only now: a conversion that fails leaves the value to be read again
        return converted;
    }

    /** The next value; fails if it is a partly read byte array. */
    private @Nullable Object current() throws JMSException {
        Object value = peek();
        if (bytesRead != NO_BYTES_BEGUN) {
            throw new MessageFormatException(
                    "a byte array has been read in part; call readBytes until it returns less than the buffer length");
        }
        return value;
    }

    private @Nullable Object peek() throws JMSException {
        if (!isBodyReadOnly()) {
            throw new MessageNotReadableException("the body is write-only; call reset() first");
        }
        ByteBuffer undecoded = undecodedBody();
        if (undecoded != null) {
            try {
                values = TypedValues.decodeStream(undecoded);
            } catch (MalformedMessageException e) {
                throw malformed(e);
            }
            bodyDecoded();
        }
        if (next == values.size()) {
            throw new MessageEOFException("the stream has no more values after " + next);
        }
        return values.get(next);
    }

    private void write(@Nullable Object value) throws JMSException {
        changeBody();
        values.add(value);
    }

    @Override
    public boolean readBoolean() throws JMSException {
        return read(TypeConversions::toBoolean);
    }

    @Override
    public byte readByte() throws JMSException {
        return read(TypeConversions::toByte);
    }

    @Override
    public short readShort() throws JMSException {
        return read(TypeConversions::toShort);
    }

    @Override
    public char readChar() throws JMSException {
        return read(TypeConversions::toChar);
    }

    @Override
    public int readInt() throws JMSException {
        return read(TypeConversions::toInt);
    }

    @Override
    public long readLong() throws JMSException {
        return read(TypeConversions::toLong);
    }

    @Override
    public float readFloat() throws JMSException {
        return read(TypeConversions::toFloat);
    }

    @Override
    public double readDouble() throws JMSException {
        return read(TypeConversions::toDouble);
    }

    @Override
    public @Nullable String readString() throws JMSException {
        String text = TypeConversions.toText(current());
        next++;
        return text;
    }

    @Override
    public @Nullable Object readObject() throws JMSException {
        Object value = TypeConversions.copy(current());
        next++;
        return value;
    }

    @Override
    public int readBytes(byte[] target) throws JMSException {
        Object value = peek();
        Objects.requireNonNull(target, "readBytes was given null to read into");
        if (value == null) {
            next++;
            return -1;
        }
        if (!(value instanceof byte[] bytes)) {
            TypeConversions.toBytes(value); // throws, naming the actual type
            throw new IllegalStateException("the current value is not a byte array");
        }
        boolean isFirst = bytesRead == NO_BYTES_BEGUN;
        if (!isFirst && bytesRead == bytes.length) {
            endBytes();
            return -1;
        }
        int from = isFirst ? 0 : bytesRead;
        int count = Math.min(target.length, bytes.length - from);
        System.arraycopy(bytes, from, target, 0, count);
        bytesRead = from + count;
        if (count < target.length) {
            endBytes();
        }
        return count;
    }

    private void endBytes() {
        bytesRead = NO_BYTES_BEGUN;
        next++;
    }

    @Override
    public void writeBoolean(boolean value) throws JMSException {
        write(value);
    }

    @Override
    public void writeByte(byte value) throws JMSException {
        write(value);
    }

    @Override
    public void writeShort(short value) throws JMSException {
        write(value);
    }

    @Override
    public void writeChar(char value) throws JMSException {
        write(value);
    }

    @Override
    public void writeInt(int value) throws JMSException {
        write(value);
    }

    @Override
    public void writeLong(long value) throws JMSException {
        write(value);
    }

    @Override
    public void writeFloat(float value) throws JMSException {
        write(value);
    }

    @Override
    public void writeDouble(double value) throws JMSException {
        write(value);
    }

    @Override
    public void writeString(@Nullable String value) throws JMSException {
        write(value);
    }

    @Override
    public void writeBytes(byte @Nullable [] value) throws JMSException {
        write(value == null ? null : value.clone());
    }

    @Override
    public void writeBytes(byte[] value, int offset, int length) throws JMSException {
        changeBody();
        Objects.checkFromIndexSize(offset, length, value.length);
        write(Arrays.copyOfRange(value, offset, offset + length));
    }

    @Override
    public void writeObject(@Nullable Object value) throws JMSException {
        if (value != null && !TypeConversions.isBodyValue(value)) {
            throw new MessageFormatException("a stream cannot hold a value of "
                    + value.getClass().getName() + "; allowed are the boxed primitives, String and byte[]");
        }
        write(TypeConversions.copy(value));
    }

    @Override
    public void reset() {
        setBodyReadOnly();
        next = 0;
        bytesRead = NO_BYTES_BEGUN;
    }

    @Override
    void writeBody(MessageFields fields) {
        fields.body(BodyType.STREAM, TypedValues.encodeStream(values));
    }

    @Override
    void emptyBody() {
        values = new ArrayList<>();
        next = 0;
        bytesRead = NO_BYTES_BEGUN;
    }

    /** True, so that {@link #getBody} refuses every type, also of an empty stream. */
    @Override
    boolean hasBody() {
        return true;
    }

    @Override
    boolean isBodyOfType(Class<?> requested) {
        return false;
    }
}

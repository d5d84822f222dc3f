package io.corduroy.client.message;

import io.corduroy.client.compression.Algorithm;
import io.corduroy.client.compression.CompressedBody;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MalformedMessageException;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageNotReadableException;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A message with uninterpreted bytes: write-only when new or cleared, read-only when received or reset.
 *
 * <p>A body that does not fit into memory is sent from a stream, {@code setObjectProperty(INPUT_STREAM, in)}, and
 * received into one, {@code setObjectProperty(SAVE_STREAM, out)}; these pseudo-properties are not sent.
 */
public final class CorduroyBytesMessage extends CorduroyMessage implements BytesMessage {
    /** Name of the object property that supplies the body to send as an {@link InputStream}. */
    public static final String INPUT_STREAM = PropertyNames.VENDOR_PREFIX + "InputStream";

    /** Name of the object property whose setter writes a received body to an {@link OutputStream} and then returns. */
    public static final String SAVE_STREAM = PropertyNames.VENDOR_PREFIX + "SaveStream";

    /** The same as {@link #SAVE_STREAM}. */
    public static final String OUTPUT_STREAM = PropertyNames.VENDOR_PREFIX + "OutputStream";

    private static final String ARTEMIS_INPUT_STREAM = "JMS_AMQ_InputStream";
    private static final Set<String> OUTPUT_STREAMS =
            Set.of(SAVE_STREAM, OUTPUT_STREAM, "JMS_AMQ_SaveStream", "JMS_AMQ_OutputStream");

    /** Left free before a written body, so that its first encoding need not copy it. */
    private static final int HEADER_ROOM_BYTES = 64;

    private @Nullable ByteBuffer written; // the body ends at its position; bytes are never overwritten
    private boolean headerRoomUsed;
    private @Nullable ByteBuffer content; // received
    private @Nullable LargeBody stored; // downloaded separately, possibly compressed
    private @Nullable LargeBody large; // read instead of the content, if set
    private @Nullable InputStream input;
    private @Nullable BytesReader reader;

    /** Creates an empty, writable message. */
    public CorduroyBytesMessage() {}

    /** Sets the separately downloaded body of a received message. */
    void receiveLarge(LargeBody body) {
        stored = body;
    }

    /**
     * Returns whether the body must be sent in chunks from {@link #openStreamedBody()}; {@link #encode()} then omits
     * it.
     *
     * @return false for a body in memory
     */
    public boolean hasStreamedBody() {
        return input != null || stored != null;
    }

    /**
     * Whether the body comes from an application's stream, which can be sent only once.
     *
     * @return false for a received body
     */
    public boolean hasInputStream() {
        return input != null;
    }

    /**
     * Opens a streamed body. An {@link #INPUT_STREAM} can be read only once.
     *
     * @return the body from its beginning, compressed as the encoding declares
     * @throws JMSException if there is no stream, or it cannot be opened
     */
    public InputStream openStreamedBody() throws JMSException {
        if (input != null) {
            return encodedWith().stream(input);
        }
        if (stored == null) {
            throw new JMSException("the body of this message is in memory, not in a stream");
        }
        return open(stored);
    }

    private long lengthBytes() throws JMSException {
        LargeBody body = large();
        return body != null ? body.lengthBytes() : content().remaining();
    }

    private ByteBuffer content() throws JMSException {
        if (written != null) {
            return written.duplicate().flip().position(HEADER_ROOM_BYTES);
        }
        if (content == null) {
            ByteBuffer received = undecodedBody();
            content = received == null ? ByteBuffer.allocate(0) : received;
        }
        return content;
    }

    /** The body to read as a stream, if it was downloaded separately or is large when inflated. */
    private @Nullable LargeBody large() throws JMSException {
        EncodedMessage message = undecoded();
        if (large != null || content != null || message == null) {
            return large;
        }
        try {
            if (message.compression() == 0) {
                large = stored;
                return large;
            }
            LargeBody compressed = stored != null ? stored : new BodyInMemory(message.body());
            InflatedBody inflated = InflatedBody.of(compressed, Algorithm.of(message.compression()));
            if (stored != null || inflated.lengthBytes() > CompressedBody.CHUNK_BYTES) {
                large = inflated;
            }
            return large;
        } catch (MalformedMessageException e) {
            throw malformed(e);
        } catch (IOException e) {
            throw damaged(e);
        }
    }

    private static InputStream open(LargeBody body) throws JMSException {
        try {
            return body.open();
        } catch (IOException e) {
            throw failed("the body cannot be opened", e);
        }
    }

    private BytesReader reader() throws JMSException {
        if (!isBodyReadOnly()) {
            throw new MessageNotReadableException("the body is write-only; call reset() first");
        }
        if (reader == null) {
            reader = newReader();
        }
        return reader;
    }

    private BytesReader newReader() throws JMSException {
        BytesReader inPlace = stored == null ? readInPlace() : null;
        if (inPlace != null) {
            return inPlace;
        }
        LargeBody body = large();
        return body != null
                ? new BytesReader(open(body), body.lengthBytes())
                : new BytesReader(content().slice(), 0);
    }

    private void closeReader() {
        if (reader != null) {
            try {
                reader.close();
            } catch (IOException e) {
                // The stream was only read, so no data is lost.
            }
            reader = null;
        }
    }

    @Override
    public void reset() throws JMSException {
        closeReader();
        if (input != null) {
            throw new MessageFormatException("a body that is sent from a stream cannot be read here");
        }

        setBodyReadOnly();
    }

    @Override
    void emptyBody() {
        closeReader();
        written = null;
        content = null;
        stored = null;
        large = null;
        input = null;
    }

    @Override
    void writeBody(MessageFields fields) throws JMSException {
        if (hasStreamedBody()) {
            fields.body(BodyType.BYTES).compression(encodedWith().number());
        } else {
            fields.body(BodyType.BYTES, content());
        }
    }

    @Override
    ByteBuffer encodeFields(MessageFields fields) {
        // An earlier encoding may still be on its way, and the send window does not count spare capacity.
        if (written == null || headerRoomUsed || written.remaining() > HEADER_ROOM_BYTES) {
            return super.encodeFields(fields);
        }
        headerRoomUsed = true;
        return MessageEncoder.encodeInPlace(fields);
    }

    @Override
    boolean hasBody() throws JMSException {
        return input != null || lengthBytes() > 0;
    }

    @Override
    @Nullable
    Object bodyAs(Class<?> requested) throws JMSException {
        if (!isBodyOfType(Objects.requireNonNull(requested, "no type given"))) {
            return null;
        }
        reset();
        long length = getBodyLength();
        if (length > Integer.MAX_VALUE - 8) {
            throw new JMSException("a body of " + length
                    + " bytes does not fit into an array; read it in parts, or set " + SAVE_STREAM);
        }
        byte[] bytes = large() instanceof InflatedBody ? arrayForBody(length) : new byte[(int) length];
        reader().readBytes(bytes, bytes.length);
        reset();
        return bytes;
    }

    @Override
    boolean isBodyOfType(Class<?> requested) {
        return requested != null && requested.isAssignableFrom(byte[].class);
    }

    // Streams

    @Override
    public void setObjectProperty(@Nullable String name, @Nullable Object value) throws JMSException {
        if (INPUT_STREAM.equals(name) || ARTEMIS_INPUT_STREAM.equals(name)) {
            checkPropertiesWriteable();
            changeBody();
            emptyBody();
            input = instance(InputStream.class, INPUT_STREAM, value);
        } else if (name != null && OUTPUT_STREAMS.contains(name)) {
            saveTo(instance(OutputStream.class, SAVE_STREAM, value));
        } else {
            super.setObjectProperty(name, value);
        }
    }

    @Override
    public @Nullable Object getObjectProperty(@Nullable String name) throws JMSException {
        return INPUT_STREAM.equals(name) || ARTEMIS_INPUT_STREAM.equals(name) ? input : super.getObjectProperty(name);
    }

    private static <T> T instance(Class<T> type, String name, @Nullable Object value) throws MessageFormatException {
        if (!type.isInstance(value)) {
            throw new MessageFormatException("property " + name + " takes an " + type.getName() + ", not "
                    + (value == null ? "null" : value.getClass().getName()));
        }
        return type.cast(value);
    }

    private void saveTo(OutputStream out) throws JMSException {
        reset();
        reader(); // fails for a body that cannot be read
        LargeBody apart = large();
        try (InputStream body = apart != null ? open(apart) : new ByteBufferInputStream(content())) {
            body.transferTo(out);
            out.flush();
        } catch (IOException e) {
            throw failed("the body could not be saved", e);
        }
    }

    private static JMSException failed(String what, IOException cause) {
        return JmsExceptions.withCause(new JMSException(what + ": " + cause), cause);
    }

    // Reading

    @Override
    public long getBodyLength() throws JMSException {
        if (!isBodyReadOnly()) {
            throw new MessageNotReadableException("the body is write-only; call reset() first");
        }
        return lengthBytes();
    }

    @Override
    public boolean readBoolean() throws JMSException {
        return reader().read(1) != 0;
    }

    @Override
    public byte readByte() throws JMSException {
        return (byte) reader().read(1);
    }

    @Override
    public int readUnsignedByte() throws JMSException {
        return (int) reader().read(1);
    }

    @Override
    public short readShort() throws JMSException {
        return (short) reader().read(2);
    }

    @Override
    public int readUnsignedShort() throws JMSException {
        return (int) reader().read(2);
    }

    @Override
    public char readChar() throws JMSException {
        return (char) reader().read(2);
    }

    @Override
    public int readInt() throws JMSException {
        return (int) reader().read(4);
    }

    @Override
    public long readLong() throws JMSException {
        return reader().read(8);
    }

    @Override
    public float readFloat() throws JMSException {
        return Float.intBitsToFloat((int) reader().read(4));
    }

    @Override
    public double readDouble() throws JMSException {
        return Double.longBitsToDouble(reader().read(8));
    }

    @Override
    public String readUTF() throws JMSException {
        return reader().readUtf();
    }

    @Override
    public int readBytes(byte[] value) throws JMSException {
        return readBytes(value, value.length);
    }

    @Override
    public int readBytes(byte[] value, int length) throws JMSException {
        return reader().readBytes(value, length);
    }

    // Writing

    /** Returns the write buffer, with room for so many more bytes. */
    private ByteBuffer room(int bytes) throws JMSException {
        changeBody();
        if (input != null) {
            throw new MessageFormatException("the body is sent from a stream; call clearBody() to write it");
        }
        if (written == null) {
            written =
                    ByteBuffer.allocate(Math.addExact(HEADER_ROOM_BYTES, bytes)).position(HEADER_ROOM_BYTES);
            headerRoomUsed = false;
        } else if (written.remaining() < bytes) {
            int doubled = (int) Math.min(Integer.MAX_VALUE - 8L, 2L * written.capacity());
            written = ByteBuffer.allocate(Math.max(doubled, Math.addExact(written.position(), bytes)))
                    .put(written.flip());
        }
        return written;
    }

    @Override
    public void writeBoolean(boolean value) throws JMSException {
        room(1).put((byte) (value ? 1 : 0));
    }

    @Override
    public void writeByte(byte value) throws JMSException {
        room(1).put(value);
    }

    @Override
    public void writeShort(short value) throws JMSException {
        room(2).putShort(value);
    }

    @Override
    public void writeChar(char value) throws JMSException {
        room(2).putChar(value);
    }

    @Override
    public void writeInt(int value) throws JMSException {
        room(4).putInt(value);
    }

    @Override
    public void writeLong(long value) throws JMSException {
        room(8).putLong(value);
    }

    @Override
    public void writeFloat(float value) throws JMSException {
        writeInt(Float.floatToIntBits(value));
    }

    @Override
    public void writeDouble(double value) throws JMSException {
        writeLong(Double.doubleToLongBits(value));
    }

    /** Writes a string in Java's modified UTF-8, of at most 65,535 bytes. */
    @Override
    public void writeUTF(String value) throws JMSException {
        changeBody();
        Objects.requireNonNull(value, "a bytes message cannot hold null");
        ByteArrayOutputStream utf = new ByteArrayOutputStream();
        try {
            new DataOutputStream(utf).writeUTF(value);
        } catch (IOException e) {
            throw failed("the value cannot be written", e);
        }
        writeBytes(utf.toByteArray());
    }

    @Override
    public void writeBytes(byte[] value) throws JMSException {
        changeBody();
        Objects.requireNonNull(value, "a bytes message cannot hold null");
        room(value.length).put(value);
    }

    @Override
    public void writeBytes(byte[] value, int offset, int length) throws JMSException {
        changeBody();
        Objects.checkFromIndexSize(offset, length, value.length);
        room(length).put(value, offset, length);
    }

    @Override
    public void writeObject(Object value) throws JMSException {
        Objects.requireNonNull(value, "a bytes message cannot hold null");
        changeBody();
        if (value instanceof String text) {
            writeUTF(text);
        } else if (value instanceof byte[] bytes) {
            writeBytes(bytes);
        } else if (value instanceof Boolean truth) {
            writeBoolean(truth);
        } else if (value instanceof Byte number) {
            writeByte(number);
        } else if (value instanceof Short number) {
            writeShort(number);
        } else if (value instanceof Character character) {
            writeChar(character);
        } else if (value instanceof Integer number) {
            writeInt(number);
        } else if (value instanceof Long number) {
            writeLong(number);
        } else if (value instanceof Float number) {
            writeFloat(number);
        } else if (value instanceof Double number) {
            writeDouble(number);
        } else {
            throw new MessageFormatException("a bytes message cannot hold a value of "
                    + value.getClass().getName() + "; allowed are the boxed primitives, String and byte[]");
        }
    }
}

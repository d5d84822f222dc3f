package io.corduroy.protocol.message;

import io.corduroy.protocol.DestinationName;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A lazily decoding view of an encoded message. {@link #wrap} moves it to another message, so a scan needs only one
 * instance. The bytes are shared, not copied, and must stay valid. Not thread-safe.
 *
 * <p>Any method may throw {@link MalformedMessageException}, unless {@link #validate()} has accepted these bytes.
 */
public final class EncodedMessage {

    private static final DestinationName.Kind[] KINDS = DestinationName.Kind.values();
    private static final BodyType[] BODY_TYPES = BodyType.values();

    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private ByteBuffer bytes = NOTHING;
    private int start;
    private int end;
    private final ValueReader reader = new ValueReader(bytes);

    /** An empty view; call {@link #wrap} before use. */
    public EncodedMessage() {}

    /**
     * A new view of a buffer's remaining bytes.
     *
     * @param message its content is shared and its position is unchanged
     */
    public static EncodedMessage of(ByteBuffer message) {
        return new EncodedMessage().wrap(message);
    }

    /** Moves this view to a buffer's remaining bytes, without changing its position. */
    public EncodedMessage wrap(ByteBuffer message) {
        return wrap(message, message.position(), message.remaining());
    }

    /** Moves this view to a part of a buffer, given as an absolute offset and a length. */
    public EncodedMessage wrap(ByteBuffer buffer, int offset, int lengthBytes) {
        bytes = buffer;
        start = offset;
        end = Math.addExact(offset, lengthBytes);
        return this;
    }

    /**
     * Validates the whole header. Afterwards only a MAP, STREAM or TEXT body can be malformed.
     *
     * @throws MalformedMessageException if the header is malformed
     */
    public void validate() {
        bodyType();
        correlationId();
        replyTo();
        type();
        forEachProperty((name, value) -> {});
        groupId();
        groupSeq();
        seekBody();
    }

    /** The form of the body. */
    public BodyType bodyType() {
        return bodyTypeOf(readFlags());
    }

    /** The body's bytes, shared: a slice with position 0. */
    public ByteBuffer body() {
        int bodyAt = bodyIndex();
        return bytes.slice(bodyAt, end - bodyAt);
    }

    /** Where the body starts in the wrapped buffer. */
    public int bodyIndex() {
        seekBody();
        return reader.position();
    }

    /**
     * The text of a text message that is not compressed.
     *
     * @return empty if the text is null
     * @throws IllegalStateException if it is not a text message, or is compressed
     */
    public Optional<String> text() {
        if (bodyType() != BodyType.TEXT || compression() != 0) {
            throw new IllegalStateException("a message of type " + bodyType() + " with compression " + compression()
                    + " has no text to decode");
        }
        if (hasNullText()) {
            return Optional.empty();
        }
        seekBody();
        return Optional.of(TextEncoding.decode(bytes, reader.position(), end - reader.position()));
    }

    /** Whether this is a text message without a text. */
    public boolean hasNullText() {
        return (readFlags() & HeaderFlags.BODY_MASK) == HeaderFlags.BODY_NULL_TEXT;
    }

    /** The algorithm that the body is compressed with; 0 for none. */
    public int compression() {
        return seek(HeaderFlags.COMPRESSION) ? reader.readByte() & 0xff : 0;
    }

    /** JMSCorrelationID, if set as a string. */
    public Optional<String> correlationId() {
        return readString(HeaderFlags.CORRELATION_ID);
    }

    /** The correlation identifier, if set as bytes: a copy. */
    public Optional<byte[]> correlationIdBytes() {
        return seek(HeaderFlags.CORRELATION_ID_BYTES) ? Optional.of(reader.readBytes()) : Optional.empty();
    }

    /** JMSReplyTo. */
    public Optional<DestinationName> replyTo() {
        if (!seek(HeaderFlags.REPLY_TO)) {
            return Optional.empty();
        }
        int kind = reader.readByte();
        if (kind < 0 || kind >= KINDS.length) {
            throw reader.malformed("kind of destination " + kind + " is not known");
        }
        String name = reader.readString();
        if (name.isEmpty() || name.length() > DestinationName.MAX_NAME_LENGTH) {
            throw reader.malformed("the name of a destination has " + name.length() + " characters");
        }
        return Optional.of(new DestinationName(KINDS[kind], name));
    }

    /** JMSType. */
    public Optional<String> type() {
        return readString(HeaderFlags.TYPE);
    }

    /** JMSXGroupID. */
    public Optional<String> groupId() {
        return readString(HeaderFlags.GROUP_ID);
    }

    /** The bytes of JMSXGroupID, shared. */
    public Optional<ByteBuffer> groupIdBytes() {
        return slice(HeaderFlags.GROUP_ID);
    }

    /** The data of another protocol, shared; see {@link MessageFields#opaque(ByteBuffer)}. */
    public Optional<ByteBuffer> opaque() {
        return slice(HeaderFlags.OPAQUE);
    }

    /** JMSXGroupSeq. */
    public OptionalInt groupSeq() {
        return seek(HeaderFlags.GROUP_SEQ)
                ? OptionalInt.of((int) reader.readZigzag(Integer.MIN_VALUE, Integer.MAX_VALUE))
                : OptionalInt.empty();
    }

    /**
     * The value of one property, found without decoding the others. JMSXGroupID and JMSXGroupSeq are header fields and
     * are not found here.
     *
     * @return Boolean, Byte, Short, Integer, Long, Float, Double or String; null if it is absent or null
     */
    public @Nullable Object property(String name) {
        return seekProperties() && reader.findNamed(name) ? reader.nextPropertyValue() : null;
    }

    /** The values of some properties, found in one pass. One that cannot be read is null or missing. */
    public Map<String, @Nullable Object> properties(Set<String> identifiers) {
        PropertySearch search = new PropertySearch(identifiers);
        search(search, Integer.MAX_VALUE);
        return properties(search);
    }

    /** Continues a search over about so many bytes of properties; returns whether it has ended. */
    public boolean search(PropertySearch search, int maxBytes) {
        try {
            if (!search.done && seekProperties()) {
                reader.search(search, maxBytes);
                return search.done;
            }
        } catch (MalformedMessageException e) {
            // Those before the malformed bytes count, as they do for a single look-up.
        }
        search.done = true;
        return true;
    }

    /** The values that a search of this message has found. One that cannot be read is null. */
    public Map<String, @Nullable Object> properties(PropertySearch search) {
        Map<String, @Nullable Object> found = new HashMap<>();
        if (!search.offsets.isEmpty() && seekProperties()) {
            search.offsets.forEach((name, offset) -> found.put(name, reader.propertyValueAt(offset)));
        }
        return found;
    }

    /** The size of everything before the body; that of the whole message if it is malformed. */
    public int headerBytes() {
        try {
            return bodyIndex() - start;
        } catch (MalformedMessageException e) {
            return end - start;
        }
    }

    /** Whether a property is present, even with a null value. */
    public boolean hasProperty(String name) {
        return seekProperties() && reader.findNamed(name);
    }

    /** Calls the action with name and value of each property, in the sender's order. */
    public void forEachProperty(BiConsumer<? super String, ? super @Nullable Object> action) {
        if (seekProperties()) {
            // A separate reader, because the action may use this view.
            ValueReader properties = reader.copy();
            while (properties.hasNext()) {
                String name = properties.nextName();
                action.accept(name, properties.nextPropertyValue());
            }
        }
    }

    /** A new map of all properties, in the sender's order. Of two with one name, the first counts. */
    public Map<String, @Nullable Object> properties() {
        Map<String, @Nullable Object> all = new LinkedHashMap<>();
        forEachProperty((name, value) -> {
            if (!all.containsKey(name)) {
                all.put(name, value);
            }
        });
        return all;
    }

    private Optional<String> readString(int field) {
        return seek(field) ? Optional.of(reader.readString()) : Optional.empty();
    }

    private Optional<ByteBuffer> slice(int field) {
        if (!seek(field)) {
            return Optional.empty();
        }
        int length = reader.readLength("field");
        return Optional.of(bytes.slice(reader.position(), length));
    }

    private boolean seekProperties() {
        if (!seek(HeaderFlags.PROPERTIES)) {
            return false;
        }
        int length = reader.readLength("block of properties");
        reader.reset(bytes, reader.position(), reader.position() + length);
        return true;
    }

    private void seekBody() {
        skipFieldsBelow(HeaderFlags.ALL + 1, readFlags());
    }

    /** Moves the reader to a field's first byte; returns false if the field is absent. */
    private boolean seek(int field) {
        int flags = readFlags();
        if ((flags & field) == 0) {
            return false;
        }
        skipFieldsBelow(field, flags);
        return true;
    }

    private void skipFieldsBelow(int field, int flags) {
        int present = flags & (field - 1) & ~HeaderFlags.BODY_MASK;
        while (present != 0) {
            int next = Integer.lowestOneBit(present);
            skipField(next);
            present ^= next;
        }
    }

    private void skipField(int field) {
        switch (field) {
            case HeaderFlags.REPLY_TO -> {
                reader.readByte();
                reader.skipString();
            }
            case HeaderFlags.GROUP_SEQ -> reader.readVarint();
            case HeaderFlags.COMPRESSION -> reader.readByte();
            default -> reader.skipString();
        }
    }

    private int readFlags() {
        reader.reset(bytes, start, end);
        long flags = reader.readVarint();
        if ((flags & ~HeaderFlags.ALL) != 0) {
            throw reader.malformed("it has fields of a later version (flags " + Long.toHexString(flags) + ")");
        }
        return (int) flags;
    }

    private BodyType bodyTypeOf(int flags) {
        int form = flags & HeaderFlags.BODY_MASK;
        if (form == HeaderFlags.BODY_NULL_TEXT) {
            return BodyType.TEXT;
        }
        if (form >= BODY_TYPES.length) {
            throw reader.malformed("form of the body " + form + " is not known");
        }
        return BODY_TYPES[form];
    }
}

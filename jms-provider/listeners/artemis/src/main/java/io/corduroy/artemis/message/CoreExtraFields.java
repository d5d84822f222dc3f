package io.corduroy.artemis.message;

import io.corduroy.artemis.wire.CoreInput;
import io.corduroy.artemis.wire.CoreValues;
import io.corduroy.artemis.wire.CoreWireMessage;
import io.corduroy.artemis.wire.WireOutput;
import io.corduroy.protocol.message.ForeignHeader;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a Core message has and Corduroy's encoding lacks. It is stored as the data of a {@link ForeignHeader}: the byte 3 and,
 * unless it is empty, a map of {@link CoreValues} with these keys:
 *
 * <pre>
 * t       the timestamp, if the broker stores another
 * y       the type, if the body does not have that type's form and is stored as bytes
 * f       the {@link Form} in which the body was sent, unless its size implies that
 * r       present if it was sent without a routing type
 * i       present if it was sent without an ID
 * pNAME   a property whose value is a char or a byte array, or a reply address without a scheme
 * </pre>
 */
record CoreExtraFields(Map<String, @Nullable Object> values) {
    private static final byte CORE = 3;
    private static final byte AMQP = 2;
    private static final int OWN_KEYS = 5;
    private static final String FORM = "f";
    private static final String UNROUTED = "r";
    private static final String NO_ID = "i";
    private static final String TIMESTAMP = "t";
    private static final String TYPE = "y";
    private static final String PROPERTY = "p";

    CoreExtraFields() {
        this(new LinkedHashMap<>(0));
    }

    private static boolean isOf(byte protocol, ForeignHeader header) {
        return header.data().hasRemaining() && header.data().get(header.data().position()) == protocol;
    }

    /** Those of another protocol's message have at most a form. */
    static CoreExtraFields of(@Nullable ForeignHeader header) throws MalformedFrameException {
        if (header != null && isOf(AMQP, header)) {
            return new CoreExtraFields(Map.of(FORM, Form.WHOLE.code));
        } else if (header == null || !isOf(CORE, header) || header.data().remaining() == 1) {
            return new CoreExtraFields();
        }
        CoreInput in = new CoreInput(header.data());
        in.slice(1);
        return new CoreExtraFields(CoreValues.readMap(in, CoreWireMessage.MAX_PROPERTIES + OWN_KEYS));
    }

    ByteBuffer encode() {
        WireOutput out = new WireOutput(1).writeByte(CORE);
        if (!values.isEmpty()) {
            CoreValues.writeMap(out, values);
        }
        return out.toBuffer();
    }

    void keepTimestamp(long timestampMs) {
        values.put(TIMESTAMP, timestampMs);
    }

    long timestampOr(long storedMs) {
        return values.get(TIMESTAMP) instanceof Long sentMs ? sentMs : storedMs;
    }

    void keepType(byte type) {
        values.put(TYPE, type);
    }

    byte typeOr(byte ofBody) {
        return values.get(TYPE) instanceof Byte sent ? sent : ofBody;
    }

    void keepForm(Form form, int bodyBytes) {
        if (form != Form.ofSize(bodyBytes)) {
            values.put(FORM, form.code);
        }
    }

    Form formOf(int bodyBytes) {
        return values.get(FORM) instanceof Byte code ? Form.of(code) : Form.ofSize(bodyBytes);
    }

    void keepUnrouted() {
        values.put(UNROUTED, null);
    }

    boolean isUnrouted() {
        return values.containsKey(UNROUTED);
    }

    void keepWithoutId() {
        values.put(NO_ID, null);
    }

    boolean isWithoutId() {
        return values.containsKey(NO_ID);
    }

    void keepProperty(String name, Object value) {
        values.put(PROPERTY + name, value);
    }

    void addPropertiesTo(Map<String, @Nullable Object> properties) {
        values.forEach((key, value) -> {
            if (key.startsWith(PROPERTY)) {
                properties.put(key.substring(PROPERTY.length()), value);
            }
        });
    }
}

package io.corduroy.openwire.message;

import io.corduroy.openwire.wire.Primitives;
import io.corduroy.openwire.wire.WireBuffer;
import io.corduroy.protocol.message.ForeignHeader;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What an OpenWire message has and Corduroy's encoding lacks. It is stored as the data of a {@link ForeignHeader}: the
 * byte 1 and, unless it is empty, a map of {@link Primitives} with these keys:
 *
 * <pre>
 * t       the timestamp, if the broker stores another
 * pNAME   a property whose value is a char, a byte array, a map or a list
 * mNAME   null; the map body's entry NAME is a map or a list, stored there as a byte array
 * </pre>
 */
final class OpenWireExtraFields {
    private static final byte OPENWIRE = 1;
    private static final String TIMESTAMP = "t";
    private static final String PROPERTY = "p";
    private static final String NESTED_ENTRY = "m";

    private final Map<String, @Nullable Object> values;

    OpenWireExtraFields() {
        this(new LinkedHashMap<>());
    }

    private OpenWireExtraFields(Map<String, @Nullable Object> values) {
        this.values = values;
    }

    static boolean areIn(ForeignHeader header) {
        ByteBuffer data = header.data();
        return data.hasRemaining() && data.get(data.position()) == OPENWIRE;
    }

    /** Empty for a message of another protocol. */
    static OpenWireExtraFields of(@Nullable ForeignHeader header) throws MalformedFrameException {
        if (header == null || !areIn(header) || header.data().remaining() == 1) {
            return new OpenWireExtraFields();
        }
        ByteBuffer data = header.data();
        return new OpenWireExtraFields(Primitives.readMap(
                data.slice(data.position() + 1, data.remaining() - 1),
                1 + OpenWireMessageConverter.MAX_PROPERTIES + OpenWireMessageConverter.MAX_MAP_ENTRIES));
    }

    ByteBuffer encode() {
        WireBuffer out = new WireBuffer(1);
        out.writeByte(OPENWIRE);
        if (!values.isEmpty()) {
            out.writePayload(Primitives.encodeMap(values, false));
        }
        return out.toBuffer();
    }

    void keepTimestamp(long timestampMs) {
        values.put(TIMESTAMP, timestampMs);
    }

    long timestampOr(long storedMs) {
        return values.get(TIMESTAMP) instanceof Long sentMs ? sentMs : storedMs;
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

    void markNested(String entry) {
        values.put(NESTED_ENTRY + entry, null);
    }

    boolean isNested(String entry) {
        return values.containsKey(NESTED_ENTRY + entry);
    }
}

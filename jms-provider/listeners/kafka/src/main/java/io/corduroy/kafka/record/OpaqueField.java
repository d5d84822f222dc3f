package io.corduroy.kafka.record;

import io.corduroy.protocol.message.MessageKey;
import io.corduroy.protocol.message.ValueReader;
import io.corduroy.protocol.message.ValueWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * What JMS cannot express of a record, stored as the values of a stream body:
 *
 * <pre>
 *   byte 1 (Kafka) | key: byte[] or null | for each header: String name, byte[] or null
 * </pre>
 *
 * @param key null if JMSXGroupID holds it, or if there is none
 * @param headers all of them in order; empty if the properties hold them exactly
 */
record OpaqueField(@Nullable ByteBuffer key, List<Header> headers) {

    static final OpaqueField NONE = new OpaqueField(null, List.of());

    /** {@link #NONE} for another protocol's data. */
    static OpaqueField decode(ByteBuffer data) {
        ValueReader in = new ValueReader(data);
        if (!MessageKey.KAFKA.equals(in.nextValue())) {
            return NONE;
        }
        ByteBuffer key = in.nextValue() instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : null;
        List<Header> headers = new ArrayList<>();
        while (in.hasNext()) {
            headers.add(new RecordHeader(
                    String.valueOf(in.nextValue()), in.nextValue() instanceof byte[] bytes ? bytes : null));
        }
        return new OpaqueField(key, headers);
    }

    ByteBuffer encode() {
        ValueWriter out =
                new ValueWriter().writeValue(MessageKey.KAFKA).writeValue(key == null ? null : Buffers.toArray(key));
        headers.forEach(header -> out.writeValue(header.key()).writeValue(header.value()));
        return out.toBuffer();
    }
}

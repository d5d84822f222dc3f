package io.corduroy.kafka.wire;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageSizeAccumulator;
import org.apache.kafka.common.protocol.ObjectSerializationCache;

/** The bytes of a request or response without the length prefix. A request has one part, which lies in a socket buffer. */
public record KafkaFrame(List<ByteBuffer> parts) {

    /** Serializes a response. Its record batches are referenced, not copied. */
    static KafkaFrame response(int correlationId, ApiMessage body, short version) {
        short headerVersion = ApiKeys.forId(body.apiKey()).responseHeaderVersion(version);
        ResponseHeaderData header = new ResponseHeaderData().setCorrelationId(correlationId);
        ObjectSerializationCache cache = new ObjectSerializationCache();
        MessageSizeAccumulator size = new MessageSizeAccumulator();
        header.addSize(size, cache, headerVersion);
        body.addSize(size, cache, version);
        Parts out = new Parts(size.sizeExcludingZeroCopy());
        header.write(out, cache, headerVersion);
        body.write(out, cache, version);
        out.cut();
        return new KafkaFrame(out.parts);
    }

    private static final class Parts extends ByteBufferAccessor {
        final List<ByteBuffer> parts = new ArrayList<>();
        private int start;

        Parts(int fieldBytes) {
            super(ByteBuffer.allocate(fieldBytes));
        }

        @Override
        public void writeByteBuffer(ByteBuffer payload) {
            cut();
            parts.add(payload);
        }

        void cut() {
            parts.add(buffer().slice(start, buffer().position() - start));
            start = buffer().position();
        }
    }
}

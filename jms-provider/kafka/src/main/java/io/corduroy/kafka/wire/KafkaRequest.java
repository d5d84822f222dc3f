package io.corduroy.kafka.wire;

import io.corduroy.transport.MalformedFrameException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;

/** A parsed request. Its records still lie in the buffer that it was read from. */
public record KafkaRequest(RequestHeader header, AbstractRequest body) {

    /** Parsed fields take many times their size, so they have a lower limit than records and other byte arrays. */
    private static final int MAX_FIELDS = 200_000;

    /**
     * Parses a request without its length prefix.
     *
     * @throws MalformedFrameException if the bytes are not a request of a known API and version
     */
    public static KafkaRequest parse(ByteBuffer bytes) throws MalformedFrameException {
        try {
            CountingReader in = new CountingReader(bytes.slice());
            ApiKeys key = ApiKeys.forId(in.buffer().getShort(0));
            short version = in.buffer().getShort(2);
            short headerVersion = key.requestHeaderVersion(version);
            RequestHeader header = new RequestHeader(new RequestHeaderData(in, headerVersion), headerVersion);
            if (key == ApiKeys.API_VERSIONS && !Handshake.supportsApiVersions(version)) {
                return new KafkaRequest(header, new ApiVersionsRequest(new ApiVersionsRequestData(), (short) 0));
            }
            return new KafkaRequest(header, AbstractRequest.parseRequest(key, version, in).request);
        } catch (RuntimeException e) {
            throw new MalformedFrameException("malformed Kafka request: " + e);
        }
    }

    /** False for a Produce request with acks=0. */
    boolean expectsResponse() {
        return !(body instanceof ProduceRequest produce && produce.acks() == 0);
    }

    private static final class CountingReader extends ByteBufferAccessor {
        private int fields;

        CountingReader(ByteBuffer bytes) {
            super(bytes);
        }

        @Override
        public short readShort() {
            count();
            return super.readShort();
        }

        @Override
        public int readInt() {
            count();
            return super.readInt();
        }

        @Override
        public long readLong() {
            count();
            return super.readLong();
        }

        @Override
        public int readUnsignedVarint() {
            count();
            return super.readUnsignedVarint();
        }

        private void count() {
            if (++fields > MAX_FIELDS) {
                throw new IllegalArgumentException("it has more than " + MAX_FIELDS + " fields");
            }
        }
    }
}

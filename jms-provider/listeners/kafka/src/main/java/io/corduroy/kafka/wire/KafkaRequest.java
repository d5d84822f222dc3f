package io.corduroy.kafka.wire;

import io.corduroy.kafka.api.KeyedLists;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.Set;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;

/**
 * A parsed request. Its records still lie in the buffer that it was read from.
 *
 * @param footprintBytes about how much heap it takes while it runs, without its records
 */
public record KafkaRequest(RequestHeader header, AbstractRequest body, long footprintBytes, boolean hasLongList) {

    /** The library's error responses to these repeat the request's names in a {@linkplain KeyedLists keyed list}. */
    private static final Set<ApiKeys> KEYED_ERRORS = EnumSet.of(
            ApiKeys.ADD_PARTITIONS_TO_TXN,
            ApiKeys.PRODUCE,
            ApiKeys.METADATA,
            ApiKeys.CREATE_TOPICS,
            ApiKeys.DELETE_TOPICS,
            ApiKeys.DELETE_GROUPS,
            ApiKeys.OFFSET_FOR_LEADER_EPOCH);

    /**
     * Parses a request without its length prefix.
     *
     * @throws MalformedFrameException if the bytes are not a request of a known API and version, or exceed a limit
     */
    public static KafkaRequest parse(ByteBuffer bytes) throws MalformedFrameException {
        try {
            ApiKeys key = ApiKeys.forId(bytes.getShort(bytes.position()));
            RequestReader in = new RequestReader(key, bytes.slice());
            short version = in.buffer().getShort(2);
            short headerVersion = key.requestHeaderVersion(version);
            RequestHeader header = new RequestHeader(new RequestHeaderData(in, headerVersion), headerVersion);
            if (key == ApiKeys.API_VERSIONS && !KafkaHandshake.supportsApiVersions(version)) {
                return new KafkaRequest(
                        header,
                        new ApiVersionsRequest(new ApiVersionsRequestData(), (short) 0),
                        in.footprintBytes(),
                        false);
            }
            in.beginBody();
            AbstractRequest body = AbstractRequest.parseRequest(key, version, in).request;
            in.finish(body.data());
            return new KafkaRequest(header, body, in.footprintBytes(), in.hasLongList());
        } catch (RuntimeException e) {
            throw new MalformedFrameException("malformed Kafka request: " + e);
        }
    }

    /** Whether a failure of the whole request can be put into a response. */
    boolean canReportFailure() {
        // Clients would take the error response for an empty list of topics. After a disconnection they retry.
        boolean listsTopics = body instanceof MetadataRequest metadata && metadata.isAllTopics();
        return expectsResponse() && !listsTopics && !(hasLongList && KEYED_ERRORS.contains(header.apiKey()));
    }

    /** False for a Produce request with acks=0. */
    boolean expectsResponse() {
        return !(body instanceof ProduceRequest produce && produce.acks() == 0);
    }
}

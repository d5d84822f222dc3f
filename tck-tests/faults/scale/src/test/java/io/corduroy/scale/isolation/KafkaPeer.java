package io.corduroy.scale.isolation;

import io.corduroy.kafka.api.KeyedLists;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;

/** A Kafka client that sends any request it likes. */
final class KafkaPeer extends Peer {
    static final String CLOSED = "closed";

    /** A request with its length prefix. */
    record Request(RequestHeader header, ByteBuffer bytes) {
        static Request of(ApiMessage body, int version) {
            RequestHeader header =
                    new RequestHeader(ApiKeys.forId(body.apiKey()), (short) version, "costly", Integer.MAX_VALUE);
            ByteBuffer bytes = RequestUtils.serialize(header.data(), header.headerVersion(), body, (short) version);
            return new Request(
                    header,
                    ByteBuffer.allocate(Integer.BYTES + bytes.remaining())
                            .putInt(bytes.remaining())
                            .put(bytes)
                            .flip());
        }

        ByteBuffer repeated(int count) {
            ByteBuffer all = ByteBuffer.allocate(count * bytes.remaining());
            while (all.hasRemaining()) {
                all.put(bytes.duplicate());
            }
            return all.flip();
        }
    }

    KafkaPeer(InetSocketAddress address) throws IOException {
        super(address);
    }

    /** Empty if the server closes the connection instead. */
    Optional<AbstractResponse> call(Request request) throws IOException {
        write(request.bytes());
        return read().map(bytes -> parse(bytes, request.header()));
    }

    /** Drops the names, which would collide in the library's tables here as well. */
    private static AbstractResponse parse(ByteBuffer bytes, RequestHeader request) {
        ResponseHeader.parse(bytes, request.apiKey().responseHeaderVersion(request.apiVersion()));
        ByteBufferAccessor anonymous = new ByteBufferAccessor(bytes) {
            @Override
            public String readString(int length) {
                super.readString(length);
                return KeyedLists.randomName();
            }
        };
        return AbstractResponse.parseResponse(request.apiKey(), anonymous, request.apiVersion());
    }

    /** Counts the error codes of the response. */
    Tally ask(Request request) throws IOException {
        Tally tally = new Tally();
        call(request)
                .ifPresentOrElse(
                        response -> response.errorCounts().forEach((error, count) -> tally.add(error.name(), count)),
                        () -> tally.add(CLOSED, 1));
        return tally;
    }

    Tally ask(ApiMessage body, int version) throws IOException {
        return ask(Request.of(body, version));
    }
}

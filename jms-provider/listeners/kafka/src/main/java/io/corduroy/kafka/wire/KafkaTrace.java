package io.corduroy.kafka.wire;

import io.corduroy.server.trace.FrameText;
import io.corduroy.server.trace.FrameTrace;
import io.corduroy.transport.Link;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.requests.RequestHeader;

/** Traces Kafka's requests and responses. Of records, only the size in bytes is shown. */
final class KafkaTrace {
    private static final FrameText TEXT = new FrameText(
            "org.apache.kafka.common.message.",
            Set.of(
                    "name",
                    "topic",
                    "topicId",
                    "groupId",
                    "memberId",
                    "transactionalId",
                    "mechanism",
                    "host",
                    "clientSoftwareName",
                    "clientSoftwareVersion"),
            KafkaTrace::simplified);
    private static final FrameTrace<Traced> TRACE = new FrameTrace<>("kafka", KafkaTrace::text);

    private record Traced(RequestHeader request, ApiMessage body) {}

    private KafkaTrace() {}

    static void onReceived(Link<?> link, KafkaRequest request) {
        if (TRACE.isOn(link)) {
            TRACE.onReceived(link, new Traced(request.header(), request.body().data()));
        }
    }

    static void onSending(Link<?> link, KafkaRequest request, ApiMessage response) {
        if (TRACE.isOn(link)) {
            TRACE.onSending(link, new Traced(request.header(), response));
        }
    }

    private static String text(Traced frame) {
        return TEXT.of(frame.body()) + " version=" + frame.request().apiVersion() + " correlationId="
                + frame.request().correlationId();
    }

    private static Object simplified(Object value) {
        if (value instanceof BaseRecords records) {
            return records.sizeInBytes();
        }
        return value instanceof Uuid id ? (id.equals(Uuid.ZERO_UUID) ? "" : id.toString()) : value;
    }
}

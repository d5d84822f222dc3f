package io.corduroy.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.Node;
import io.corduroy.server.port.ListenerProtocol;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataResponse;
import org.junit.jupiter.api.Test;

/** Errors come in a form that the client libraries recover from. */
class ErrorResponsesTest {

    static MetadataResponse describe(Node node, String software, Uuid id) throws IOException {
        try (RawClient client =
                new RawClient(node.address(ListenerProtocol.KAFKA).orElseThrow())) {
            MetadataRequestTopic topic =
                    new MetadataRequestTopic().setName(null).setTopicId(id);
            return (MetadataResponse) client.identifyAs(software)
                    .send(new MetadataRequestData().setTopics(List.of(topic)), 13)
                    .receive();
        }
    }

    @Test
    void theJavaClientGetsNoTopicWithoutAName() throws Exception {
        Uuid deleted = new Uuid(7, 7);
        try (Node node = TestNodes.start()) {
            assertThat(describe(node, "apache-kafka-java", deleted).errors()).isEmpty();
            assertThat(describe(node, "librdkafka", deleted).errorsByTopicId())
                    .isEqualTo(Map.of(deleted, Errors.UNKNOWN_TOPIC_ID));
        }
    }

    @Test
    void aFetchFromATopicThatIsNoStreamFindsNoTopic() throws Exception {
        try (Node node = TestNodes.start();
                RawClient client =
                        new RawClient(node.address(ListenerProtocol.KAFKA).orElseThrow())) {
            TestNodes.run(node, AdminVerb.TOPIC_CREATE, Map.of("name", "plain"));

            short error = client.send(RawClient.fetch("plain", 1_000, 0), 11)
                    .fetched()
                    .get(0)
                    .errorCode();

            assertThat(Errors.forCode(error)).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
    }
}

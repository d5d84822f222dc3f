package io.corduroy.kafka.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.transport.codec.MalformedFrameException;
import java.util.List;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AssignmentListsTest {
    private static CreateTopicsRequestData request(int step, int configs) {
        CreateTopicsRequestData request = new CreateTopicsRequestData();
        for (int partitions : List.of(2, 256, 0, 100)) {
            CreatableTopic topic = new CreatableTopic().setName("t" + partitions);
            for (int i = partitions - 1; i >= 0; i--) {
                topic.assignments()
                        .add(new CreatableReplicaAssignment()
                                .setPartitionIndex(i * step)
                                .setBrokerIds(List.of(7, 8)));
            }
            for (int i = 0; i < configs; i++) {
                topic.configs().add(new CreatableTopicConfig().setName("c" + i).setValue(null));
            }
            request.topics().add(topic);
        }
        return request;
    }

    private static ApiMessage parse(ApiMessage request, short version) throws MalformedFrameException {
        RequestHeader header = new RequestHeader(ApiKeys.CREATE_TOPICS, version, "test", 1);
        return KafkaRequest.parse(RequestUtils.serialize(header.data(), header.headerVersion(), request, version))
                .body()
                .data();
    }

    @ParameterizedTest
    @ValueSource(shorts = {2, 4, 5, 7})
    void onlyAssignmentsThatCannotCollideMayBeMany(short version) throws Exception {
        assertThat(parse(request(1, 3), version)).isEqualTo(request(1, 3));
        assertThatThrownBy(() -> parse(request(513, 3), version)).hasMessageContaining("number the partitions");
        assertThatThrownBy(() -> parse(request(1, 65), version)).hasMessageContaining("more than 64");
    }
}

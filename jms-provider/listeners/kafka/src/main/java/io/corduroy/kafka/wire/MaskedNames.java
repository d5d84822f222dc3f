package io.corduroy.kafka.wire;

import io.corduroy.kafka.api.KeyedLists;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.Set;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** Stands in for the strings of a long keyed list while a request is parsed; see {@link KeyedLists}. */
final class MaskedNames {
    /** The APIs whose outermost list is keyed by name. */
    static final Set<ApiKeys> APIS = EnumSet.of(
            ApiKeys.ADD_PARTITIONS_TO_TXN,
            ApiKeys.DESCRIBE_PRODUCERS,
            ApiKeys.PRODUCE,
            ApiKeys.CREATE_TOPICS,
            ApiKeys.CREATE_PARTITIONS,
            ApiKeys.ALTER_CONFIGS,
            ApiKeys.INCREMENTAL_ALTER_CONFIGS,
            ApiKeys.OFFSET_FOR_LEADER_EPOCH,
            ApiKeys.DESCRIBE_LOG_DIRS,
            ApiKeys.OFFSET_DELETE);

    private final IdentityHashMap<String, String> originals = new IdentityHashMap<>();

    String mask(String original) {
        String mask = KeyedLists.randomName();
        originals.put(mask, original);
        return mask;
    }

    /** Puts the original strings in the place of all masks. */
    void restore(ApiMessage data) {
        if (data instanceof ProduceRequestData request) {
            request.topicData().forEach(topic -> topic.setName(of(topic.name())));
        } else if (data instanceof AddPartitionsToTxnRequestData request) {
            request.v3AndBelowTopics().forEach(topic -> topic.setName(of(topic.name())));
        } else if (data instanceof DescribeProducersRequestData request) {
            request.topics().forEach(topic -> topic.setName(of(topic.name())));
        } else if (data instanceof CreatePartitionsRequestData request) {
            request.topics().forEach(topic -> topic.setName(of(topic.name())));
        } else if (data instanceof OffsetDeleteRequestData request) {
            request.topics().forEach(topic -> topic.setName(of(topic.name())));
        } else if (data instanceof OffsetForLeaderEpochRequestData request) {
            request.topics().forEach(topic -> topic.setTopic(of(topic.topic())));
        } else if (data instanceof DescribeLogDirsRequestData request) {
            request.topics().forEach(topic -> topic.setTopic(of(topic.topic())));
        } else if (data instanceof CreateTopicsRequestData request) {
            request.topics()
                    .forEach(topic -> topic.setName(of(topic.name()))
                            .configs()
                            .forEach(config -> config.setName(of(config.name())).setValue(of(config.value()))));
        } else if (data instanceof AlterConfigsRequestData request) {
            request.resources()
                    .forEach(resource -> resource.setResourceName(of(resource.resourceName()))
                            .configs()
                            .forEach(config -> config.setName(of(config.name())).setValue(of(config.value()))));
        } else if (data instanceof IncrementalAlterConfigsRequestData request) {
            request.resources()
                    .forEach(resource -> resource.setResourceName(of(resource.resourceName()))
                            .configs()
                            .forEach(config -> config.setName(of(config.name())).setValue(of(config.value()))));
        }
        if (!originals.isEmpty()) {
            throw new IllegalStateException("it has strings that this server does not know");
        }
    }

    /** A string that is not a mask, such as a null value, stays. */
    private String of(String parsed) {
        String original = originals.remove(parsed);
        return original == null ? parsed : original;
    }
}

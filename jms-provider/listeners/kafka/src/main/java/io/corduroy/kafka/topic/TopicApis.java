package io.corduroy.kafka.topic;

import io.corduroy.kafka.api.ApiTable;
import io.corduroy.kafka.api.BrokerList;
import io.corduroy.server.listener.ListenerContext;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Registers the APIs of this package. */
public final class TopicApis {

    private TopicApis() {}

    public static void register(ApiTable apis, BrokerList brokers, ListenerContext context) {
        ConfigDefaults defaults = new ConfigDefaults(context.config(), context.topology());
        TopicAdministration admin = new TopicAdministration(context.topology());
        TopicCreation creation = new TopicCreation(defaults);
        ConfigHandlers settings = new ConfigHandlers(defaults);
        MetadataHandler metadata = new MetadataHandler(context.config(), context.topology(), brokers);
        apis.add(ApiKeys.METADATA, 0, 13, MetadataRequestData.class, metadata);
        apis.add(ApiKeys.DESCRIBE_CLUSTER, 0, 2, DescribeClusterRequestData.class, metadata::describeCluster);
        apis.add(
                ApiKeys.DESCRIBE_LOG_DIRS,
                1,
                5,
                DescribeLogDirsRequestData.class,
                new LogDirsHandler(context.config(), context.topology()));
        apis.add(
                ApiKeys.LIST_PARTITION_REASSIGNMENTS,
                0,
                0,
                ListPartitionReassignmentsRequestData.class,
                new ReassignmentsHandler(context.topology()));
        apis.add(ApiKeys.CREATE_TOPICS, 2, 7, CreateTopicsRequestData.class, creation::createTopics);
        apis.add(ApiKeys.DELETE_TOPICS, 1, 6, DeleteTopicsRequestData.class, TopicDeletion::handle);
        apis.add(ApiKeys.CREATE_PARTITIONS, 0, 3, CreatePartitionsRequestData.class, admin::createPartitions);
        apis.add(ApiKeys.DESCRIBE_CONFIGS, 1, 4, DescribeConfigsRequestData.class, settings::describe);
        apis.add(ApiKeys.DELETE_RECORDS, 0, 2, DeleteRecordsRequestData.class, new DeleteRecordsHandler());
        apis.add(ApiKeys.ALTER_CONFIGS, 0, 2, AlterConfigsRequestData.class, settings::replace);
        apis.add(ApiKeys.INCREMENTAL_ALTER_CONFIGS, 0, 1, IncrementalAlterConfigsRequestData.class, settings::alter);
    }
}

package io.corduroy.kafka;

import io.corduroy.kafka.acl.AclApis;
import io.corduroy.kafka.api.ApiTable;
import io.corduroy.kafka.api.BrokerList;
import io.corduroy.kafka.data.DataApis;
import io.corduroy.kafka.group.GroupApis;
import io.corduroy.kafka.topic.TopicApis;
import io.corduroy.kafka.transaction.TransactionApis;
import io.corduroy.server.listener.ListenerContext;

/** Assembles the handlers of one listener. */
final class KafkaApis {

    private KafkaApis() {}

    static ApiTable of(ListenerContext context) {
        ApiTable apis = new ApiTable(context.heap());
        BrokerList brokers = new BrokerList(context.advertised());
        TopicApis.register(apis, brokers, context);
        DataApis.register(apis, context.config());
        AclApis.register(apis);
        GroupApis.register(apis, brokers, context.config());
        TransactionApis.register(apis, context.clockMs(), context.heap());
        return apis;
    }
}

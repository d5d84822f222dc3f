package io.corduroy.kafka;

import io.corduroy.kafka.acl.AclApis;
import io.corduroy.kafka.api.Apis;
import io.corduroy.kafka.api.Brokers;
import io.corduroy.kafka.data.DataApis;
import io.corduroy.kafka.group.GroupApis;
import io.corduroy.kafka.topic.TopicApis;
import io.corduroy.kafka.transaction.TransactionApis;
import io.corduroy.server.listener.ListenerContext;

/** Assembles the handlers of one listener. */
final class KafkaApis {

    private KafkaApis() {}

    static Apis of(ListenerContext context) {
        Apis apis = new Apis(context.heap());
        Brokers brokers = new Brokers(context.advertised());
        TopicApis.register(apis, brokers, context);
        DataApis.register(apis, context.config());
        AclApis.register(apis);
        GroupApis.register(apis, brokers, context.config());
        TransactionApis.register(apis, context.clockMs(), context.heap());
        return apis;
    }
}

package io.corduroy.kafka.topic;

import io.corduroy.kafka.api.Apis;
import io.corduroy.kafka.api.Brokers;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.protocol.ApiKeys;

/** Registers the APIs of this package. */
public final class TopicApis {

    private TopicApis() {}

    public static void register(Apis apis, Brokers brokers) {
        apis.add(ApiKeys.METADATA, 0, 9, MetadataRequestData.class, (call, request) -> {
            MetadataResponseData response =
                    new MetadataResponseData().setControllerId(call.session().node());
            brokers.all()
                    .forEach(each -> response.brokers()
                            .add(new MetadataResponseBroker()
                                    .setNodeId(each.id())
                                    .setHost(each.host())
                                    .setPort(each.port())));
            return CompletableFuture.completedFuture(response);
        });
    }
}

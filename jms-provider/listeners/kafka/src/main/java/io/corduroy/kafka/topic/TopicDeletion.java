package io.corduroy.kafka.topic;

import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.KeyedLists;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.protocol.Errors;

/** DeleteTopics, by name or ID. Unread records go, but a stream with JMS subscriptions, which a Kafka client cannot see, stays. */
final class TopicDeletion {

    private TopicDeletion() {}

    static CompletableFuture<DeleteTopicsResponseData> handle(Call call, DeleteTopicsRequestData request) {
        List<DeletableTopicResult> results = new ArrayList<>();
        request.topicNames().forEach(name -> results.add(new DeletableTopicResult().setName(name)));
        request.topics()
                .forEach(topic -> results.add(
                        new DeletableTopicResult().setName(topic.name()).setTopicId(topic.topicId())));
        List<Uuid> ids = results.stream()
                .filter(result -> result.name() == null)
                .map(DeletableTopicResult::topicId)
                .toList();
        return TopicIds.resolve(call, ids)
                .thenCompose(resolved -> EntryOutcomes.of(
                        call,
                        results,
                        result -> find(call, resolved, result).thenCompose(topic -> delete(call, topic, result)),
                        (result, error) ->
                                result.setErrorCode(error.error().code()).setErrorMessage(error.message())))
                .thenApply(done -> {
                    DeleteTopicsResponseData response = new DeleteTopicsResponseData();
                    KeyedLists.fill(
                            response.responses(), done, DeletableTopicResult::name, DeletableTopicResult::setName);
                    return response;
                });
    }

    private static CompletableFuture<Topic> find(Call call, TopicIds resolved, DeletableTopicResult requested) {
        if ((requested.name() == null) == requested.topicId().equals(Uuid.ZERO_UUID)) {
            throw Errors.INVALID_REQUEST.exception("give either the name or the ID of a topic");
        }
        return requested.name() == null
                ? resolved.find(requested.topicId())
                : TopicResolver.find(call, requested.name());
    }

    private static CompletableFuture<Void> delete(Call call, Topic topic, DeletableTopicResult result) {
        result.setName(topic.name()).setTopicId(topic.uuid());
        return TopicResolver.change(
                        call, AdminVerb.TOPIC_DELETE, topic.name(), Map.of(AdminArgument.UNREAD.key(), "true"))
                .thenRun(() -> KnownNames.of(call).remove(topic));
    }
}

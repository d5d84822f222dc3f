package io.corduroy.kafka.topic;

import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.Futures;
import io.corduroy.protocol.AdminVerb;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.jspecify.annotations.Nullable;

/** Describes and changes configs. */
record ConfigHandlers(TopicConfigs configs) {
    private static final int MAX_DESCRIBED = 10_000;

    CompletableFuture<DescribeConfigsResponseData> describe(Call call, DescribeConfigsRequestData request) {
        if (request.resources().size() > MAX_DESCRIBED) {
            throw Errors.INVALID_REQUEST.exception("the request has more than " + MAX_DESCRIBED + " resources");
        }
        return Futures.throttled(
                        call,
                        request.resources(),
                        resource -> read(call, resource).handle((entries, failure) -> {
                            DescribeConfigsResult result = new DescribeConfigsResult()
                                    .setResourceType(resource.resourceType())
                                    .setResourceName(resource.resourceName());
                            if (failure != null) {
                                ApiError error = Outcomes.errorOf(failure);
                                return result.setErrorCode(error.error().code()).setErrorMessage(error.message());
                            }
                            List<String> wanted = resource.configurationKeys();
                            return result.setConfigs(entries.stream()
                                    .filter(each -> wanted == null || wanted.isEmpty() || wanted.contains(each.name()))
                                    .toList());
                        }))
                .thenApply(new DescribeConfigsResponseData()::setResults);
    }

    private CompletableFuture<List<DescribeConfigsResourceResult>> read(Call call, DescribeConfigsResource resource) {
        String name = resource.resourceName();
        if (resource.resourceType() == ConfigResource.Type.BROKER.id()) {
            return CompletableFuture.completedFuture(configs.ofBroker());
        }
        return find(call, resource.resourceType(), name)
                .thenCompose(topic -> call.session().admin(AdminVerb.TOPIC_STAT, Topics.named(name)))
                .thenApply(rows -> configs.ofTopic(name, rows.get(0)));
    }

    /** Configs that the request does not name return to their defaults. */
    CompletableFuture<AlterConfigsResponseData> replace(Call call, AlterConfigsRequestData request) {
        return Outcomes.of(
                        call,
                        request.resources(),
                        resource -> find(call, resource.resourceType(), resource.resourceName())
                                .thenCompose(topic -> {
                                    Map<String, String> settings = configs.defaults(topic.name());
                                    resource.configs()
                                            .forEach(each -> settings.putAll(
                                                    configs.toSettings(topic.name(), each.name(), each.value())));
                                    return write(call, topic, settings, request.validateOnly());
                                }),
                        (resource, error) -> new AlterConfigsResponseData.AlterConfigsResourceResponse()
                                .setResourceType(resource.resourceType())
                                .setResourceName(resource.resourceName())
                                .setErrorCode(error.error().code())
                                .setErrorMessage(error.message()))
                .thenApply(new AlterConfigsResponseData()::setResponses);
    }

    CompletableFuture<IncrementalAlterConfigsResponseData> alter(
            Call call, IncrementalAlterConfigsRequestData request) {
        return Outcomes.of(
                        call,
                        request.resources(),
                        resource -> find(call, resource.resourceType(), resource.resourceName())
                                .thenCompose(topic -> {
                                    Map<String, String> settings = new LinkedHashMap<>();
                                    resource.configs()
                                            .forEach(each -> settings.putAll(
                                                    configs.toSettings(topic.name(), each.name(), valueOf(each))));
                                    return write(call, topic, settings, request.validateOnly());
                                }),
                        (resource, error) -> new AlterConfigsResourceResponse()
                                .setResourceType(resource.resourceType())
                                .setResourceName(resource.resourceName())
                                .setErrorCode(error.error().code())
                                .setErrorMessage(error.message()))
                .thenApply(new IncrementalAlterConfigsResponseData()::setResponses);
    }

    private static @Nullable String valueOf(AlterableConfig change) {
        if (change.configOperation() == AlterConfigOp.OpType.DELETE.id()) {
            return null;
        }
        if (change.configOperation() != AlterConfigOp.OpType.SET.id()) {
            throw Errors.INVALID_CONFIG.exception(change.name() + " can only be set or deleted");
        }
        return change.value();
    }

    private static CompletableFuture<Topic> find(Call call, byte resourceType, String name) {
        return resourceType == ConfigResource.Type.TOPIC.id()
                ? Topics.find(call, name)
                : CompletableFuture.failedFuture(
                        Errors.INVALID_REQUEST.exception("this request is supported for topics only"));
    }

    private static CompletableFuture<Void> write(
            Call call, Topic topic, Map<String, String> settings, boolean validateOnly) {
        return validateOnly || settings.isEmpty()
                ? Futures.done()
                : Topics.change(call, AdminVerb.TOPIC_ALTER, topic.name(), settings);
    }
}

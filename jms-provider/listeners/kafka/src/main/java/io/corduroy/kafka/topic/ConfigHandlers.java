package io.corduroy.kafka.topic;

import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.Futures;
import io.corduroy.protocol.AdminVerb;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsSynonym;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigSource;
import org.apache.kafka.common.requests.DescribeConfigsResponse.ConfigType;

/** Describes and changes configs. */
record ConfigHandlers(ConfigDefaults defaults) {
    private static final int MAX_DESCRIBED = 10_000;

    CompletableFuture<DescribeConfigsResponseData> describe(Call call, DescribeConfigsRequestData request) {
        if (request.resources().size() > MAX_DESCRIBED) {
            throw Errors.INVALID_REQUEST.exception("the request has more than " + MAX_DESCRIBED + " resources");
        }
        return Futures.throttled(
                        call,
                        request.resources(),
                        resource -> read(call, resource, request.includeSynonyms())
                                .handle((entries, failure) -> {
                                    DescribeConfigsResult result = new DescribeConfigsResult()
                                            .setResourceType(resource.resourceType())
                                            .setResourceName(resource.resourceName());
                                    if (failure != null) {
                                        ApiError error = EntryOutcomes.errorOf(failure);
                                        return result.setErrorCode(error.error().code())
                                                .setErrorMessage(error.message());
                                    }
                                    List<String> wanted = resource.configurationKeys();
                                    return result.setConfigs(entries.stream()
                                            .filter(each ->
                                                    wanted == null || wanted.isEmpty() || wanted.contains(each.name()))
                                            .toList());
                                }))
                .thenApply(new DescribeConfigsResponseData()::setResults);
    }

    private CompletableFuture<List<DescribeConfigsResourceResult>> read(
            Call call, DescribeConfigsResource resource, boolean synonyms) {
        if (resource.resourceType() == ConfigResource.Type.BROKER.id()) {
            return CompletableFuture.completedFuture(describeBroker(resource.resourceName()));
        }
        if (resource.resourceType() == ConfigResource.Type.GROUP.id()) {
            return CompletableFuture.completedFuture(
                    List.of()); // Kafka's group configs are for its newer group protocols
        }
        return find(call, resource.resourceType(), resource.resourceName())
                .thenApply(configs -> configs.entries().stream()
                        .map(entry -> describe(entry, synonyms))
                        .toList());
    }

    /** The name is a node ID, or empty for the defaults of the cluster. */
    private List<DescribeConfigsResourceResult> describeBroker(String name) {
        List<DescribeConfigsResourceResult> entries = new ArrayList<>();
        defaults.ofBroker().forEach((key, value) -> entries.add(readOnly(key, value, ConfigSource.DEFAULT_CONFIG)));
        defaults.rackOf(name)
                .ifPresent(rack -> entries.add(readOnly("broker.rack", rack, ConfigSource.STATIC_BROKER_CONFIG)));
        return entries;
    }

    private static DescribeConfigsResourceResult readOnly(String key, Object value, ConfigSource source) {
        return new DescribeConfigsResourceResult()
                .setName(key)
                .setValue(String.valueOf(value))
                .setConfigSource(source.id())
                .setReadOnly(true);
    }

    private static DescribeConfigsResourceResult describe(TopicConfigs.Entry entry, boolean synonyms) {
        DescribeConfigsResourceResult result = new DescribeConfigsResourceResult()
                .setName(entry.config().key())
                .setValue(entry.value())
                .setConfigSource(sourceOf(entry))
                .setConfigType(ConfigType.valueOf(entry.config().type().name()).id())
                .setSynonyms(List.of());
        if (!entry.config().hasEffect()) {
            result.setDocumentation("Corduroy stores and reports this config, but it has no effect.");
        }
        if (synonyms && entry.isOverride()) {
            List<DescribeConfigsSynonym> values = new ArrayList<>();
            values.add(synonym(entry, entry.value(), ConfigSource.TOPIC_CONFIG));
            entry.overridden().ifPresent(value -> values.add(synonym(entry, value, ConfigSource.DEFAULT_CONFIG)));
            result.setSynonyms(values);
        }
        return result;
    }

    static byte sourceOf(TopicConfigs.Entry entry) {
        return (entry.isOverride() ? ConfigSource.TOPIC_CONFIG : ConfigSource.DEFAULT_CONFIG).id();
    }

    private static DescribeConfigsSynonym synonym(TopicConfigs.Entry entry, String value, ConfigSource source) {
        return new DescribeConfigsSynonym()
                .setName(entry.config().key())
                .setValue(value)
                .setSource(source.id());
    }

    /** Configs that the request does not name return to their defaults. */
    CompletableFuture<AlterConfigsResponseData> replace(Call call, AlterConfigsRequestData request) {
        return EntryOutcomes.of(
                        call,
                        request.resources(),
                        resource -> find(call, resource.resourceType(), resource.resourceName())
                                .thenCompose(configs -> {
                                    configs.clear();
                                    resource.configs()
                                            .forEach(each -> configs.change(
                                                    each.name(),
                                                    each.value() == null ? OpType.DELETE : OpType.SET,
                                                    each.value()));
                                    return write(call, resource.resourceName(), configs, request.validateOnly());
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
        return EntryOutcomes.of(
                        call,
                        request.resources(),
                        resource -> find(call, resource.resourceType(), resource.resourceName())
                                .thenCompose(configs -> {
                                    resource.configs()
                                            .forEach(each ->
                                                    configs.change(each.name(), operationOf(each), each.value()));
                                    return write(call, resource.resourceName(), configs, request.validateOnly());
                                }),
                        (resource, error) -> new AlterConfigsResourceResponse()
                                .setResourceType(resource.resourceType())
                                .setResourceName(resource.resourceName())
                                .setErrorCode(error.error().code())
                                .setErrorMessage(error.message()))
                .thenApply(new IncrementalAlterConfigsResponseData()::setResponses);
    }

    private static OpType operationOf(AlterableConfig change) {
        OpType operation = OpType.forId(change.configOperation());
        if (operation == null) {
            throw Errors.INVALID_REQUEST.exception("config operation " + change.configOperation() + " is not known");
        }
        return operation;
    }

    private CompletableFuture<TopicConfigs> find(Call call, byte resourceType, String name) {
        if (resourceType != ConfigResource.Type.TOPIC.id()) {
            return CompletableFuture.failedFuture(Errors.INVALID_REQUEST.exception(
                    "this request is supported for topics only; a node's settings are in its configuration file"));
        }
        return TopicResolver.find(call, name)
                .thenCompose(topic -> call.session().admin(AdminVerb.TOPIC_STAT, TopicResolver.named(name)))
                .thenApply(rows -> TopicConfigs.of(defaults, name, rows.get(0)));
    }

    private static CompletableFuture<Void> write(Call call, String topic, TopicConfigs configs, boolean validateOnly) {
        Map<String, String> settings = configs.toSettings();
        return validateOnly || settings.isEmpty()
                ? Futures.done()
                : TopicResolver.change(call, AdminVerb.TOPIC_ALTER, topic, settings);
    }
}

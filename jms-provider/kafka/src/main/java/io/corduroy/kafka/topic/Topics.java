package io.corduroy.kafka.topic;

import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.Futures;
import io.corduroy.protocol.AdminArgument;
import io.corduroy.protocol.AdminColumn;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationSetting;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.MetadataImage;
import io.corduroy.protocol.ShareLayout;
import io.corduroy.server.listener.RequestFailure;
import io.corduroy.transport.Cancellable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.apache.kafka.common.protocol.Errors;

/** Looks up and creates streams with the caller's rights. Futures fail with what {@code KafkaErrors} translates. */
public final class Topics {

    private static final Pattern LEGAL_NAME = Pattern.compile("(?!\\.{1,2}$)[a-zA-Z0-9._-]{1,249}");

    /** A look-up waits for the home partition's leader, and holds up its connection meanwhile. */
    private static final int LOOKUP_TIMEOUT_MS = 5_000;

    private Topics() {}

    /** The stream of a name. */
    public static CompletableFuture<Topic> find(Call call, String name) {
        return Futures.attempt(() -> ask(call, AdminVerb.TOPIC_LAYOUT, named(name)))
                // There is no row for a hidden topic either; the second verb fails with the reason.
                .thenCompose(rows -> rows.isEmpty()
                        ? ask(call, AdminVerb.TOPIC_STAT, named(name)).thenApply(createdMeanwhile -> rows)
                        : CompletableFuture.completedFuture(rows))
                .thenApply(rows -> {
                    if (rows.isEmpty()) {
                        throw new RequestFailure(
                                ErrorCode.DESTINATION_UNKNOWN, "topic \"" + name + "\" does not exist");
                    }
                    if (!isStream(rows.get(0))) {
                        throw new RequestFailure(
                                ErrorCode.DESTINATION_CONFLICT,
                                "topic \"" + name
                                        + "\" is not a stream; Kafka clients need a topic created with stream=true");
                    }
                    return topicOf(call, rows.get(0));
                });
    }

    /** The streams that the caller may see and Kafka can name. */
    public static CompletableFuture<List<Topic>> list(Call call) {
        return ask(call, AdminVerb.TOPIC_LAYOUT, Map.of())
                .thenApply(rows -> rows.stream()
                        .filter(Topics::isStream)
                        .map(row -> topicOf(call, row))
                        .filter(topic -> LEGAL_NAME.matcher(topic.name()).matches())
                        .toList());
    }

    static CompletableFuture<Void> create(Call call, String name, int partitions, Map<String, String> settings) {
        Map<String, String> all = new LinkedHashMap<>(settings);
        all.put(DestinationSetting.STREAM.key(), "true");
        all.put(DestinationSetting.PARTITIONS.key(), String.valueOf(partitions));
        return change(call, AdminVerb.TOPIC_CREATE, name, all);
    }

    static CompletableFuture<Void> change(Call call, AdminVerb verb, String name, Map<String, String> arguments) {
        Map<String, String> all = new LinkedHashMap<>(named(name));
        all.putAll(arguments);
        return call.session().admin(verb, all).thenAccept(rows -> {});
    }

    /** The argument that names a topic in an administrative request. */
    static Map<String, String> named(String name) {
        if (!LEGAL_NAME.matcher(name).matches()) {
            throw Errors.INVALID_TOPIC_EXCEPTION.exception(
                    "a topic name has 1 to 249 ASCII letters, digits, '.', '_' and '-'");
        }
        return Map.of(AdminArgument.NAME.key(), name);
    }

    private static CompletableFuture<List<Map<String, String>>> ask(
            Call call, AdminVerb verb, Map<String, String> arguments) {
        CompletableFuture<List<Map<String, String>>> rows = call.session().admin(verb, arguments);
        Cancellable timer = call.session()
                .loop()
                .schedule(
                        LOOKUP_TIMEOUT_MS,
                        () -> rows.completeExceptionally(new RequestFailure(
                                ErrorCode.NOT_LEADER, "a log partition has no leader; try again later")));
        return rows.whenComplete((found, failure) -> timer.cancel());
    }

    private static boolean isStream(Map<String, String> row) {
        return "true".equals(row.get(DestinationSetting.STREAM.key()));
    }

    private static Topic topicOf(Call call, Map<String, String> row) {
        String name = row.getOrDefault(AdminColumn.NAME.key(), "");
        MetadataImage image = call.session().image();
        int home = image.partitionOf(new DestinationName(DestinationName.Kind.TOPIC, name));
        return new Topic(
                name, row.getOrDefault(AdminColumn.TOPIC_ID.key(), ""), ShareLayout.of(row, home, image.hashModulus()));
    }
}

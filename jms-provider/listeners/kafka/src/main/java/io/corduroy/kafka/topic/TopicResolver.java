package io.corduroy.kafka.topic;

import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.Futures;
import io.corduroy.kafka.api.KafkaErrors;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.listener.RequestFailure;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.Errors;

/** Looks up and creates streams with the caller's rights. Futures fail with what {@code KafkaErrors} translates. */
public final class TopicResolver {

    private static final Pattern LEGAL_NAME = Pattern.compile("(?!\\.{1,2}$)[a-zA-Z0-9._-]{1,249}");

    private TopicResolver() {}

    /** The stream of a name. While its home is offline, its other partitions describe it. */
    public static CompletableFuture<Topic> find(Call call, String name) {
        return Futures.attempt(() -> {
                    Map<String, String> named = named(name);
                    int home = LayoutRows.homeOf(call.session().image(), name);
                    return LayoutQueries.of(call).isOnline(call, home)
                            ? findAtHome(call, home, name)
                                    .exceptionallyCompose(failure -> KafkaErrors.is(failure, ErrorCode.NOT_LEADER)
                                            ? findAtQueuePartitions(
                                                    call, home, named, () -> CompletableFuture.failedFuture(failure))
                                            : CompletableFuture.failedFuture(failure))
                            : findAtQueuePartitions(call, home, named, () -> findAtHome(call, home, name));
                })
                .thenApply(topic -> {
                    KnownNames.of(call).add(topic);
                    return topic;
                });
    }

    private static CompletableFuture<Topic> findAtHome(Call call, int home, String name) {
        return LayoutQueries.of(call)
                .ask(call, home, named(name))
                // There is no row for a hidden topic either; the second verb fails with the reason, and audits it.
                .thenCompose(
                        rows -> rows.isEmpty() && !call.session().permissions().sees(destination(name))
                                ? call.session()
                                        .admin(AdminVerb.TOPIC_STAT, named(name))
                                        .thenApply(grantedMeanwhile -> rows)
                                : CompletableFuture.completedFuture(rows))
                .thenApply(rows -> {
                    if (rows.isEmpty()) {
                        throw new RequestFailure(
                                ErrorCode.DESTINATION_UNKNOWN, "topic \"" + name + "\" does not exist");
                    }
                    if (!LayoutRows.isStream(rows.get(0))) {
                        throw new RequestFailure(
                                ErrorCode.DESTINATION_CONFLICT,
                                "topic \"" + name
                                        + "\" is not a stream; Kafka clients need a topic created with stream=true");
                    }
                    return LayoutRows.ofHome(call.session().image(), rows.get(0));
                });
    }

    private static CompletableFuture<Topic> findAtQueuePartitions(
            Call call, int home, Map<String, String> named, Supplier<CompletableFuture<Topic>> otherwise) {
        return heldRows(call, List.of(home), named)
                .thenCompose(rows -> LayoutRows.ofQueuePartitions(call.session().image(), rows)
                        .map(CompletableFuture::completedFuture)
                        .orElseGet(otherwise));
    }

    /** What the other logs know of the streams whose homes are offline. A log that fails adds nothing. */
    static CompletableFuture<List<Map<String, String>>> heldRows(
            Call call, Collection<Integer> homes, Map<String, String> arguments) {
        LayoutQueries queries = LayoutQueries.of(call);
        MetadataImage image = call.session().image();
        Map<String, String> held = new HashMap<>(arguments);
        held.put(AdminArgument.HELD.key(), "true");
        List<Integer> online = IntStream.rangeClosed(1, image.partitions().size())
                .filter(log -> !homes.contains(log) && queries.isOnline(call, log))
                .boxed()
                .toList();
        return Futures.throttled(
                        call, 1, online, log -> queries.ask(call, log, held).exceptionally(failure -> List.of()))
                .thenApply(tables -> tables.stream()
                        .flatMap(List::stream)
                        .filter(row -> homes.contains(LayoutRows.homeOf(image, LayoutRows.nameIn(row))))
                        .toList());
    }

    public static DestinationName destination(String name) {
        return new DestinationName(DestinationName.Kind.TOPIC, name);
    }

    public static boolean isLegal(String name) {
        return LEGAL_NAME.matcher(name).matches();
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
        if (!isLegal(name)) {
            throw Errors.INVALID_TOPIC_EXCEPTION.exception(
                    "a topic name has 1 to 249 ASCII letters, digits, '.', '_' and '-'");
        }
        return Map.of(AdminArgument.NAME.key(), name);
    }
}

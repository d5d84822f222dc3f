package io.corduroy.client.engine.routing;

import io.corduroy.client.engine.AdminClient;
import io.corduroy.client.engine.AsyncLoop;
import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.EngineCalls;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Looks up what the broker stores. It uses listings, which need no right and create nothing. */
record BrokerCatalog(EngineCalls calls) {

    /** A named subscription on one partition. */
    record Stored(DestinationName topic, SubscriptionSpec.Kind kind, boolean active) {}

    void exists(DestinationName name, Completion<Boolean> completion) {
        if (name.kind().isTemporary()) {
            temporaryExists(name, completion);
            return;
        }
        // A listing also shows the temporary destination of a name.
        Completion<List<Map<String, String>>> listed = completion.after(rows -> completion.onDone(
                rows.stream().anyMatch(row -> !AdminColumn.KIND.textIn(row).startsWith("temporary"))));
        AdminVerb verb = name.kind().isQueue() ? AdminVerb.QUEUE_LIST : AdminVerb.TOPIC_LIST;
        calls.<Integer>read(
                engine -> engine.partitionOfName(name.name()),
                completion.after(home -> list(home, verb, AdminColumn.NAME, name.name(), listed)));
    }

    private void temporaryExists(DestinationName name, Completion<Boolean> completion) {
        calls.<Integer>callInterruptibly(
                (engine, reply) -> engine.openDestination(name, false, reply),
                Completion.of(partition -> completion.onDone(true), failure -> {
                    if (failure.code() == ErrorCode.DESTINATION_UNKNOWN || failure.code() == ErrorCode.NOT_AUTHORIZED) {
                        completion.onDone(false);
                    } else {
                        completion.onFailed(failure);
                    }
                }));
    }

    /** The rows of {@code queue list}, over all partitions. */
    void queuesStartingWith(String prefix, Completion<List<Map<String, String>>> completion) {
        Map<String, String> arguments = Map.of(AdminArgument.PATTERN.key(), prefix + "*");
        repeating((engine, reply) -> AdminClient.execute(engine, AdminVerb.QUEUE_LIST, arguments, reply), completion);
    }

    /** Whether the user may see a wildcard that matches a topic. */
    void hasWildcardFor(String topic, Completion<Boolean> completion) {
        Map<String, String> arguments = Map.of(AdminArgument.PATTERN.key(), TopicPattern.PREFIX + "*");
        repeating(
                (engine, reply) -> AdminClient.execute(engine, AdminVerb.TOPIC_LIST, arguments, reply),
                completion.after(rows -> completion.onDone(rows.stream()
                        .map(row -> new DestinationName(DestinationName.Kind.TOPIC, AdminColumn.NAME.textIn(row)))
                        .flatMap(name -> TopicPattern.of(name).stream())
                        .anyMatch(pattern -> pattern.matches(topic)))));
    }

    /** Fails if a topic is missing or the user has no right on it, which a listing cannot tell apart. */
    void requireTopic(DestinationName topic, Completion<List<Map<String, String>>> completion) {
        Map<String, String> arguments = Map.of(AdminArgument.NAME.key(), topic.name());
        repeating(
                (engine, reply) -> engine.admin(
                        engine.partitionOfName(topic.name()), AdminVerb.TOPIC_STAT.key(), arguments, reply),
                completion);
    }

    /** The durable subscriptions with the client ID and name of a given one, on any topic. */
    void durables(SubscriptionSpec spec, Completion<List<Stored>> completion) {
        subscriptions(
                spec,
                true,
                completion.after(rows -> completion.onDone(
                        rows.stream().map(BrokerCatalog::stored).toList())));
    }

    /** The rows of the durable or the other subscriptions with that client ID and name, from every partition. */
    void subscriptions(SubscriptionSpec spec, boolean durable, Completion<List<Map<String, String>>> completion) {
        List<Map<String, String>> found = new ArrayList<>();
        BiConsumer<Integer, Runnable> search = (partition, next) -> list(
                partition,
                AdminVerb.SUBSCRIPTION_LIST,
                AdminColumn.SUBSCRIPTION,
                spec.name(),
                completion.after(rows -> {
                    rows.stream()
                            .filter(row -> AdminColumn.KIND.textIn(row).endsWith("durable") == durable
                                    && AdminColumn.CLIENT_ID.textIn(row).equals(spec.clientId()))
                            .forEach(found::add);
                    next.run();
                }));
        calls.<List<Integer>>read(
                ClientEngine::partitions,
                completion.after(all -> AsyncLoop.forEach(all, search, () -> completion.onDone(found))));
    }

    /** The row of {@code queue stat}, over all partitions. */
    void stat(DestinationName queue, Completion<List<Map<String, String>>> completion) {
        Map<String, String> arguments = Map.of(AdminArgument.NAME.key(), queue.name());
        repeating((engine, reply) -> AdminClient.execute(engine, AdminVerb.QUEUE_STAT, arguments, reply), completion);
    }

    static Stored stored(Map<String, String> row) {
        return new Stored(
                new DestinationName(DestinationName.Kind.TOPIC, AdminColumn.TOPIC.textIn(row)),
                AdminColumn.KIND.textIn(row).startsWith("shared")
                        ? SubscriptionSpec.Kind.SHARED_DURABLE
                        : SubscriptionSpec.Kind.UNSHARED_DURABLE,
                !AdminColumn.CONSUMERS.textIn(row).equals("0"));
    }

    /** Adds the stored selector and {@code noLocal}. */
    void describe(DestinationName topic, SubscriptionSpec spec, Completion<ConsumerTarget> completion) {
        Map<String, String> arguments = Map.of(
                AdminArgument.TOPIC.key(), topic.name(),
                AdminArgument.SUBSCRIPTION.key(), spec.name(),
                AdminArgument.CLIENT_ID.key(), spec.clientId(),
                AdminArgument.SHARED.key(), String.valueOf(spec.kind().isShared()));
        repeating(
                (engine, reply) -> AdminClient.execute(engine, AdminVerb.SUBSCRIPTION_STAT, arguments, reply),
                completion.after(rows -> {
                    Map<String, String> row = rows.isEmpty() ? Map.of() : rows.get(0);
                    SubscriptionSpec stored = new SubscriptionSpec(
                            spec.kind(),
                            spec.clientId(),
                            spec.name(),
                            AdminColumn.NO_LOCAL.textIn(row).equals("true"));
                    completion.onDone(new ConsumerTarget(topic, stored, AdminColumn.SELECTOR.textIn(row), false, 0));
                }));
    }

    private void list(
            int partition,
            AdminVerb verb,
            AdminColumn column,
            String name,
            Completion<List<Map<String, String>>> completion) {
        int star = name.indexOf('*');
        Map<String, String> arguments = Map.of(
                AdminArgument.PATTERN.key(),
                star < 0 ? name : name.substring(0, star) + name.substring(name.lastIndexOf('*')));
        repeating(
                (engine, reply) -> engine.admin(partition, verb.key(), arguments, reply),
                completion.after(rows -> completion.onDone(rows.stream()
                        .filter(row -> column.textIn(row).equals(name))
                        .toList())));
    }

    /** The engine does not repeat administrative requests after a failover. */
    private void repeating(
            BiConsumer<ClientEngine, Completion<List<Map<String, String>>>> read,
            Completion<List<Map<String, String>>> completion) {
        AsyncLoop.repeat(again -> calls.callInterruptibly(read, Completion.of(completion::onDone, failure -> {
            if (failure.kind() == Failure.Kind.OUTCOME_UNKNOWN) {
                again.run();
            } else {
                completion.onFailed(failure);
            }
        })));
    }
}

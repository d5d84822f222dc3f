package io.corduroy.gateway;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.routing.Binding;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.routing.VirtualQueue;
import io.corduroy.protocol.value.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * An application's deletion of a queue or topic with its messages, unless it has consumers. Bindings stay, because on Classic forwarding
 * outlives the deletion.
 */
record DestinationDeletion(GatewayEngine host, DestinationName name, Completion<Nothing> done) {
    private static final Set<String> BINDING_IDS = Set.of(Binding.CLIENT_ID, VirtualQueue.CLIENT_ID);

    void start() {
        ask(
                name.kind().isQueue() ? AdminVerb.QUEUE_STAT : AdminVerb.TOPIC_STAT,
                Map.of(AdminArgument.NAME.key(), name.name()),
                rows -> decide(rows.get(0)));
    }

    private void decide(Map<String, String> stat) {
        if (!"0".equals(stat.get(AdminColumn.CONSUMERS.key()))) {
            done.onFailed(Failure.refused(
                    ErrorCode.IN_USE, name + " still has an active subscription; close its consumers first"));
        } else if ("true".equals(stat.get(DestinationSetting.BOUND.key()))) { // the user may not see the bindings
            finish(AdminVerb.MESSAGE_PURGE, false);
        } else if (name.kind().isQueue()) {
            finish(AdminVerb.QUEUE_DELETE, true);
        } else if ("true".equals(stat.get(DestinationSetting.STREAM.key()))) { // its readers are not counted
            finish(AdminVerb.TOPIC_DELETE, false);
        } else {
            ask(AdminVerb.SUBSCRIPTION_LIST, Map.of(AdminArgument.TOPIC.key(), name.name()), rows -> {
                long plain = rows.stream()
                        .filter(row -> !BINDING_IDS.contains(AdminColumn.CLIENT_ID.textIn(row)))
                        .count();
                finish(
                        AdminVerb.TOPIC_DELETE,
                        plain == rows.size()
                                && String.valueOf(plain).equals(stat.get(AdminColumn.SUBSCRIPTIONS.key())));
            });
        }
    }

    private void finish(AdminVerb verb, boolean force) {
        Map<String, String> arguments = new TreeMap<>(Map.of(AdminArgument.NAME.key(), name.name()));
        if (force) {
            arguments.put(AdminArgument.FORCE.key(), "true");
        }
        ask(verb, arguments, rows -> done.onDone(Nothing.NOTHING));
    }

    private void ask(AdminVerb verb, Map<String, String> arguments, Consumer<List<Map<String, String>>> then) {
        host.names.administer(verb, arguments, Completion.of(then, this::onFailed));
    }

    private void onFailed(Failure failure) {
        if (failure.code() != ErrorCode.DESTINATION_UNKNOWN) {
            done.onFailed(failure);
        } else if (name.name().contains(",") || TopicPattern.hasWildcard(name.name())) {
            done.onFailed(Failure.refused(
                    ErrorCode.DESTINATION_UNKNOWN,
                    name + " is a list or pattern; delete each destination by its own name"));
        } else {
            done.onDone(Nothing.NOTHING);
        }
    }
}

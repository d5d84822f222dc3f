package io.corduroy.server.operation;

import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.routing.Binding;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.routing.VirtualQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** The extra administrative steps for wildcard topics and bindings. */
final class RoutingSteps {
    private RoutingSteps() {}

    /** A wildcard topic is created with its first subscription. */
    static void openIfWildcard(AdminSteps steps, DestinationName topic, Runnable then) {
        if (TopicPattern.isWildcardTopic(topic)) {
            steps.openQueuePartitions(topic, then);
        } else {
            then.run();
        }
    }

    /** Sets the queue's {@code bound} flag before creating the binding. If the creation fails, the flag alone does no harm. */
    static void changeBinding(
            AdminSteps steps,
            AdminRequest request,
            Function<Completion<List<Map<String, String>>>, AdminOperation> operation) {
        Binding binding = new Binding(request.required(AdminArgument.TOPIC), request.required(AdminArgument.QUEUE));
        Map<String, String> arguments = binding.arguments();
        request.text(AdminArgument.SELECTOR).ifPresent(text -> arguments.put(AdminArgument.SELECTOR.key(), text));
        if (request.flag(AdminArgument.REPLACE)) {
            arguments.put(AdminArgument.REPLACE.key(), "true");
        }
        AdminOperation change = operation.apply(Completion.of(steps::finish, failure -> {
            switch (failure.code()) {
                case SUBSCRIPTION_UNKNOWN ->
                    steps.refuse(failure.code(), binding.target(), "is not bound to " + request.destination());
                case SUBSCRIPTION_CONFLICT ->
                    steps.refuse(
                            failure.code(),
                            binding.target(),
                            "is already bound to " + request.destination() + "; add --replace to change the selector");
                default -> steps.completion().onFailed(failure);
            }
        }));
        if (request.verb() == AdminVerb.TOPIC_UNBIND) {
            change.execute(new AdminRequest(AdminVerb.SUBSCRIPTION_DELETE, arguments));
            return;
        }
        AdminRequest mark = new AdminRequest(
                AdminVerb.QUEUE_ALTER,
                new TreeMap<>(
                        Map.of(AdminArgument.NAME.key(), binding.queue(), DestinationSetting.BOUND.key(), "true")));
        AdminOperation marking = operation.apply(steps.completion()
                .after(marked -> change.execute(new AdminRequest(AdminVerb.SUBSCRIPTION_CREATE, arguments))));
        openIfWildcard(
                steps,
                request.destination(),
                () -> steps.statHome(request.destination(), topic -> marking.execute(mark)));
    }

    /** Calls back with the arguments that name each subscription which may feed a destination. */
    static void findBindings(AdminSteps steps, DestinationInfo queue, Consumer<List<Map<String, String>>> then) {
        List<Map<String, String>> found = new ArrayList<>();
        String name = queue.name().name();
        VirtualQueue.of(name)
                .filter(any -> queue.name().kind().isQueue())
                .ifPresent(virtual -> found.add(Map.of(
                        AdminArgument.TOPIC.key(),
                        virtual.topic().name(),
                        AdminArgument.SUBSCRIPTION.key(),
                        name,
                        AdminArgument.CLIENT_ID.key(),
                        VirtualQueue.CLIENT_ID,
                        AdminArgument.SHARED.key(),
                        "true")));
        if (!queue.name().kind().isQueue() || !"true".equals(queue.settings().get(DestinationSetting.BOUND.key()))) {
            then.accept(found);
            return;
        }
        steps.askAll(AdminVerb.TOPIC_BINDINGS, Map.of(AdminArgument.QUEUE.key(), name), rows -> {
            rows.stream()
                    .map(AdminColumn.TOPIC::textIn)
                    .distinct()
                    .forEach(topic -> found.add(new Binding(topic, name).arguments()));
            then.accept(found);
        });
    }
}

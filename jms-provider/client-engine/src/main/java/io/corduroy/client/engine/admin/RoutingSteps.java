package io.corduroy.client.engine.admin;

import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.AdminArgument;
import io.corduroy.protocol.AdminRequest;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.routing.VirtualQueue;
import java.util.Optional;
import java.util.function.Consumer;

/** The extra administrative steps for wildcard topics and the queues of virtual topics. */
final class RoutingSteps {
    private RoutingSteps() {}

    /** A wildcard topic is created with its first subscription. */
    static void openIfWildcard(Steps steps, DestinationName topic, Runnable then) {
        if (TopicPattern.isWildcardTopic(topic)) {
            steps.openShares(topic, then);
        } else {
            then.run();
        }
    }

    /**
     * Deletes a queue and its binding, which would create the queue again. The binding goes first only if the deletion is
     * forced: otherwise the queue may turn out to be in use.
     */
    static void deleteQueue(Steps steps, AdminRequest request, Consumer<Steps> delete) {
        Optional<VirtualQueue> virtual = VirtualQueue.of(request.required(AdminArgument.NAME));
        if (virtual.isEmpty()) {
            delete.accept(steps);
        } else if (request.flag(AdminArgument.FORCE)) {
            unbind(steps, virtual.get(), () -> delete.accept(steps));
        } else {
            delete.accept(new Steps(
                    steps.engine(),
                    Completion.of(
                            rows -> unbind(steps, virtual.get(), () -> steps.finish(rows)),
                            steps.completion()::onFailed)));
        }
    }

    private static void unbind(Steps steps, VirtualQueue virtual, Runnable then) {
        steps.engine().unsubscribe(virtual.binding(), Completion.of(done -> then.run(), failure -> {
            if (failure.code() == ErrorCode.SUBSCRIPTION_UNKNOWN) {
                then.run();
            } else {
                steps.completion().onFailed(failure);
            }
        }));
    }
}

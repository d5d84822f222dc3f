package io.corduroy.gateway;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.protocol.AdminArgument;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationSetting;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.routing.TopicPattern;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** An application's deletion of a queue or topic. It spares a bound queue: on Classic, forwarding outlives the deletion. */
record Deletion(GatewayEngine host, DestinationName name, Completion<Nothing> done) {
    void start() {
        if (name.kind().isQueue()) {
            ask(AdminVerb.QUEUE_STAT, this::deleteUnlessBound);
        } else {
            ask(AdminVerb.TOPIC_DELETE, rows -> done.onDone(Nothing.NOTHING));
        }
    }

    /** The setting decides, because the user may not see the topics of the bindings. */
    private void deleteUnlessBound(List<Map<String, String>> stat) {
        if (stat.stream().anyMatch(row -> "true".equals(row.get(DestinationSetting.BOUND.key())))) {
            done.onFailed(
                    Failure.refused(
                            ErrorCode.IN_USE,
                            name
                                    + " has been bound to a topic; to delete it with its bindings, use \"corduroy queue delete\""));
        } else {
            ask(AdminVerb.QUEUE_DELETE, rows -> done.onDone(Nothing.NOTHING));
        }
    }

    private void ask(AdminVerb verb, Consumer<List<Map<String, String>>> then) {
        host.names.administer(verb, Map.of(AdminArgument.NAME.key(), name.name()), Completion.of(then, this::onFailed));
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

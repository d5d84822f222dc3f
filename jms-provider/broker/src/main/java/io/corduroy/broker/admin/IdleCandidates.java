package io.corduroy.broker.admin;

import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.frame.Row;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lists what a {@code delete-idle} command could delete. Busy candidates have rows too, because another partition of the same
 * destination may be idle.
 */
record IdleCandidates(IdleRules rules, AdminRequest request) {
    /** A destination, or one of its subscriptions. */
    record Candidate(Destination destination, @Nullable Subscription subscription) {}

    ListSource<Candidate> list() {
        return new ListSource<Candidate>(this::forEach, IdleCandidates::name, this::row).visiting(item -> parts());
    }

    private void forEach(Consumer<Candidate> action) {
        if (request.verb() == AdminVerb.SUBSCRIPTION_DELETE_IDLE) {
            Optional<String> topic = request.text(AdminArgument.TOPIC);
            rules.state().subscriptions().forEach(each -> {
                if (each.isDurable()
                        && !each.destination().isQueue()
                        && !each.isRelay()
                        && topic.map(each.destination().name().name()::equals).orElse(true)) {
                    action.accept(new Candidate(each.destination(), each));
                }
            });
        } else {
            boolean queues = request.verb() == AdminVerb.QUEUE_DELETE_IDLE;
            rules.state().destinations().forEach(each -> {
                if (each.isQueue() == queues && !IdleRules.isTemporaryOrInternal(each)) {
                    action.accept(new Candidate(each, null));
                }
            });
        }
    }

    private static String name(Candidate item) {
        return item.subscription == null
                ? item.destination.name().name()
                : item.subscription.spec().name();
    }

    private Optional<Map<String, String>> row(Candidate item) {
        return item.subscription == null ? rowOf(item.destination) : rowOf(item.subscription);
    }

    private Optional<Map<String, String>> rowOf(Destination item) {
        Row row = idleRow(rules.idleMs(item), IdleRules.messagesOf(item), () -> rules.obstacle(request, item));
        row.set(AdminColumn.NAME, item.name().name());
        row.set(AdminColumn.KIND, AdminTables.kind(item.name().kind()));
        return item.isDeleted() ? Optional.empty() : Optional.of(row);
    }

    private Optional<Map<String, String>> rowOf(Subscription item) {
        Row row = idleRow(rules.idleMs(item), item.depth(), () -> rules.obstacle(request, item));
        row.set(AdminColumn.TOPIC, item.destination().name().name());
        row.set(AdminColumn.SUBSCRIPTION, item.spec().name());
        row.set(AdminColumn.CLIENT_ID, item.spec().clientId());
        row.set(AdminColumn.KIND, AdminTables.words(item.spec().kind().name()));
        return item.isDeleted() ? Optional.empty() : Optional.of(row);
    }

    private Row idleRow(long idleMs, long messages, Supplier<Optional<String>> obstacle) {
        Row row = new Row(request.verb());
        row.set(AdminColumn.IDLE_MS, idleMs);
        row.set(AdminColumn.MESSAGES, messages);
        if (idleMs >= request.durationMs(AdminArgument.IDLE).orElseThrow()) {
            row.set(AdminColumn.DETAIL, obstacle.get().orElse(""));
        }
        return row;
    }

    /** A transaction may have many sends, so each row gets a step of its own while any is open. */
    private int parts() {
        return rules.clients().all().size()
                + ListQuery.PARTS_PER_STEP
                        * Math.min(1, rules.state().transactions().size());
    }
}

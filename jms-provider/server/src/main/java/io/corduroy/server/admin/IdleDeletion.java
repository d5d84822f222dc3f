package io.corduroy.server.admin;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.operation.ListRows;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Deletes the idle queues, topics or subscriptions that match a pattern. The list only proposes them: each deletion is an
 * operation of its own, in which the partitions check again.
 */
final class IdleDeletion {
    private static final int AT_ONCE = 8;
    private static final String OUTCOME = AdminColumn.OUTCOME.key();
    private static final String DETAIL = AdminColumn.DETAIL.key();
    private static final Set<ErrorCode> REASONS_TO_KEEP =
            Set.of(ErrorCode.IN_USE, ErrorCode.DESTINATION_UNKNOWN, ErrorCode.SUBSCRIPTION_UNKNOWN);

    private final InternalClients clients;
    private final AdminRequest request;
    private final Consumer<String> audit;
    private final Completion<List<Map<String, String>>> completion;
    private final List<Map<String, String>> rows = new ArrayList<>();
    private Iterator<Map<String, String>> left = rows.iterator();
    private long listedNs;
    private int running;
    private int deleted;
    private @Nullable Failure failure;

    /** @param audit gets a description of each deletion */
    IdleDeletion(
            InternalClients clients,
            AdminRequest request,
            Consumer<String> audit,
            Completion<List<Map<String, String>>> completion) {
        this.clients = clients;
        this.request = request;
        this.audit = audit;
        this.completion = completion;
    }

    void start(AdminWorker worker) {
        clients.run(operation -> operation.collect(request), worker.completion(this::onListed, completion::onFailed));
    }

    private synchronized void onListed(List<Map<String, String>> ofPartitions) {
        listedNs = System.nanoTime();
        List<Map<String, String>> chosen = new ArrayList<>();
        for (Map<String, String> idle : ListRows.idle(request, ofPartitions)) {
            Map<String, String> row = new LinkedHashMap<>(idle);
            boolean kept = !row.getOrDefault(DETAIL, "").isEmpty();
            row.put(OUTCOME, kept ? "kept" : "would-delete");
            rows.add(row);
            if (!kept && !request.flag(AdminArgument.DRY_RUN)) {
                chosen.add(row);
            }
        }
        left = chosen.iterator();
        proceed();
    }

    private synchronized void proceed() {
        running++; // a deletion that fails at once must not complete the request from within this loop
        while (running <= AT_ONCE && failure == null && left.hasNext()) {
            Map<String, String> row = left.next();
            AdminRequest deletion = deletionOf(row);
            running++;
            clients.run(
                    operation -> operation.execute(deletion),
                    Completion.of(done -> onDeleted(row), cause -> onFailed(row, cause)));
        }
        if (--running > 0) {
            return;
        }
        Failure cause = failure;
        if (cause == null) {
            completion.onDone(rows);
        } else {
            completion.onFailed(new Failure(
                    deleted == 0 ? cause.kind() : Failure.Kind.OUTCOME_UNKNOWN,
                    cause.code(),
                    cause.text() + "; stopped after " + deleted + " deletions, which the audit log lists"));
        }
    }

    private synchronized void onDeleted(Map<String, String> row) {
        row.put(OUTCOME, "deleted");
        audit.accept(row.toString());
        deleted++;
        running--;
        proceed();
    }

    private synchronized void onFailed(Map<String, String> row, Failure cause) {
        if (cause.kind() == Failure.Kind.REFUSED && REASONS_TO_KEEP.contains(cause.code())) {
            row.put(OUTCOME, cause.code() == ErrorCode.IN_USE ? "kept" : "gone");
            row.put(DETAIL, cause.text());
        } else if (failure == null) {
            failure = cause;
        }
        if (cause.kind() != Failure.Kind.REFUSED) {
            row.put(OUTCOME, "unknown");
            audit.accept(row.toString());
        }
        running--;
        proceed();
    }

    /** Adds the time since the listing to the required idle time, so that any use after the listing prevents the deletion. */
    private AdminRequest deletionOf(Map<String, String> row) {
        long idleMs = request.durationMs(AdminArgument.IDLE).orElseThrow()
                + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - listedNs);
        Map<String, String> arguments = new LinkedHashMap<>();
        arguments.put(AdminArgument.IF_IDLE.key(), idleMs + "ms");
        arguments.put(AdminArgument.WITH_MESSAGES.key(), String.valueOf(request.flag(AdminArgument.WITH_MESSAGES)));
        if (request.verb() != AdminVerb.SUBSCRIPTION_DELETE_IDLE) {
            arguments.put(AdminArgument.NAME.key(), AdminColumn.NAME.textIn(row));
            boolean ofQueue = request.verb() == AdminVerb.QUEUE_DELETE_IDLE;
            return new AdminRequest(ofQueue ? AdminVerb.QUEUE_DELETE : AdminVerb.TOPIC_DELETE, arguments);
        }
        for (AdminColumn column : List.of(AdminColumn.TOPIC, AdminColumn.SUBSCRIPTION, AdminColumn.CLIENT_ID)) {
            arguments.put(column.key(), column.textIn(row));
        }
        arguments.put(
                AdminArgument.SHARED.key(),
                String.valueOf(AdminColumn.KIND.textIn(row).startsWith("shared")));
        return new AdminRequest(AdminVerb.SUBSCRIPTION_DELETE, arguments);
    }
}

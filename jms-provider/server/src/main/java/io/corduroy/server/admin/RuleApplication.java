package io.corduroy.server.admin;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.admin.RuleRows;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Gives existing destinations the settings of the present configuration. The partitions list what differs, and each destination
 * is then altered by unsetting those settings.
 */
final class RuleApplication {
    private static final int AT_ONCE = 8;
    private static final String CHANGE = AdminColumn.CHANGE.key();
    private static final String DETAIL = AdminColumn.DETAIL.key();

    private final InternalClients clients;
    private final AdminRequest request;
    private final Consumer<String> audit;
    private final Completion<List<Map<String, String>>> completion;
    private final List<Map<String, String>> rows = new ArrayList<>();

    /** For each destination, the rows of the settings to change. */
    private final ArrayDeque<List<Map<String, String>>> left = new ArrayDeque<>();

    /** Null if an operator has asked for it. */
    private @Nullable BooleanSupplier isDue;

    private int running;
    private int changed;
    private @Nullable Failure failure;

    /** @param audit gets a description of each change */
    RuleApplication(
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

    /**
     * Applies only the harmless changes of one partition.
     *
     * @param stillDue false once another node leads it, whose configuration would then apply
     */
    synchronized void startHarmless(AdminWorker worker, int partition, BooleanSupplier stillDue) {
        isDue = stillDue;
        clients.run(
                operation -> operation.executeAt(partition, request),
                worker.completion(this::onListed, completion::onFailed));
    }

    private synchronized void onListed(List<Map<String, String>> ofPartitions) {
        List<Map<String, String>> sorted = new ArrayList<>(ofPartitions);
        sorted.sort(Comparator.comparing(AdminColumn.NAME::textIn));
        for (Map<String, String> destination : sorted) {
            List<Map<String, String>> chosen = new ArrayList<>();
            for (RuleRows.Difference each : RuleRows.unpack(destination)) {
                Map<String, String> row = rowOf(destination, each);
                rows.add(row);
                if (isDue != null
                        ? each.isHarmless()
                        : reasonToKeep(each).isEmpty() && !request.flag(AdminArgument.DRY_RUN)) {
                    chosen.add(row);
                }
            }
            if (!chosen.isEmpty()) {
                left.add(chosen);
            }
        }
        proceed();
    }

    private Map<String, String> rowOf(Map<String, String> destination, RuleRows.Difference difference) {
        String kept = reasonToKeep(difference);
        Map<String, String> row = new LinkedHashMap<>();
        for (AdminColumn column : List.of(AdminColumn.NAME, AdminColumn.KIND)) {
            row.put(column.key(), column.textIn(destination));
        }
        row.put(AdminColumn.SETTING.key(), difference.setting().key());
        row.put(AdminColumn.STORED_VALUE.key(), difference.stored());
        row.put(AdminColumn.CONFIGURED_VALUE.key(), difference.configured());
        row.put(AdminColumn.SOURCE.key(), difference.source());
        row.put(CHANGE, kept.isEmpty() ? "would-change" : "kept");
        row.put(DETAIL, kept.isEmpty() && difference.couldDelete() ? "can delete messages" : kept);
        return row;
    }

    /** Why the stored value is kept; empty if the configured value replaces it. */
    private String reasonToKeep(RuleRows.Difference difference) {
        return switch (difference.source()) {
            case "command" ->
                "to follow the configuration, alter it with --unset "
                        + difference.setting().key();
            case "unknown" ->
                request.flag(AdminArgument.OVERRIDE_UNKNOWN)
                        ? ""
                        : "a command may have set it; add --override-unknown to change it";
            default -> "";
        };
    }

    private synchronized void proceed() {
        running++; // an alteration that fails at once must not complete the request from within this loop
        while (running <= AT_ONCE && failure == null && !left.isEmpty() && (isDue == null || isDue.getAsBoolean())) {
            List<Map<String, String>> settings = left.remove();
            AdminRequest alteration = alterationOf(settings);
            running++;
            clients.run(
                    isDue == null
                            ? operation -> operation.execute(alteration)
                            : operation -> operation.followRules(alteration),
                    Completion.of(done -> onAltered(settings), cause -> onFailed(settings, cause)));
        }
        if (--running > 0) {
            return;
        }
        Failure cause = failure;
        if (cause == null) {
            completion.onDone(rows);
        } else {
            completion.onFailed(new Failure(
                    changed == 0 ? cause.kind() : Failure.Kind.OUTCOME_UNKNOWN,
                    cause.code(),
                    cause.text() + "; stopped after changing " + changed + " destinations; repeat the command"));
        }
    }

    private synchronized void onAltered(List<Map<String, String>> settings) {
        settings.forEach(row -> row.put(CHANGE, "changed"));
        settings.forEach(row -> audit.accept(row.toString()));
        changed++;
        running--;
        proceed();
    }

    /** A refusal concerns one destination, so the others go on. */
    private synchronized void onFailed(List<Map<String, String>> settings, Failure cause) {
        if (cause.kind() == Failure.Kind.REFUSED) {
            settings.forEach(row -> row.putAll(Map.of(CHANGE, "failed", DETAIL, cause.text())));
        } else if (failure == null) {
            failure = cause;
        }
        running--;
        proceed();
    }

    private static AdminRequest alterationOf(List<Map<String, String>> settings) {
        Map<String, String> first = settings.get(0);
        Map<String, String> arguments = new LinkedHashMap<>();
        arguments.put(AdminArgument.NAME.key(), AdminColumn.NAME.textIn(first));
        arguments.put(
                AdminArgument.UNSET.key(),
                settings.stream().map(row -> row.get(AdminColumn.SETTING.key())).collect(Collectors.joining(",")));
        return new AdminRequest(
                "queue".equals(first.get(AdminColumn.KIND.key())) ? AdminVerb.QUEUE_ALTER : AdminVerb.TOPIC_ALTER,
                arguments);
    }
}

package io.corduroy.server.admin;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.frame.Row;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.server.link.QueryHandlers;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Shows and changes the log levels of the nodes. The node that takes the request asks each of the others, and itself, with a
 * query. Nothing is stored.
 *
 * @param worker runs the calls to the logging library, which may load classes
 */
record LogLevels(NodeQueries queries, Executor worker) implements QueryHandlers.Handler {
    static final String QUERY = "query.log-level";

    private static final long DEFAULT_MS = Duration.ofMinutes(15).toMillis();
    private static final long MAX_MS = Duration.ofDays(1).toMillis();

    private static final String DETAIL = AdminColumn.DETAIL.key();

    void run(AdminRequest request, Completion<List<Map<String, String>>> completion) {
        if (request.durationMs(AdminArgument.FOR).orElse(0) > MAX_MS) {
            completion.onFailed(Failure.invalid("\"for\" is at most 1d; for a lasting change, set CORDUROY_LOG"));
            return;
        }
        Optional<Integer> only = request.text(AdminArgument.ONLY_NODE).map(Integer::valueOf);
        queries.nodes(completion.after(online -> {
            if (only.isPresent() && !online.containsKey(only.get())) {
                completion.onFailed(
                        Failure.invalid("there is no node " + only.get() + "; the nodes are " + online.keySet()));
                return;
            }
            List<CompletableFuture<List<Map<String, String>>>> asked = online.entrySet().stream()
                    .filter(node -> only.map(node.getKey()::equals).orElse(true))
                    .map(node -> ask(node.getKey(), node.getValue(), request))
                    .toList();
            var unused = CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
                    .thenRun(() -> finish(
                            asked.stream().flatMap(rows -> rows.join().stream()).toList(), completion));
        }));
    }

    /** A node that fails leaves the others' rows intact. */
    private CompletableFuture<List<Map<String, String>>> ask(int node, boolean online, AdminRequest request) {
        CompletableFuture<List<Map<String, String>>> rows = online
                ? queries.ask(node, QUERY, request.arguments())
                : CompletableFuture.completedFuture(List.of(Map.of(DETAIL, "the node is offline")));
        return rows.exceptionally(failure -> List.of(Map.of(
                        DETAIL,
                        String.valueOf(Objects.requireNonNullElse(failure.getCause(), failure)
                                .getMessage()))))
                .thenApply(found -> found.stream().map(row -> onNode(node, row)).toList());
    }

    private static Map<String, String> onNode(int node, Map<String, String> cells) {
        Row row = new Row(AdminVerb.NODE_LOG_LEVELS);
        cells.forEach(row::set);
        return row.set(AdminColumn.NODE, node);
    }

    private static void finish(List<Map<String, String>> rows, Completion<List<Map<String, String>>> completion) {
        if (rows.stream().allMatch(row -> AdminColumn.LOG_LEVEL.textIn(row).isEmpty())) {
            completion.onFailed(
                    Failure.invalid(rows.isEmpty() ? "no node is known yet" : AdminColumn.DETAIL.textIn(rows.get(0))));
        } else {
            completion.onDone(rows);
        }
    }

    @Override
    public CompletionStage<List<Map<String, String>>> response(Map<String, String> arguments) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return apply(arguments).stream().map(LogLevels::row).toList();
                    } catch (IllegalArgumentException | InvalidArgumentException e) {
                        return List.of(Map.of(DETAIL, String.valueOf(e.getMessage())));
                    }
                },
                worker);
    }

    private static List<LogControl.Level> apply(Map<String, String> arguments) throws InvalidArgumentException {
        LogControl control = ServiceLoader.load(LogControl.class, LogControl.class.getClassLoader())
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException("the node is embedded, and its application controls the logging"));
        if (!arguments.containsKey(AdminArgument.LOG_LEVEL.key())) {
            return control.levels();
        }
        AdminRequest request = AdminRequest.parse(AdminVerb.NODE_SET_LOG_LEVEL, arguments);
        return List.of(control.set(
                request.text(AdminArgument.LOGGER).orElse(LogControl.ROOT),
                request.required(AdminArgument.LOG_LEVEL),
                Duration.ofMillis(request.durationMs(AdminArgument.FOR).orElse(DEFAULT_MS))));
    }

    private static Map<String, String> row(LogControl.Level level) {
        Row row = new Row(AdminVerb.NODE_LOG_LEVELS)
                .set(AdminColumn.LOGGER, level.logger())
                .set(AdminColumn.LOG_LEVEL, level.level());
        level.until()
                .ifPresent(time -> row.set(
                        AdminColumn.UNTIL, time.truncatedTo(ChronoUnit.SECONDS).toString()));
        return row;
    }
}

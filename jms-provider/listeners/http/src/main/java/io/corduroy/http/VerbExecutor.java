package io.corduroy.http;

import io.corduroy.broker.access.Permissions;
import io.corduroy.http.RequestFields.Field;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.admin.DestinationSpelling;
import io.corduroy.protocol.admin.VerbSpec;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.server.admin.AdminAuthorizer.Caller;
import io.corduroy.server.admin.AdminService;
import io.corduroy.server.text.Printable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs administrative verbs through the node's administration service, which authorizes them. */
record VerbExecutor(AdminService service) {
    private static final Logger LOG = LoggerFactory.getLogger(VerbExecutor.class);
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    static final String DELAYED_LEFT = "delayed-left";
    static final int MAX_DETAILED_ROWS = 1_000;
    private static final int DETAILS_AT_ONCE = 32;
    private static final Map<AdminVerb, AdminVerb> DETAILS =
            Map.of(AdminVerb.QUEUE_LIST, AdminVerb.QUEUE_STAT, AdminVerb.TOPIC_LIST, AdminVerb.TOPIC_STAT);

    /** Only lists are paged: on a purge, {@code count} or {@code search} would look like a restriction. */
    static List<Field> queryFields(AdminVerb verb) {
        List<Field> fields = new ArrayList<>(verb.isList() ? RowPager.FIELDS : List.of());
        if (DETAILS.containsKey(verb)) {
            fields.add(new Field("details", "boolean", "Add the columns of the stat operation, for up to 1000 rows."));
            fields.add(new Field("internal", "boolean", "With false, omit outboxes and transfer queues."));
        }
        return fields;
    }

    /** Checks an operation that is not a verb, and throws if it is denied. */
    Permissions authorize(Caller caller, String operation, Function<Permissions, Optional<String>> rule) {
        PendingResult<Permissions> result = new PendingResult<>();
        service.authorize(caller, operation, rule, result);
        return result.await(TIMEOUT);
    }

    /** The same for a read that needs no quorum. */
    Permissions authorizeLocalRead(Caller caller, String operation, Function<Permissions, Optional<String>> rule) {
        PendingResult<Permissions> result = new PendingResult<>();
        service.authorizeLocalRead(caller, operation, rule, result);
        return result.await(TIMEOUT);
    }

    Map<String, Object> run(Caller caller, AdminVerb verb, Map<String, ?> body, Map<String, String> parameters) {
        RequestFields query = new RequestFields(parameters, queryFields(verb));
        RowPager paging = RowPager.of(query, VerbSpec.of(verb).columns());
        AdminVerb stat = query.chooses("details", "false", "true") ? DETAILS.get(verb) : null;
        if (stat != null && paging.count() > MAX_DETAILED_ROWS) {
            throw ApiException.invalid("with \"details\", \"count\" is at most " + MAX_DETAILED_ROWS);
        }
        boolean hidesInternal = query.chooses("internal", "true", "false");
        Map<String, String> arguments = new LinkedHashMap<>();
        body.forEach((name, value) -> arguments.put(name, RequestFields.scalar(name, value)));
        List<Map<String, String>> rows = rows(caller, verb, arguments).stream()
                .filter(paging::matches)
                .filter(row -> !hidesInternal || !isInternal(row.getOrDefault("name", "")))
                .toList();
        if (!verb.isReadOnly()) {
            warnOfSpellings(verb, arguments);
        }
        List<Map<String, String>> page = verb.isList() ? paging.page(rows) : rows;
        Map<String, Object> result =
                Json.object("total", rows.size(), "rows", stat == null ? page : withDetails(caller, stat, page));
        if (mayLeaveDelayed(verb)
                && arguments.size() == VerbSpec.of(verb).required().size()) {
            delayedIn(caller, new AdminRequest(verb, arguments).stat())
                    .ifPresent(count -> result.put(DELAYED_LEFT, count));
        }
        return result;
    }

    /** Only for a change that was made: the console repeats its reads, and a caller without rights must not fill the log. */
    private static void warnOfSpellings(AdminVerb verb, Map<String, String> arguments) {
        arguments.forEach((key, text) -> DestinationSpelling.ofArgument(verb, key, text)
                .ifPresent(warning -> LOG.warn("{} over HTTP: {}", verb.key(), Printable.line(warning))));
    }

    /** Whether a verb, applied to a whole queue, reports the delayed messages that remain there. */
    static boolean mayLeaveDelayed(AdminVerb verb) {
        return verb == AdminVerb.MESSAGE_PURGE || verb == AdminVerb.MESSAGE_MOVE;
    }

    private Optional<Long> delayedIn(Caller caller, AdminRequest stat) {
        try {
            return rows(caller, stat.verb(), stat.arguments()).stream()
                    .map(row -> Long.valueOf(row.getOrDefault(AdminColumn.DELAYED.key(), "0")))
                    .filter(count -> count > 0)
                    .findFirst();
        } catch (ApiException e) {
            return Optional.empty(); // the change is done, so the request must not fail
        }
    }

    List<Map<String, String>> rows(Caller caller, AdminVerb verb, Map<String, String> arguments) {
        return start(caller, verb, arguments).await(TIMEOUT);
    }

    List<Map<String, String>> withDetails(Caller caller, AdminVerb stat, List<Map<String, String>> page) {
        List<Map<String, String>> detailed = new ArrayList<>();
        for (int from = 0; from < page.size(); from += DETAILS_AT_ONCE) {
            detailed.addAll(details(caller, stat, page.subList(from, Math.min(page.size(), from + DETAILS_AT_ONCE))));
        }
        return detailed;
    }

    private List<Map<String, String>> details(Caller caller, AdminVerb stat, List<Map<String, String>> page) {
        List<PendingResult<List<Map<String, String>>>> pending = page.stream()
                .map(row -> start(caller, stat, Map.of("name", row.getOrDefault("name", ""))))
                .toList();
        List<Map<String, String>> detailed = new ArrayList<>(page);
        for (int i = 0; i < page.size(); i++) {
            try {
                detailed.set(i, pending.get(i).await(TIMEOUT).get(0));
            } catch (ApiException e) {
                if (e.status() != 403 && e.status() != 404) { // a forbidden or just deleted one keeps its short row
                    throw e;
                }
            }
        }
        return detailed;
    }

    private PendingResult<List<Map<String, String>>> start(
            Caller caller, AdminVerb verb, Map<String, String> arguments) {
        PendingResult<List<Map<String, String>>> result = new PendingResult<>();
        try {
            service.execute(caller, AdminRequest.parse(verb, arguments), result);
        } catch (InvalidArgumentException e) {
            throw ApiException.invalid(e.getMessage());
        }
        return result;
    }

    static boolean isInternal(String name) {
        return name.startsWith(DestinationName.OUTBOX_PREFIX) || name.startsWith("corduroy.transfer.");
    }
}

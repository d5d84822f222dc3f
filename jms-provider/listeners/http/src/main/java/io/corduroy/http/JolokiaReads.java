package io.corduroy.http;

import io.corduroy.http.transport.Request;
import io.corduroy.http.transport.Response;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.VerbSpec;
import io.corduroy.protocol.routing.NamePattern;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.admin.AdminAuthorizer.Caller;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/**
 * Responds to the Jolokia reads and searches of one HTTP request as ActiveMQ Classic and Artemis do, by running verbs as the caller. As
 * with Jolokia's agent, a failed read has its status in the body of a successful response.
 */
final class JolokiaReads {
    static final List<String> PATHS = List.of("/api/jolokia", "/console/jolokia");

    private static final int MAX_READS = 100;
    private static final int MAX_PATTERNS = 10;
    private static final int MAX_QUEUES = 10_000;
    private static final String HEALTH = "CurrentStatus";
    private static final String NO_ATTRIBUTE = "ATTRIBUTE_UNKNOWN";

    private final QueueDepths depths;
    private final Supplier<Optional<String>> notReady;
    private final Caller caller;
    private int patternsLeft = MAX_PATTERNS;
    private int queuesLeft = MAX_QUEUES;
    private int detailsLeft = VerbExecutor.MAX_DETAILED_ROWS;
    private long charactersLeft;

    /** Later reads fail with it, instead of each waiting for a leader. */
    private @Nullable ApiException outage;

    JolokiaReads(QueueDepths depths, Supplier<Optional<String>> notReady, Caller caller) {
        this.depths = depths;
        this.notReady = notReady;
        this.caller = caller;
        this.charactersLeft = depths.maxBytes() / 2;
    }

    /** What follows the agent's path; empty for other paths. */
    static Optional<String> restOf(String path) {
        return PATHS.stream()
                .filter(base -> path.equals(base) || path.startsWith(base + "/"))
                .map(base -> path.substring(base.length()))
                .findFirst();
    }

    /** @param json the body of a POST, or what the path of a GET says */
    Response respond(Request request, Object json) {
        if (!(json instanceof List<?> bulk)) {
            return Json.response(200, respond(json, request.query()), depths.maxBytes());
        }
        if (bulk.size() > MAX_READS) {
            throw ApiException.invalid("a request has at most " + MAX_READS + " reads");
        }
        List<Object> responses = new ArrayList<>();
        bulk.forEach(each -> responses.add(respond(each, request.query())));
        return Json.response(200, responses, depths.maxBytes());
    }

    private Map<String, Object> respond(Object json, Map<String, String> query) {
        Map<String, Object> response = Json.object("request", json);
        try {
            JolokiaRequest request = JolokiaRequest.of(json, query);
            response.put("value", request.search() ? search(request) : read(request));
            response.put("status", 200);
        } catch (ApiException e) {
            outage = e.status() >= 500 ? e : outage;
            response.put("error_type", errorTypeOf(e));
            response.put("error", String.valueOf(e.getMessage()));
            response.put("status", e.status());
        }
        response.put("timestamp", Instant.now().getEpochSecond());
        return response;
    }

    private static String errorTypeOf(ApiException failure) {
        return switch (failure.status()) {
            case 400, 413 -> "java.lang.IllegalArgumentException";
            case 403 -> "java.lang.SecurityException";
            case 404 ->
                failure.code().equals(NO_ATTRIBUTE)
                        ? "javax.management.AttributeNotFoundException"
                        : "javax.management.InstanceNotFoundException";
            default -> "java.lang.IllegalStateException";
        };
    }

    /** The names of the MBeans that the caller can read. As with Jolokia's agent, finding none is no error. */
    private List<String> search(JolokiaRequest request) {
        ObjectName pattern = request.name();
        Set<String> names = new LinkedHashSet<>();
        JolokiaDialect.healthFoundBy(pattern, request.canonical()).ifPresent(names::add);
        for (JolokiaDialect dialect : JolokiaDialect.searchedBy(pattern)) {
            if (outage != null) {
                throw outage;
            }
            for (Map<String, String> row : matching(request, dialect, List.of())) {
                if (dialect.isPattern(pattern) || dialect.queueOf(pattern).equals(row.get("name"))) {
                    names.add(nameOf(request, dialect, row));
                }
            }
        }
        return List.copyOf(names);
    }

    private Object read(JolokiaRequest request) {
        Optional<String> health = JolokiaDialect.healthOf(request.name(), request.canonical());
        if (health.isPresent()) {
            Map<String, Object> values = new LinkedHashMap<>();
            String status =
                    notReady.get().map(why -> "Getting Worried {" + why + "}").orElse("Good");
            attributesOf(request, List.of(HEALTH)).forEach(attribute -> values.put(attribute, status));
            return request.name().isPattern() ? Map.of(health.get(), values) : plain(request, values);
        }
        JolokiaDialect dialect = JolokiaDialect.of(request.name())
                .orElseThrow(() -> notFound("only queues and Classic's health can be read, not " + request.name()));
        Map<String, String> columns = new LinkedHashMap<>(dialect.columns());
        columns.keySet().retainAll(attributesOf(request, columns.keySet()));
        if (outage != null) {
            throw outage;
        }
        List<Map<String, String>> rows = dialect.isPattern(request.name())
                ? matching(request, dialect, columns.values())
                : List.of(depths.stat(caller, dialect.queueOf(request.name())));
        Map<String, Object> byName = new LinkedHashMap<>();
        for (Map<String, String> row : rows) {
            Map<String, Object> values = new LinkedHashMap<>();
            columns.forEach((attribute, column) -> values.put(attribute, dialect.valueOf(row, column)));
            if (!request.name().isPattern()) {
                return plain(request, values);
            }
            byName.put(nameOf(request, dialect, row), values);
        }
        if (byName.isEmpty()) {
            throw notFound("no queue matches " + request.name());
        }
        return byName;
    }

    /** Counts the name towards the size of the response. */
    private String nameOf(JolokiaRequest request, JolokiaDialect dialect, Map<String, String> row) {
        String name = dialect.nameOf(request.name(), row.getOrDefault("name", ""), request.canonical());
        charactersLeft -= name.length();
        require(charactersLeft >= 0, "the response is too large for this heap");
        return name;
    }

    private static Object plain(JolokiaRequest request, Map<String, Object> values) {
        return request.single() ? values.values().iterator().next() : values;
    }

    private static Collection<String> attributesOf(JolokiaRequest request, Collection<String> known) {
        List<String> found =
                request.attributes().stream().filter(known::contains).toList();
        boolean lenient =
                !found.isEmpty() && (request.ignoresErrors() || request.name().isPattern());
        if (found.size() < request.attributes().size() && !lenient) {
            throw new ApiException(404, NO_ATTRIBUTE, "no such attribute; these can be read: " + known);
        }
        return found.isEmpty() ? List.copyOf(known) : found;
    }

    private List<Map<String, String>> matching(
            JolokiaRequest request, JolokiaDialect dialect, Collection<String> columns) {
        require(--patternsLeft >= 0, "a request has at most " + MAX_PATTERNS + " patterns");
        NamePattern addresses = dialect.addressesOf(request.name());
        List<Map<String, String>> rows = depths.list(caller, dialect.queueOf(request.name())).stream()
                .filter(row -> addresses.matches(row.getOrDefault("name", "")))
                .toList();
        require(rows.size() <= queuesLeft, "a request reads at most " + MAX_QUEUES + " queues");
        queuesLeft -= rows.size();
        if (VerbSpec.of(AdminVerb.QUEUE_LIST).columns().containsAll(columns)) {
            return rows;
        }
        require(
                rows.size() <= detailsLeft,
                "a request reads the counters of at most " + VerbExecutor.MAX_DETAILED_ROWS + " queues");
        detailsLeft -= rows.size();
        return depths.commands().withDetails(caller, AdminVerb.QUEUE_STAT, rows).stream()
                .filter(row -> row.keySet().containsAll(columns)) // unless it was just deleted
                .toList();
    }

    private static void require(boolean condition, String limit) {
        if (!condition) {
            throw new ApiException(ErrorCode.MESSAGE_TOO_LARGE, limit + "; narrow the pattern");
        }
    }

    private static ApiException notFound(String text) {
        return new ApiException(ErrorCode.DESTINATION_UNKNOWN, text);
    }
}

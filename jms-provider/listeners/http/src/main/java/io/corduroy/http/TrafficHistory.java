package io.corduroy.http;

import io.corduroy.broker.access.VerbRules;
import io.corduroy.http.RequestFields.Field;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.server.admin.AdminAuthorizer;
import io.corduroy.server.admin.AdminAuthorizer.Caller;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Samples the totals and a bounded number of queues for the console's charts. One thread samples, and any thread reads. */
final class TrafficHistory {
    static final List<Field> FIELDS =
            List.of(new Field("queue", "string", "Name of a queue. Default: the totals of the cluster."));
    static final long INTERVAL_MS = 60_000;
    static final int MAX_QUEUES = 100;

    private static final Logger LOG = LoggerFactory.getLogger(TrafficHistory.class);
    private static final int MAX_VIEWED = 20;

    /** Like JMX, the sampler reads from within the process. Rights are checked when its samples are read. */
    private static final Caller SAMPLER = new Caller(AdminAuthorizer.Source.JMX, "", "");

    private final VerbExecutor commands;
    private final LongSupplier clockMs;

    // Guarded by this
    private final SampleRing totals = new SampleRing();
    private final Map<String, SampleRing> queues = new HashMap<>();
    private final Set<String> viewed = new LinkedHashSet<>();

    private record Candidate(Map<String, String> row, boolean viewed, long peakMessages, long consumers) {}

    TrafficHistory(VerbExecutor commands, LongSupplier clockMs) {
        this.commands = commands;
        this.clockMs = clockMs;
    }

    /** Needs the same rights as the present values. */
    Map<String, Object> read(Caller caller, Map<String, ?> body) {
        Optional<String> queue = new RequestFields(body, FIELDS).text("queue");
        try {
            AdminRequest stat = queue.isPresent()
                    ? AdminRequest.parse(AdminVerb.QUEUE_STAT, Map.of("name", queue.get()))
                    : AdminRequest.parse(AdminVerb.NODE_STAT, Map.of());
            commands.authorizeLocalRead(caller, "node.history", user -> VerbRules.denial(user, stat));
        } catch (InvalidArgumentException e) {
            throw ApiException.invalid(e.getMessage());
        }
        List<Map<String, String>> rows = rowsOf(queue);
        return Json.object("total", rows.size(), "rows", rows);
    }

    synchronized List<Map<String, String>> rowsOf(Optional<String> queue) {
        queue.ifPresent(viewed::remove);
        queue.ifPresent(viewed::add);
        if (viewed.size() > MAX_VIEWED) {
            viewed.remove(viewed.iterator().next());
        }
        SampleRing ring = queue.isPresent() ? queues.get(queue.get()) : totals;
        return ring == null ? List.of() : ring.rows(clockMs.getAsLong());
    }

    /** A failure leaves a gap. */
    void sample() {
        try {
            addTotals(commands.rows(SAMPLER, AdminVerb.NODE_STAT, Map.of()));
            addQueues(commands.withDetails(
                    SAMPLER, AdminVerb.QUEUE_STAT, choose(commands.rows(SAMPLER, AdminVerb.QUEUE_LIST, Map.of()))));
        } catch (RuntimeException e) {
            LOG.debug("no sample for the charts", e);
        }
    }

    private synchronized void addTotals(List<Map<String, String>> partitions) {
        totals.add(clockMs.getAsLong(), partitions);
    }

    private synchronized void addQueues(List<Map<String, String>> rows) {
        queues.keySet().retainAll(rows.stream().map(TrafficHistory::nameOf).toList());
        rows.forEach(row ->
                queues.computeIfAbsent(nameOf(row), name -> new SampleRing()).add(clockMs.getAsLong(), List.of(row)));
    }

    /** A queue keeps its place after its backlog has gone, because that is when an operator looks. */
    private synchronized List<Map<String, String>> choose(List<Map<String, String>> all) {
        return all.stream()
                .filter(row -> viewed.contains(nameOf(row))
                        || ("queue".equals(row.get("kind")) && !VerbExecutor.isInternal(nameOf(row))))
                .map(this::candidateOf)
                .sorted(Comparator.comparing(Candidate::viewed)
                        .thenComparingLong(Candidate::peakMessages)
                        .thenComparingLong(Candidate::consumers)
                        .reversed())
                .limit(MAX_QUEUES)
                .map(Candidate::row)
                .toList();
    }

    private Candidate candidateOf(Map<String, String> row) {
        SampleRing ring = queues.get(nameOf(row));
        return new Candidate(
                row,
                viewed.contains(nameOf(row)),
                Math.max(SampleRing.number(row, "messages"), ring == null ? 0 : ring.peakMessages()),
                SampleRing.number(row, "consumers"));
    }

    private static String nameOf(Map<String, String> row) {
        return row.getOrDefault("name", "");
    }
}

package io.corduroy.cli.cluster;

import io.corduroy.cli.cluster.ScalingAdvisor.Advice;
import io.corduroy.cli.command.Action;
import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.DurationArgument;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.output.OutputOption;
import io.corduroy.cli.output.TypedCells;
import io.corduroy.client.AdminConnection;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.server.text.Printable;
import jakarta.jms.JMSException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code corduroy cluster advise}. */
@Command(
        name = "advise",
        description = {
            "Measure what limits the throughput of a cluster or standalone server, and propose the next step.",
            "Run it under load. It changes nothing, and needs the monitor right."
        },
        footer = {"  corduroy cluster advise", "  corduroy cluster advise --for 1m --output json"})
final class ClusterAdvise extends Action.OnServer {
    private static final int ATTEMPTS = 3;
    private static final int LISTED_DESTINATIONS = 3;

    @Mixin
    private final OutputOption output = new OutputOption();

    @Option(
            names = "--for",
            paramLabel = "DURATION",
            defaultValue = "10s",
            description = "How long to measure; at least 1s. Default: ${DEFAULT-VALUE}.")
    private DurationArgument duration = DurationArgument.ZERO;

    @Override
    public Integer call() {
        if (duration.ms() < 1_000) {
            throw usageError("--for must be at least 1s");
        }
        return server.read(this::measure);
    }

    private int measure(AdminConnection connection) throws JMSException {
        LoadSample unused = sample(connection); // connects to every leader, which must not count as load
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            var queues = ask(connection, AdminVerb.QUEUE_LIST);
            LoadSample first = sample(connection);
            try {
                Thread.sleep(duration.ms());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CommandFailure(ExitCode.FAILED, "interrupted", e);
            }
            LoadSample second = sample(connection);
            if (second.continues(first)) {
                print(advisor(connection, first, second, queues).advise());
                return ExitCode.OK;
            }
        }
        throw new CommandFailure(
                ExitCode.FAILED,
                "a leader changed during each of " + ATTEMPTS + " measurements; see \"corduroy cluster problems\"");
    }

    private static LoadSample sample(AdminConnection connection) throws JMSException {
        return new LoadSample(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()), ask(connection, AdminVerb.NODE_STAT));
    }

    private static ScalingAdvisor advisor(
            AdminConnection connection, LoadSample first, LoadSample second, List<Map<String, String>> queuesBefore)
            throws JMSException {
        var producers = ask(connection, AdminVerb.PRODUCER_LIST);
        var destinations = new ArrayList<>(ask(connection, AdminVerb.QUEUE_LIST));
        destinations.addAll(ask(connection, AdminVerb.TOPIC_LIST));
        var nodes = ask(connection, AdminVerb.CLUSTER_STATUS);
        List<Map<String, String>> placement =
                nodes.size() > 1 ? ask(connection, AdminVerb.CLUSTER_PARTITIONS) : List.of();
        List<Integer> available = nodes.stream()
                .filter(row -> AdminColumn.PRESENCE.textIn(row).equals("here"))
                .map(row -> (int) AdminColumn.NODE.numberIn(row))
                .toList();
        return new ScalingAdvisor(
                second.since(
                        first,
                        placement,
                        LoadSample.busiest(producers, destinations, queuesBefore, second.atMs() - first.atMs())),
                available,
                nodes.stream()
                        .collect(Collectors.toMap(
                                row -> (int) AdminColumn.NODE.numberIn(row),
                                row -> LoadSample.words(row, AdminColumn.PROBLEMS)
                                        .toList())));
    }

    private static List<Map<String, String>> ask(AdminConnection connection, AdminVerb verb) throws JMSException {
        return connection.administer(verb, Map.of());
    }

    private void print(List<Advice> advice) {
        output.print(List.of(), advice.stream().map(this::row).toList(), spec);
        if (!output.isJson()) {
            PrintWriter out = out();
            out.println();
            out.println(Printable.line(advice.get(0).detail()));
            advice.get(0).remedy().lines().forEach(out::println);
            out.flush();
        }
    }

    private Map<String, Object> row(Advice advice) {
        LogLoad log = advice.log();
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("partition", log.partition());
        row.put("node", log.node());
        row.put("send-rate", rate(log.rates().sent()));
        row.put("ack-rate", rate(log.rates().acknowledged()));
        row.put("byte-rate", Math.round(log.rates().bytes()));
        row.put("fsync-rate", rate(log.rates().fsyncs()));
        row.put("loop-percent", percent(log.busy().loop()));
        row.put("disk-percent", percent(log.busy().disk()));
        row.put("limit", advice.limit().name().toLowerCase(Locale.ROOT).replace('_', '-'));
        row.put(
                "busiest",
                log.busiest().stream()
                        .limit(LISTED_DESTINATIONS)
                        .map(each -> each.kind() + ":" + each.name())
                        .collect(Collectors.joining(" ")));
        if (output.isJson()) {
            row.put("detail", advice.detail());
            row.put("remedy", advice.remedy());
        }
        return row;
    }

    private static Object rate(double perSecond) {
        return TypedCells.number(AdminColumn.formatRate(perSecond));
    }

    /** A flush counts when it ends, so a share can exceed 1. */
    private static long percent(double share) {
        return Math.min(100, Math.round(100 * share));
    }
}

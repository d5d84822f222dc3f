package io.corduroy.cli.admin;

import io.corduroy.cli.cluster.ClusterCheck;
import io.corduroy.cli.cluster.GrowthNotice;
import io.corduroy.cli.cluster.MovesWatch;
import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.ConnectionOptions;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.output.OutputOption;
import io.corduroy.cli.output.StaleWarning;
import io.corduroy.cli.output.TypedCells;
import io.corduroy.client.AdminConnection;
import io.corduroy.client.engine.routing.ForeignSelector;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.admin.KafkaTransactionName;
import io.corduroy.protocol.admin.VerbSpec;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.protocol.value.MessageAddress;
import io.corduroy.server.config.ValueType;
import io.corduroy.server.text.Printable;
import jakarta.jms.JMSException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** Runs one administrative verb with the command-line arguments. */
public final class VerbCommand implements Callable<Integer> {

    /** A table omits these columns unless the server fills them; JSON keeps every field. */
    private static final List<AdminColumn> OPTIONAL_COLUMNS = List.of(
            AdminColumn.BYTES,
            AdminColumn.SOURCES,
            AdminColumn.WARNINGS,
            AdminColumn.PASSWORD_USED,
            AdminColumn.PROBLEMS,
            AdminColumn.ZONE,
            AdminColumn.ZONE_RISK,
            AdminColumn.ZONES,
            AdminColumn.CRITICAL_ZONES,
            AdminColumn.LEADER_ZONE);

    final ConnectionOptions server = new ConnectionOptions();
    final OutputOption output = new OutputOption();

    @SuppressWarnings("NullAway.Init") // set by AdminCommands
    CommandSpec spec;

    public final AdminVerb verb;

    private final Map<String, String> fixed;

    private final VerbSpec verbSpec;

    /** @param fixed arguments that the command implies */
    VerbCommand(AdminVerb verb, Map<String, String> fixed) {
        this.fixed = fixed;
        this.verb = verb;
        this.verbSpec = VerbSpec.of(verb);
    }

    @Override
    public Integer call() {
        Map<String, String> arguments = arguments();
        try {
            ForeignSelector.inCommand(AdminRequest.parse(verb, arguments))
                    .text(AdminArgument.SELECTOR)
                    .ifPresent(selector -> arguments.put(AdminArgument.SELECTOR.key(), selector));
        } catch (InvalidArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
        ClusterCheck.validate(spec);
        ConnectionOptions.Work work = connection -> execute(connection, arguments);
        return verb.isReadOnly() ? server.read(work) : server.run(work);
    }

    private int execute(AdminConnection connection, Map<String, String> arguments) throws JMSException {
        AdminRequest request = new AdminRequest(verb, arguments);
        if (verb == AdminVerb.CLUSTER_GROW && !GrowthNotice.announce(connection, request, spec)) {
            return ExitCode.OK;
        }
        RewindPrompt.confirm(connection, request, spec);
        List<Map<String, String>> rows = new ArrayList<>(connection.administer(verb, arguments));
        if (MovesWatch.isOf(verb)) {
            new MovesWatch(connection, spec.commandLine().getErr()).await();
        }
        if (verbSpec.takesSettings() && arguments.size() > verbSpec.required().size()) {
            reportWarnings(connection, request);
        }
        if (verbSpec.columns().isEmpty()) {
            return ExitCode.OK;
        }
        if (rows.isEmpty() && verbSpec.required().contains(AdminArgument.BRANCH)) {
            String name = arguments.getOrDefault(AdminArgument.BRANCH.key(), "");
            String what = KafkaTransactionName.idIn(name).isPresent() ? "no open transaction " : "unknown XA branch ";
            throw new CommandFailure(ExitCode.NOT_FOUND, what + name + "; see \"corduroy transaction list\"");
        }
        if (verbSpec.destinationArgument().isEmpty() && verb != AdminVerb.MESSAGE_TRACE) {
            // each partition has sorted and limited only its own rows
            String first = verbSpec.columns().get(0);
            rows.sort(Comparator.comparing(row -> row.getOrDefault(first, "")));
            String limit = arguments.get(AdminArgument.LIMIT.key());
            rows = limit == null
                    ? rows
                    : rows.stream().limit(Long.parseLong(limit.strip())).toList();
        }
        print(rows);
        if (request.needsNoQuorum() && StaleWarning.print(connection, spec)) {
            return ExitCode.UNREACHABLE;
        }
        if (verb == AdminVerb.CLUSTER_STATUS) {
            ClusterCheck.run(spec, rows, connection);
        }
        reportDelayed(connection, request);
        return verb.isReadOnly() || "true".equals(arguments.get(AdminArgument.DRY_RUN.key()))
                ? ExitCode.OK
                : statusOf(request, rows);
    }

    /** A script must not go on as if a change were complete, for example by deleting the source of a move. */
    private int statusOf(AdminRequest request, List<Map<String, String>> rows) {
        for (Map<String, String> row : rows) {
            String detail = AdminColumn.DETAIL.textIn(row);
            if ("failed".equals(row.get(AdminColumn.CHANGE.key()))) {
                throw new CommandFailure(ExitCode.FAILED, "not all destinations were changed: " + detail);
            }
            if (detail.startsWith(AdminColumn.STOPPED)) {
                throw new CommandFailure(
                        ExitCode.CONFLICT,
                        row.get(AdminColumn.SKIPPED.key()) + " messages were not moved: "
                                + detail.substring(AdminColumn.STOPPED.length()));
            }
        }
        request.text(AdminArgument.MESSAGES).ifPresent(addresses -> {
            long named = Math.min(MessageAddress.parseAll(addresses).size(), request.limit());
            long left = named - AdminColumn.AFFECTED.sumOf(rows);
            if (left > 0) {
                throw new CommandFailure(
                        ExitCode.NOT_FOUND,
                        left
                                + " of the named messages were not taken: they are gone, in flight or excluded; see \"corduroy message peek\"");
            }
        });
        return ExitCode.OK;
    }

    /** Says which settings of a destination have no effect, or are capped. */
    private void reportWarnings(AdminConnection connection, AdminRequest request) {
        PrintWriter err = spec.commandLine().getErr();
        try {
            String warnings = AdminColumn.WARNINGS.textIn(stat(connection, request));
            if (!warnings.isEmpty()) {
                err.println("warning: " + Printable.line(warnings));
            }
        } catch (JMSException e) { // the change is done, so the command must not fail
            err.println(
                    "cannot tell whether all settings take effect: " + Printable.line(String.valueOf(e.getMessage())));
        }
    }

    /** A purge or move of a whole queue says so if it has left delayed messages. */
    private void reportDelayed(AdminConnection connection, AdminRequest request) {
        if ((verb != AdminVerb.MESSAGE_PURGE && verb != AdminVerb.MESSAGE_MOVE)
                || request.arguments().size() > verbSpec.required().size()) {
            return;
        }
        PrintWriter err = spec.commandLine().getErr();
        try {
            String count = stat(connection, request).getOrDefault(AdminColumn.DELAYED.key(), "0");
            if (!count.equals("0")) {
                err.println(count + " delayed messages remain; repeat the command with --delayed");
            }
        } catch (JMSException e) { // the change is done, so the command must not fail
            err.println("cannot tell whether delayed messages remain: " + e.getMessage());
        }
    }

    /** The statistics of the request's destination. */
    private static Map<String, String> stat(AdminConnection connection, AdminRequest request) throws JMSException {
        AdminRequest stat = request.stat();
        return connection.administer(stat.verb(), stat.arguments()).get(0);
    }

    private void print(List<Map<String, String>> rows) {
        List<String> columns = new ArrayList<>(verbSpec.columns());
        List<Map<String, String>> shown = new ArrayList<>();
        rows.forEach(row -> shown.add(new LinkedHashMap<>(row)));
        for (AdminColumn optional : OPTIONAL_COLUMNS) {
            String key = optional.key();
            if (!output.isJson()
                    && rows.stream().allMatch(row -> row.getOrDefault(key, "").isEmpty())) {
                columns.remove(key);
                shown.forEach(row -> row.remove(key));
            }
        }
        if (verb == AdminVerb.MESSAGE_MOVE
                && !output.isJson()
                && AdminColumn.DETAIL.textIn(rows.get(0)).isEmpty()) {
            columns.retainAll(List.of(AdminColumn.AFFECTED.key()));
            shown.forEach(row -> row.keySet().retainAll(columns));
        }
        output.print(columns, TypedCells.of(shown), spec);
    }

    /** Only the arguments that were given, so that the broker's defaults apply to the others. */
    private Map<String, String> arguments() {
        Map<String, String> arguments = new LinkedHashMap<>(fixed);
        for (int i = 0; i < verbSpec.required().size(); i++) {
            arguments.put(
                    verbSpec.required().get(i).key(),
                    value(spec.positionalParameters().get(i)));
        }
        for (OptionSpec option : spec.options()) {
            String key = option.longestName().substring(2);
            boolean typed = spec.commandLine().getParseResult().hasMatchedOption(option);
            if (typed && isArgument(key)) {
                arguments.put(key, value(option));
            }
        }
        if (verbSpec.takesSettings()) {
            for (DestinationSetting setting : DestinationSetting.values()) {
                arguments.computeIfPresent(setting.key(), (key, text) -> ValueType.canonical(setting, text));
            }
        }
        return arguments;
    }

    private boolean isArgument(String key) {
        boolean isSetting =
                verbSpec.takesSettings() && DestinationSetting.keys().contains(key);
        return isSetting
                || verbSpec.optional().stream()
                        .anyMatch(argument -> argument.key().equals(key));
    }

    private static String value(ArgSpec argument) {
        Object value = argument.getValue();
        return value == null ? "" : value.toString();
    }
}

package io.corduroy.cli.admin;

import io.corduroy.cli.cluster.ClusterCheck;
import io.corduroy.cli.cluster.GrowthNotice;
import io.corduroy.cli.command.CommandGroup;
import io.corduroy.cli.command.ConfirmationPrompt;
import io.corduroy.cli.message.StreamRead;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.VerbSpec;
import io.corduroy.protocol.destination.DestinationSetting;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/**
 * Derives a command from each administrative verb: {@code queue.create} becomes {@code corduroy queue create NAME
 * --max-deliveries 3}. Required arguments are positional, optional ones are options.
 */
public final class AdminCommands {

    private static final Map<String, String> GROUPS = Map.ofEntries(
            Map.entry("queue", "List, create, alter, delete and inspect queues."),
            Map.entry("topic", "List, create, alter, delete and inspect topics."),
            Map.entry("destination", "Apply changed rules to existing queues and topics."),
            Map.entry("stream", "Create, inspect and read streams; the topic commands list, alter and delete them."),
            Map.entry("subscription", "List, create, delete and inspect topic subscriptions."),
            Map.entry("transaction", "List transactions, resolve in-doubt XA branches and abort Kafka transactions."),
            Map.entry("acl", "Manage access rights, roles and per-user limits."),
            Map.entry("connection", "List and close client connections."),
            Map.entry("group", "List, describe, reset and delete Kafka consumer groups."),
            Map.entry("consumer", "List consumers and the messages they hold."),
            Map.entry("producer", "List who sends to each destination."),
            Map.entry("node", "Inspect and back up the server, and change its log level."));

    /** A command shows the lines that start with it. */
    private static final String EXAMPLES = """
            corduroy queue list --pattern 'orders.*'
            corduroy queue list --output json
            corduroy queue create orders --max-deliveries 3 --redelivery-delay 5s
            corduroy acl grant user:ada admin
            corduroy acl grant role:shop send,consume --on 'queue:orders.*'
            corduroy acl assign group:developers shop
            corduroy message retry DLQ --dry-run
            corduroy message retry DLQ --only-to orders
            corduroy queue rewind orders --to 15m --dry-run
            corduroy queue rewind orders --to earliest --yes
            corduroy queue fork orders orders.test --from 1h
            corduroy group reset billing earliest --topic orders --dry-run
            corduroy stream trim orders 2026-03-01T08:00:00Z --dry-run
            corduroy stream trim orders 1500 --stream-partition 2
            corduroy queue stat orders
            corduroy queue alter orders --unset max-deliveries,redelivery-delay
            corduroy destination apply-rules --dry-run
            corduroy destination apply-rules --pattern 'orders.*'
            corduroy queue delete orders --force
            corduroy message move DLQ orders --limit 100
            corduroy message purge orders --selector "country = 'NZ'"
            corduroy message deliver reminders --selector "campaign = 7"
            corduroy transaction commit 131077:0a1b:2c  # if its transaction manager is lost
            corduroy transaction rollback 131077:0a1b:2c
            corduroy transaction rollback kafka:billing-1
            corduroy cluster drain 2
            corduroy cluster drain 2 --undo  # after maintenance
            corduroy cluster move 3 --to 4,2,1
            corduroy cluster join 4  # when its server has been started
            corduroy cluster grow 6 --dry-run
            corduroy cluster leave 2
            corduroy cluster leave 2 --force  # accept fewer replicas
            corduroy cluster upgrade  # when all servers run the new release
            corduroy connection close-all --of-user billing --dry-run
            corduroy producer list --pattern orders
            corduroy topic bind orders billing --selector "region = 'EU'"
            corduroy topic bind orders billing --selector "region = 'US'" --replace
            corduroy topic unbind orders billing
            corduroy topic bindings --queue billing
            corduroy queue delete-idle 'test.*' 30d --dry-run
            corduroy topic delete-idle 'test.*' 30d --dry-run
            corduroy subscription delete-idle '*' 7d --with-messages --dry-run
            corduroy node set-log-level debug --logger io.corduroy.server --for 5m
            corduroy node set-log-level trace --logger io.corduroy.frames.amqp --for 1m
            corduroy node set-log-level reset --logger io.corduroy.server
            corduroy subscription create news archive --client-id ops
            """;

    private AdminCommands() {}

    /** Adds the commands that begin with the typed words. */
    public static void addTo(CommandLine root, List<String> typed) {
        for (AdminVerb verb : AdminVerb.values()) {
            String[] words = verb.key().split("\\.", 2);
            if (begins(typed, words) && !VerbSpec.of(verb).isOfUsers()) { // those also edit files
                group(root, words[0]).addSubcommand(words[1], new CommandLine(command(verb)));
            }
        }
        if (begins(typed, "stream")) {
            addStreamCommands(group(root, "stream"));
        }
        if (begins(typed, "backup")) { // operators look for it here
            root.addSubcommand("backup", new CommandLine(command(AdminVerb.NODE_BACKUP)));
        }
    }

    private static boolean begins(List<String> typed, String... words) {
        return typed.size() <= words.length && typed.equals(List.of(words).subList(0, typed.size()));
    }

    /** The group of that name, which is added without members if it is missing. */
    public static CommandLine group(CommandLine root, String name) {
        CommandLine known = root.getSubcommands().get(name);
        if (known != null) {
            return known;
        }
        CommandGroup missing = new CommandGroup();
        CommandSpec group = CommandSpec.wrapWithoutInspection(missing);
        missing.spec = group;
        group.name(name).mixinStandardHelpOptions(true);
        group.usageMessage().description(GROUPS.getOrDefault(name, "")).synopsisSubcommandLabel("COMMAND");
        CommandLine made = new CommandLine(group);
        root.addSubcommand(name, made);
        return made;
    }

    /** Adds the stream commands that have no verb of their own. */
    private static void addStreamCommands(CommandLine group) {
        CommandSpec create = command(AdminVerb.TOPIC_CREATE, Map.of(DestinationSetting.STREAM.key(), "true"));
        create.usageMessage()
                .description("Create a stream: a topic whose messages are retained and have offsets.")
                .footerHeading("%nExamples:%n")
                .footer(
                        "  corduroy stream create orders --partitions 4 --retention-time 30d",
                        "  corduroy stream create prices --compact true  # keeps the newest message of each key");
        group.addSubcommand("create", new CommandLine(create)).addSubcommand(new StreamRead());
    }

    private static List<String> examplesOf(AdminVerb verb) {
        String command = "corduroy " + verb.key().replace('.', ' ') + " ";
        return verb == AdminVerb.NODE_BACKUP
                ? List.of("corduroy backup monday", "corduroy server start --data DATA/backups/monday  # restore")
                : EXAMPLES.lines().filter(line -> line.startsWith(command)).toList();
    }

    private static CommandSpec command(AdminVerb verb) {
        return command(verb, Map.of());
    }

    private static CommandSpec command(AdminVerb verb, Map<String, String> fixed) {
        VerbCommand call = new VerbCommand(verb, fixed);
        CommandSpec spec = CommandSpec.wrapWithoutInspection(call);
        call.spec = spec;
        spec.mixinStandardHelpOptions(true);
        spec.usageMessage().description(verb.description());
        if (verb == AdminVerb.CLUSTER_STATUS) {
            ClusterCheck.addOptions(spec);
        }
        if (verb == AdminVerb.CLUSTER_GROW) {
            spec.addOption(GrowthNotice.option());
        }
        if (RewindPrompt.isFor(verb) || verb == AdminVerb.CLUSTER_GROW) {
            spec.addOption(ConfirmationPrompt.option());
        }
        List<AdminArgument> required = VerbSpec.of(verb).required();
        for (int i = 0; i < required.size(); i++) {
            AdminArgument argument = required.get(i);
            spec.addPositional(PositionalParamSpec.builder()
                    .index(String.valueOf(i))
                    .type(String.class)
                    .paramLabel(argument.key().toUpperCase(Locale.ROOT))
                    .description(argument.description())
                    .build());
        }
        for (AdminArgument argument : VerbSpec.of(verb).optional()) {
            OptionSpec.Builder option =
                    OptionSpec.builder("--" + argument.key()).description(argument.description());
            spec.addOption(
                    argument.isFlag()
                            ? option.type(boolean.class).build()
                            : option.type(String.class).paramLabel("VALUE").build());
        }
        if (VerbSpec.of(verb).takesSettings()) {
            for (DestinationSetting setting : DestinationSetting.values()) {
                if (fixed.containsKey(setting.key())) {
                    continue;
                }
                spec.addOption(OptionSpec.builder("--" + setting.key())
                        .type(String.class)
                        .paramLabel("VALUE")
                        .description(setting.description() + " Allowed: " + setting.allowed() + ".")
                        .build());
            }
        }
        spec.addMixin("server", CommandSpec.forAnnotatedObject(call.server));
        spec.addMixin("output", CommandSpec.forAnnotatedObject(call.output));
        List<String> examples = examplesOf(verb);
        if (!examples.isEmpty()) {
            spec.usageMessage()
                    .footerHeading("%nExamples:%n")
                    .footer(examples.stream().map(example -> "  " + example).toArray(String[]::new));
        }
        return spec;
    }
}

package io.corduroy.cli.server;

import io.corduroy.cli.command.Action;
import io.corduroy.cli.command.CommandGroup;
import io.corduroy.cli.command.ConfigSources;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.command.SettingKeys;
import io.corduroy.cli.command.Subcommand;
import io.corduroy.cli.output.JsonRows;
import io.corduroy.server.config.ConfigSchema;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.port.ExposureCheck;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code corduroy server}. */
@Command(
        name = "server",
        description = "Run a server, or print its configuration.",
        subcommands = {
            ServerCommand.Config.class,
            ServerCommand.Schema.class,
            ServerStart.class,
            ServerArchive.class,
            ServerMarkRestored.class,
            ServerSplit.class
        })
public final class ServerCommand extends CommandGroup {

    /** The configuration options of {@code server start} and {@code server config}. */
    public static final class ConfigOptions {

        @Option(
                names = "--config",
                paramLabel = "FILE",
                description = "Configuration file, or - for standard input; \"corduroy server config\" prints one.")
        private Optional<Path> file = Optional.empty();

        @Option(names = "--data", paramLabel = "DIR", description = "Data directory, created if missing (node.data).")
        private Optional<String> data = Optional.empty();

        @Option(
                names = "--listen",
                paramLabel = "HOST:PORT",
                description = "Bind address for clients (listen.address); port 0 picks a free port.")
        private Optional<String> listen = Optional.empty();

        @Option(
                names = "--set",
                completionCandidates = SettingKeys.class,
                paramLabel = "KEY=VALUE",
                description = "Override a setting, such as log.durability=os; repeatable.")
        private List<String> assignments = List.of();

        public ConfigSources sources() {
            return new ConfigSources(file, data, listen, assignments);
        }
    }

    /** {@code corduroy server schema}. */
    @Command(
            name = "schema",
            description =
                    "Print the JSON Schema of the configuration file, with which an editor completes and checks its keys.",
            footer = "  corduroy server schema > corduroy.schema.json")
    static final class Schema extends Action {
        @Override
        public Integer call() {
            say(JsonRows.object(ConfigSchema.create()));
            return ExitCode.OK;
        }
    }

    /** {@code corduroy server config}. */
    @Command(
            name = "config",
            description = {
                "Print the configuration as a commented YAML file.",
                "Shows the values that \"server start\" would use with the same options and environment. Secrets are masked.",
                "Exits with status 2 if the settings have a mistake, or would leave a port open without saying so."
            },
            mixinStandardHelpOptions = true,
            footerHeading = "%nExamples:%n",
            footer = {
                "  corduroy server config > corduroy.yaml",
                "  corduroy server config --config corduroy.yaml --set log.durability=os"
            })
    static final class Config extends Subcommand implements Runnable {

        @Mixin
        private final ConfigOptions options = new ConfigOptions();

        @Option(names = "--show-secrets", description = "Print passwords and secrets instead of masking them.")
        private boolean showSecrets;

        @Override
        public void run() {
            NodeConfig config = options.sources().read();
            out().print(showSecrets ? config.toYaml() : config.toMaskedYaml());
            out().flush();
            ExposureCheck.check(config);
        }
    }
}

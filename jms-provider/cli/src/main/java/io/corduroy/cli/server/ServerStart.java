package io.corduroy.cli.server;

import io.corduroy.cli.command.Action;
import io.corduroy.cli.command.ConfigSources;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options and help of {@code corduroy server start}; {@link ServerRun} executes it. */
@Command(
        name = "start",
        description =
                "Run a server in the foreground. SIGTERM or Ctrl-C shuts it down cleanly. Once it accepts connections, it"
                        + " prints one line on standard output: \"ready URL\". Logs go to standard error.",
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            "0:Clean shutdown.",
            "1:Startup failed (address in use, directory not writable), or all partitions went offline.",
            "2:Invalid usage or configuration; nothing was changed.",
            "4:The data directory is locked by another process.",
            "6:A log is corrupted; the error gives the position and the next step."
        },
        footer = {
            "  corduroy server start --data /var/lib/corduroy",
            "  corduroy server start --config /etc/corduroy.yaml --set log.durability=os",
            "  corduroy server start --in-memory --listen 127.0.0.1:0"
        })
final class ServerStart extends Action {

    @Mixin
    private final ServerCommand.ConfigOptions options = new ServerCommand.ConfigOptions();

    @Option(names = "--in-memory", description = "Run without a data directory; all messages are lost on exit.")
    private boolean inMemory;

    @Override
    public Integer call() {
        return new ServerRun(sources(), inMemory).run(out());
    }

    ConfigSources sources() {
        return options.sources();
    }
}

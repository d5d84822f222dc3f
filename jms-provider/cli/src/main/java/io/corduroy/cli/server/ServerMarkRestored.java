package io.corduroy.cli.server;

import io.corduroy.cli.command.Action;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.command.OfflineDirectoryOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code corduroy server mark-restored}. */
@Command(
        name = "mark-restored",
        description = {
            "Declare that a standalone server's directory is an earlier copy, such as a disk snapshot.",
            "The next start then refuses connections from before, which could acknowledge new messages by reused"
                    + " numbers. A directory written by \"corduroy backup\" does not need this."
        },
        footer = {"  corduroy server mark-restored --data /var/lib/corduroy"})
final class ServerMarkRestored extends Action {

    @Mixin
    private final OfflineDirectoryOptions directory = new OfflineDirectoryOptions();

    @Override
    public Integer call() {
        directory.with(node -> {
            node.markRestored();
            say(node.location() + " is marked as restored. Start the server as usual.");
        });
        return ExitCode.OK;
    }
}

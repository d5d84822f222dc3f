package io.corduroy.cli.command;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** A command that returns an exit code, and whose footer lists examples. */
@Command(mixinStandardHelpOptions = true, footerHeading = "%nExamples:%n")
public abstract class Action extends Subcommand implements Callable<Integer> {
    /** One that connects to a server. */
    public abstract static class OnServer extends Action {
        @Mixin
        public final ConnectionOptions server = new ConnectionOptions();
    }
}

package io.corduroy.cli.command;

import java.io.PrintWriter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command with access to its picocli model, which has the output streams. */
public abstract class Subcommand {
    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    public CommandSpec spec;

    protected final PrintWriter out() {
        return spec.commandLine().getOut();
    }

    protected final PrintWriter err() {
        return spec.commandLine().getErr();
    }

    /** Prints a line on standard output, and flushes it. */
    protected final void say(String line) {
        out().println(line);
        out().flush();
    }

    /** The exception for arguments that picocli accepts and the command does not. */
    protected final ParameterException usageError(String text) {
        return new ParameterException(spec.commandLine(), text);
    }
}

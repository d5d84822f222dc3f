package io.corduroy.cli.command;

import io.corduroy.server.text.Printable;
import picocli.CommandLine;

/** A line on standard error about input that is valid, but probably not what was meant. */
public final class Warning {
    private Warning() {}

    public static void print(CommandLine command, String warning) {
        command.getErr().println("warning: " + Printable.line(warning));
        command.getErr().flush();
    }
}

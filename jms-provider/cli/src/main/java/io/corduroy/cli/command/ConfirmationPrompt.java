package io.corduroy.cli.command;

import io.corduroy.cli.output.Terminal;
import java.io.Console;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Asks before a change that cannot be undone. */
public final class ConfirmationPrompt {
    private static final String YES = "--yes";

    private ConfirmationPrompt() {}

    public static OptionSpec option() {
        return OptionSpec.builder("-y", YES)
                .type(boolean.class)
                .description("Do not ask for confirmation. Required without a terminal.")
                .build();
    }

    public static boolean isGiven(CommandSpec spec) {
        return spec.commandLine().getParseResult().matchedOptionValue(YES, false);
    }

    /** Returns if the user agrees. */
    public static void ask(String effect, String verb) {
        Console console = Terminal.console()
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.USAGE, effect + "; nothing was changed. Add " + YES + " to " + verb));
        if (!String.valueOf(console.readLine("%s. %s? [y/N] ", capitalized(effect), capitalized(verb)))
                .strip()
                .matches("(?i)y|yes")) {
            throw new CommandFailure(ExitCode.FAILED, "canceled; nothing was changed");
        }
    }

    private static String capitalized(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}

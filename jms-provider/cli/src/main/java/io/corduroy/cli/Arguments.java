package io.corduroy.cli;

import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.ExitCode;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Keeps a command from running with arguments that the JVM or picocli has changed. */
final class Arguments {

    private static final char REPLACEMENT = 0xFFFD;

    private Arguments() {}

    /** The JVM decodes arguments by the locale, and silently replaces the bytes that it cannot decode. */
    static void requireDecoded(String[] arguments) {
        for (int i = 0; i < arguments.length; i++) {
            if (arguments[i].indexOf(REPLACEMENT) >= 0) {
                throw new CommandFailure(
                        ExitCode.USAGE, "argument " + (i + 1) + " cannot be decoded; use UTF-8 and set LC_ALL=C.UTF-8");
            }
        }
    }

    /** Escapes option values that begin with an at sign, which picocli would take for argument files. */
    static String[] withLiteralValues(CommandLine root, String[] arguments) {
        String[] escaped = arguments.clone();
        for (int i = 1; i < escaped.length; i++) {
            if (arguments[i].startsWith("@") && takesValue(root, arguments[i - 1])) {
                escaped[i] = "@" + arguments[i];
            }
        }
        return escaped;
    }

    private static boolean takesValue(CommandLine command, String name) {
        OptionSpec option = command.getCommandSpec().optionsMap().get(name);
        return (option != null && option.arity().max() > 0)
                || command.getSubcommands().values().stream().anyMatch(subcommand -> takesValue(subcommand, name));
    }
}

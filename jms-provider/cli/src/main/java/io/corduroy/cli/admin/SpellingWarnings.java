package io.corduroy.cli.admin;

import io.corduroy.cli.command.DestinationArgument;
import io.corduroy.cli.command.Warning;
import io.corduroy.cli.message.StreamRead;
import io.corduroy.protocol.admin.DestinationSpelling;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Warns about arguments that name a destination other than the one that was probably meant. */
public final class SpellingWarnings {

    private SpellingWarnings() {}

    /** Checks the innermost command. */
    public static void check(ParseResult root) {
        ParseResult parsed = root;
        while (parsed.hasSubcommand()) {
            parsed = parsed.subcommand();
        }
        CommandLine command = parsed.commandSpec().commandLine();
        for (ArgSpec argument : parsed.matchedArgs()) {
            for (String text : argument.originalStringValues()) {
                warningOf(command.getCommand(), argument, text).ifPresent(warning -> Warning.print(command, warning));
            }
        }
    }

    private static Optional<String> warningOf(Object command, ArgSpec argument, String text) {
        String key = argument instanceof OptionSpec option
                ? option.longestName().replaceFirst("^-+", "")
                : argument.paramLabel().toLowerCase(Locale.ROOT);
        if (command instanceof VerbCommand call) {
            return DestinationSpelling.ofArgument(call.verb, key, text);
        }
        if (Stream.of(argument.auxiliaryTypes()).anyMatch(DestinationArgument.class::equals)) {
            return DestinationSpelling.ofDestination(key, text);
        }
        return command instanceof StreamRead && argument.isPositional()
                ? DestinationSpelling.ofName(key, text)
                : Optional.empty();
    }
}

package io.corduroy.cli;

import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Keeps arguments as they were typed, where the JVM or picocli would change them. */
final class Arguments {

    private static final char REPLACEMENT = 0xFFFD;

    private Arguments() {}

    /**
     * Decodes as UTF-8 the arguments that the JVM could not decode. Without a locale it replaces every non-ASCII byte.
     *
     * @throws CommandFailure if the original bytes are unavailable or are not UTF-8
     */
    static String[] decoded(String[] arguments) {
        String[] decoded = arguments.clone();
        for (int i = 0; i < decoded.length; i++) {
            if (decoded[i].indexOf(REPLACEMENT) >= 0) {
                decoded[i] = original(arguments, i);
            }
        }
        return decoded;
    }

    private static String original(String[] arguments, int index) {
        String problem = "argument " + (index + 1) + " cannot be decoded; use UTF-8 and set LC_ALL=C.UTF-8";
        try {
            // ISO 8859-1 preserves the bytes. Each argument ends with NUL, and the program's come last.
            String all = Files.readString(Path.of("/proc/self/cmdline"), StandardCharsets.ISO_8859_1);
            List<String> raw = List.of(all.split("\0", -1));
            int position = raw.size() - 1 - arguments.length + index;
            if (position < 0 || !asciiPart(raw.get(position)).equals(asciiPart(arguments[index]))) {
                throw new CommandFailure(ExitCode.USAGE, problem);
            }
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(StandardCharsets.ISO_8859_1.encode(raw.get(position)))
                    .toString();
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.USAGE, problem, e);
        }
    }

    private static String asciiPart(String text) {
        return text.replaceAll("\\P{ASCII}", "");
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

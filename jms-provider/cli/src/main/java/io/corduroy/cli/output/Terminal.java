package io.corduroy.cli.output;

import java.io.Console;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The process's standard streams, in UTF-8 whatever the locale. */
public final class Terminal {

    private Terminal() {}

    /** Standard output; {@link PrintWriter#checkError()} reports a closed pipe or a full device. */
    public static PrintWriter out() {
        return new StandardOutput();
    }

    public static PrintWriter err() {
        return new PrintWriter(System.err, true, StandardCharsets.UTF_8);
    }

    /** The interactive console. Since Java 22 a console may exist without a terminal, which only a newer method reveals. */
    @SuppressWarnings("SystemConsoleNull")
    public static Optional<Console> console() {
        Console console = System.console();
        if (console == null) {
            return Optional.empty();
        }
        try {
            boolean isTerminal = (boolean) Console.class.getMethod("isTerminal").invoke(console);
            return isTerminal ? Optional.of(console) : Optional.empty();
        } catch (ReflectiveOperationException e) {
            return Optional.of(console); // Java 17 has a console only at a terminal
        }
    }
}

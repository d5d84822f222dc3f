package io.corduroy.cli;

import java.io.PrintWriter;
import java.io.StringWriter;

/** A run of the command in this process, whose log the test can read. */
public record InProcessCommand(int status, String output) {
    public static InProcessCommand run(String... arguments) {
        StringWriter output = new StringWriter();
        int status = Main.commandLine(arguments)
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(arguments);
        return new InProcessCommand(status, output.toString());
    }
}

package io.corduroy.cli.command;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;

/** An argument that names a file, or with {@code -} standard input or output. */
public final class FileArgument {

    static final String STANDARD_INPUT = "standard input";

    private FileArgument() {}

    public static boolean isStandard(Path argument) {
        return argument.toString().equals("-");
    }

    /** Runs work on a file that can be read repeatedly. Standard input is first copied to a private temporary file. */
    public static <T> T withInput(Path argument, Function<Path, T> work) {
        if (!isStandard(argument)) {
            return work.apply(argument);
        }
        try {
            Path copy = Files.createTempFile("corduroy-standard-input-", "");
            copy.toFile().deleteOnExit(); // after a signal
            try {
                try (OutputStream out = Files.newOutputStream(copy)) {
                    System.in.transferTo(out);
                }
                return work.apply(copy);
            } finally {
                Files.deleteIfExists(copy);
            }
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "cannot keep standard input in a temporary file: " + e, e);
        }
    }

    /** Standard output for bytes. Unlike {@link System#out} it throws if a write fails. Closing it has no effect. */
    public static OutputStream standardOutput() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                System.out.write(bytes, offset, length);
                if (System.out.checkError()) { // flushes first
                    throw new IOException("cannot write to standard output (closed pipe or full device)");
                }
            }
        };
    }
}

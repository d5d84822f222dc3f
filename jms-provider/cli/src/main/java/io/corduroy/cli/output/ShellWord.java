package io.corduroy.cli.output;

/** Quotes a text for a POSIX shell. */
public final class ShellWord {
    private ShellWord() {}

    /** The text itself if it needs no quotes. */
    public static String of(String text) {
        return text.matches("[\\w./:+-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}

package io.corduroy.server.text;

import io.corduroy.transport.text.TextInput;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.StringJoiner;

/** Reads the lines of a {@link TextInput}. An error names its line, and comes after all earlier lines were returned. */
public final class TextLines {

    /** Maximum length of a line. */
    public static final int MAX_LINE_CHARS = 256 << 20;

    /**
     * Replaces invalid bytes, because a decoder that throws would lose the valid lines in its buffer. Valid input never
     * decodes to half a surrogate pair.
     */
    private static final char INVALID = Character.MIN_LOW_SURROGATE;

    private final BufferedReader in;
    private final String source;
    private final Charset charset;
    private long lineNumber;
    private long charsReadForLine;

    /** The input is not valid text. The message names the source and the line. */
    public static final class InvalidTextException extends IOException {
        private InvalidTextException(String message) {
            super(message);
        }
    }

    /**
     * Reads from a stream, which the caller closes.
     *
     * @param source names the input in error messages
     */
    public TextLines(InputStream bytes, String source) throws IOException {
        TextInput text = TextInput.of(bytes);
        this.source = source;
        this.charset = text.charset().orElse(StandardCharsets.UTF_8);
        CharsetDecoder decoder =
                charset.newDecoder().onMalformedInput(CodingErrorAction.REPLACE).replaceWith(String.valueOf(INVALID));
        this.in = new BufferedReader(new InputStreamReader(text.bytes(), decoder) {
            /** Ends an endless line, which {@code readLine} would collect until the heap is full. */
            @Override
            public int read(char[] target, int offset, int length) throws IOException {
                if (charsReadForLine > MAX_LINE_CHARS) {
                    throw invalid("is longer than " + MAX_LINE_CHARS + " characters");
                }
                int count = super.read(target, offset, length);
                charsReadForLine += count;
                return count;
            }
        });
    }

    /** The lines of a file, joined by line feeds. */
    public static String read(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return read(in, file.toString());
        }
    }

    /** The lines of a stream, joined by line feeds. */
    public static String read(InputStream in, String source) throws IOException {
        TextLines reader = new TextLines(in, source);
        StringJoiner text = new StringJoiner("\n");
        for (Optional<String> line = reader.next(); line.isPresent(); line = reader.next()) {
            text.add(line.get());
        }
        return text.toString();
    }

    /** The next line without its LF, CRLF or CR; empty at the end of the input. */
    public Optional<String> next() throws IOException {
        lineNumber++;
        charsReadForLine = 0;
        String line = in.readLine();
        // Binary input can be valid UTF-8, so a NUL in the first line is refused too.
        if (line != null && line.codePoints().anyMatch(each -> each == INVALID || (each == 0 && lineNumber == 1))) {
            throw invalid("is not " + charset + "; convert the input to UTF-8");
        }
        return Optional.ofNullable(line);
    }

    /** Whether input beyond the last line's terminator has already arrived. */
    public boolean ready() throws IOException {
        return in.ready();
    }

    private InvalidTextException invalid(String problem) {
        return new InvalidTextException(source + ": line " + lineNumber + " " + problem);
    }
}

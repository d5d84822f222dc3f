package io.corduroy.server.text;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads lines of UTF-8, or of UTF-16 with a byte order mark, whatever the locale. Lines end with LF, CRLF or CR. Each line is decoded
 * separately, so that an error names its line and all earlier lines have been returned.
 */
public final class TextLines {

    /** Maximum length of a line. */
    public static final int MAX_LINE_BYTES = 256 << 20;

    private final InputStream in;
    private final String source;
    private Charset charset = StandardCharsets.UTF_8;
    private long lineNumber;
    private boolean afterCarriageReturn;

    /** The input is not valid text. The message names the source and the line. */
    public static final class InvalidTextException extends IOException {
        private InvalidTextException(String message) {
            super(message);
        }
    }

    /**
     * Reads from a stream, which the caller closes.
     *
     * @param in the bytes
     * @param source names the input in error messages
     */
    public TextLines(InputStream in, String source) {
        this.in = new BufferedInputStream(in);
        this.source = source;
    }

    /** All lines of a file. */
    public static List<String> read(Path file) throws IOException {
        TextLines reader = new TextLines(new ByteArrayInputStream(Files.readAllBytes(file)), file.toString());
        List<String> lines = new ArrayList<>();
        for (Optional<String> line = reader.next(); line.isPresent(); line = reader.next()) {
            lines.add(line.get());
        }
        return lines;
    }

    /** The next line without its terminator; empty at the end of the input. */
    public Optional<String> next() throws IOException {
        if (lineNumber++ == 0) {
            readByteOrderMark();
        }
        int unit = readCodeUnit();
        if (afterCarriageReturn && unit == '\n') {
            unit = readCodeUnit();
        }
        if (unit < 0) {
            return Optional.empty();
        }
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (; unit >= 0 && unit != '\n' && unit != '\r'; unit = readCodeUnit()) {
            if (line.size() >= MAX_LINE_BYTES) {
                throw invalid("is longer than " + MAX_LINE_BYTES + " bytes");
            }
            if (!isUtf8()) {
                line.write(unit >> 8);
            }
            line.write(unit);
        }
        afterCarriageReturn = unit == '\r';
        return Optional.of(decode(line.toByteArray()));
    }

    /** Whether input beyond the last line's terminator has already arrived. */
    public boolean ready() throws IOException {
        int lineFeedBytes = isUtf8() ? 1 : 2;
        return in.available() > (afterCarriageReturn ? lineFeedBytes : 0);
    }

    private String decode(byte[] line) throws InvalidTextException {
        // ASCII in UTF-16 without a byte order mark is also valid UTF-8, with a NUL beside each character.
        if (lineNumber == 1 && isUtf8() && line.length > 1 && (line[0] == 0 || line[1] == 0)) {
            throw wrongEncoding();
        }
        try {
            return (isUtf8() ? charset : StandardCharsets.UTF_16BE)
                    .newDecoder()
                    .decode(ByteBuffer.wrap(line))
                    .toString();
        } catch (CharacterCodingException e) {
            throw wrongEncoding();
        }
    }

    private void readByteOrderMark() throws IOException {
        in.mark(3);
        int first = in.read();
        if (first == 0xFF && in.read() == 0xFE) {
            charset = StandardCharsets.UTF_16LE;
        } else if (first == 0xFE && in.read() == 0xFF) {
            charset = StandardCharsets.UTF_16BE;
        } else if (first != 0xEF || in.read() != 0xBB || in.read() != 0xBF) {
            in.reset();
        }
    }

    private int readCodeUnit() throws IOException {
        int first = in.read();
        if (first < 0 || isUtf8()) {
            return first;
        }
        int second = in.read();
        if (second < 0) {
            throw wrongEncoding();
        }
        return charset.equals(StandardCharsets.UTF_16BE) ? (first << 8) | second : (second << 8) | first;
    }

    private boolean isUtf8() {
        return charset.equals(StandardCharsets.UTF_8);
    }

    private InvalidTextException wrongEncoding() {
        return invalid("is not " + charset + "; convert the input to UTF-8");
    }

    private InvalidTextException invalid(String problem) {
        return new InvalidTextException(source + ": line " + lineNumber + " " + problem);
    }
}

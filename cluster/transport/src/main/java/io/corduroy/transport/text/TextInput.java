package io.corduroy.transport.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/**
 * A stream of text, whose byte order mark Commons IO has read. See {@code decisions/0005-commons-io.md}.
 *
 * @param bytes what follows the mark
 * @param charset the encoding that the mark names; empty without a mark
 */
public record TextInput(InputStream bytes, Optional<Charset> charset) {

    /** Reads the start of a stream, which the caller closes. */
    @SuppressWarnings("deprecation") // the builder needs Commons IO 2.12, and an application may bring an older one
    public static TextInput of(InputStream in) throws IOException {
        InputStream bytes = new BufferedInputStream(in);
        bytes.mark(ByteOrderMark.UTF_8.length());
        ByteOrderMark mark = new BOMInputStream(
                        firstLineOf(bytes), ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
                .getBOM();
        bytes.reset();
        bytes.skipNBytes(mark == null ? 0 : mark.length());
        return new TextInput(bytes, Optional.ofNullable(mark).map(found -> Charset.forName(found.getCharsetName())));
    }

    /** Commons IO reads ahead, and would hold back a short first line of a pipe until more input arrives. */
    @SuppressWarnings("InputStreamSlowMultibyteRead") // at most three bytes are read
    private static InputStream firstLineOf(InputStream in) {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                int next = in.read();
                return next == '\n' || next == '\r' ? -1 : next;
            }
        };
    }

    /**
     * Decodes bytes, with the replacement character for invalid ones.
     *
     * @param unmarked the encoding of text without a byte order mark
     */
    public static String decode(byte[] content, Charset unmarked) throws IOException {
        TextInput input = of(new ByteArrayInputStream(content));
        return new String(input.bytes.readAllBytes(), input.charset.orElse(unmarked));
    }

    /** Reads a password, token or key without the white space around it; empty if the file is too large or is not text. */
    public static Optional<String> readSecret(Path file, int maxBytes) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(maxBytes + 1);
            StringWriter text = new StringWriter();
            of(new ByteArrayInputStream(content)).reader().transferTo(text);
            return Optional.of(text.toString().strip())
                    .filter(secret -> content.length <= maxBytes && secret.indexOf(0) < 0);
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }

    /** Reads UTF-8 unless the mark names another encoding. Invalid bytes cause a {@link CharacterCodingException}. */
    public Reader reader() {
        return new InputStreamReader(bytes, charset.orElse(UTF_8).newDecoder());
    }
}

package io.corduroy.server.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.login.PasswordHash;
import io.corduroy.server.login.Users;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextLinesTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void byteOrderMarkAndLineEndsAreNotContent(String encoding) throws IOException {
        assertThat(TextLines.read(file("\uFEFFZoë\r\n\r\nĊ🚀\rlast\n", encoding)))
                .isEqualTo("Zoë\n\nĊ🚀\nlast");
        assertThat(TextLines.read(file("\uFEFF", encoding))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ISO-8859-1,2", "UTF-16LE,1", "UTF-16BE,1"})
    void otherEncodingsAreRejectedWithTheLine(String encoding, int line) throws IOException {
        Path file = file("node:\n# Zoë\n", encoding);

        assertThatThrownBy(() -> NodeConfig.read(file))
                .hasMessageStartingWith(file + ": line " + line + " is not UTF-8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "# staff: two\r\n"})
    void usersFileMayBeginWithAByteOrderMark(String comment) throws IOException {
        String hash = PasswordHash.of("secret", 1, new SecureRandom()).toText();

        Users users = Users.read(file("\uFEFF" + comment + "ann:" + hash + "\r\nben : " + hash, "UTF-8"));

        assertThat(users.names()).containsExactly("ann", "ben");
    }

    @Test
    void aPendingLineFeedIsNotMoreInput() throws IOException {
        TextLines lines =
                new TextLines(new ByteArrayInputStream("a\r\nb\r\n".getBytes(StandardCharsets.UTF_8)), "test");

        assertThat(lines.next()).contains("a");
        assertThat(lines.ready()).isTrue();
        assertThat(lines.next()).contains("b");
        assertThat(lines.ready()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"'',UTF-8", "y,UTF-8", "42,UTF-8", "421,UTF-8", "\uFEFF,UTF-8", "\uFEFFy,UTF-16LE", "\uFEFFy,UTF-16BE"})
    void aLineIsReturnedWithoutWaitingForMoreInput(String line, String encoding) throws IOException {
        InputStream openPipe = new InputStream() {
            @Override
            public int read() {
                throw new AssertionError("waited for input beyond the first line");
            }

            @Override
            public int read(byte[] target, int offset, int length) {
                return read();
            }
        };
        InputStream typed = new ByteArrayInputStream((line + "\n").getBytes(Charset.forName(encoding)));

        assertThat(new TextLines(new SequenceInputStream(typed, openPipe), "test").next())
                .contains(line.replace("\uFEFF", ""));
    }

    @Test
    void theLinesBeforeAnInvalidOneAreReturned() throws IOException {
        String valid = "\uFFFD \uD800\uDC00";
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes((valid + "\n").repeat(5_000).getBytes(StandardCharsets.UTF_8));
        bytes.writeBytes("é\n".getBytes(StandardCharsets.ISO_8859_1));
        TextLines lines = new TextLines(new ByteArrayInputStream(bytes.toByteArray()), "test");

        for (int i = 0; i < 5_000; i++) {
            assertThat(lines.next()).contains(valid);
        }
        assertThatThrownBy(lines::next).hasMessageStartingWith("test: line 5001 is not UTF-8");
    }

    private Path file(String text, String encoding) throws IOException {
        return Files.writeString(directory.resolve("input"), text, Charset.forName(encoding));
    }
}

package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.cli.transfer.ExportReader;
import io.corduroy.cli.transfer.ExportWriter;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
@Tag("slow")
class ExportImportTest extends TransferFixture {
    @Test
    void theXmlExportOfArtemisIsRecognized() throws IOException {
        Path file = Files.writeString(directory.resolve("export.xml"), "<?xml version=\"1.0\"?>\n<activemq-journal/>");

        assertThat(run(2, "message", "import", "xml", file)).contains("it is XML", "migrate --all");
    }

    private static final Path GOLDEN = Path.of("src/test/resources/golden/export-1.jsonl");

    @Test
    void keepsAllTypesAndResumesAfterAFailure() throws Exception {
        Path file = directory.resolve("all");
        Samples.send(connection, "all", 1100);
        run(0, "queue", "create", "copy", "--max-messages", 400);

        run(0, "message", "export", "all", file);
        run(4, "message", "export", "all", file);
        run(1, "message", "import", "copy", file);
        run(0, "queue", "alter", "copy", "--max-messages", "unlimited");

        assertThat(run(0, "message", "import", "copy", file)).contains("resuming after");
        assertHasSamples("copy", 1100);
        assertThat(depth("all")).isEqualTo(1100);
        assertThat(run(0, "queue", "list")).doesNotContain("corduroy.transfer");
    }

    @Test
    void goldenFileSurvivesImportAndExport() throws Exception {
        Path file = directory.resolve("again");

        run(0, "message", "import", "golden", GOLDEN);
        run(0, "message", "export", "golden", file);

        String exported = Files.readString(file).replace("\"JMSXDeliveryCount\":{\"int\":\"1\"}", "");
        Files.readAllLines(GOLDEN).stream()
                .skip(2)
                .forEach(line -> assertThat(exported).contains(line.substring(1)));
        try (MessageConsumer consumer = session.createConsumer(session.createQueue("golden"))) {
            Message first = consumer.receive(60_000);
            assertThat(first.getBody(String.class)).isEqualTo("Grüße\n🚀");
            assertThat(first.getObjectProperty("l")).isEqualTo(9007199254740993L);
            assertThat(first.getObjectProperty("content-type")).isEqualTo("text/plain");
            assertThat(first.getObjectProperty("JMS_OriginalUserID")).isEqualTo("ann");
            assertThat(first.propertyExists("none")).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsFilesAsEditorsSaveThem(String charset) throws IOException {
        String golden = Files.readString(GOLDEN);
        String saved = "\uFEFF" + golden.strip().replace("\n", " \r\n\r\n").replace(",", ",\r\n\t");

        assertThat(rewrite(saved.getBytes(charset))).isEqualTo(golden);
    }

    @Test
    void detectsEveryTruncation() throws IOException {
        byte[] whole = Files.readAllBytes(GOLDEN);
        for (int length = 0; length < whole.length - 1; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> rewrite(cut)).isInstanceOf(IOException.class);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"end\":7}|''|truncated",
                "\"end\":7|\"end\":8|counts 8",
                "export\":1|export\":2|version 2",
                "-128|128|line 2: \"128\" is not a valid byte",
                "stream|steam|line 6: unknown field"
            })
    void importsNothingFromAnInvalidFile(String from, String to, String error) throws IOException {
        Path file = Files.writeString(
                directory.resolve("bad"), Files.readString(GOLDEN).replace(from, to));

        assertThat(run(2, "message", "import", "untouched", file)).contains(error);
        assertThatThrownBy(() -> depth("untouched")).isInstanceOf(JMSException.class);
    }

    @Test
    void leavesOutDelayedMessagesOnlyOnRequest() throws JMSException {
        Path file = directory.resolve("delayed");
        MessageProducer producer = session.createProducer(session.createQueue("delayed"));
        producer.send(session.createMessage());
        producer.setDeliveryDelay(3_600_000);
        producer.send(session.createMessage());

        assertThat(run(0, "message", "export", "delayed", directory.resolve("all")))
                .contains("exported 2");
        assertThat(run(0, "message", "export", "delayed", directory.resolve("some"), "--delayed"))
                .contains("exported 1");
        run(0, "message", "import", "delayed-copy", directory.resolve("all"));
        assertThat(run(0, "message", "peek", "delayed-copy", "--delayed", "--output", "json"))
                .containsOnlyOnce("\"due\"");
        assertThat(run(0, "message", "export", "delayed", file, "--available-only"))
                .contains("left out 1", "exported 1");
        assertThat(run(0, "message", "move", "delayed-copy", "delayed"))
                .contains("1 delayed messages remain", "--delayed");
    }

    @Test
    void failsIfSelectedMessagesBecomeDueBeforeTheyAreRead() throws JMSException {
        fill("due", 3_600_000);

        assertThat(exportWhileDelivering("due", "JMSPriority >= 0")).contains("become due");
    }

    @Test
    void failsInsteadOfExportingAMessageTwiceWhenItsRedeliveryDelayEnds() throws JMSException {
        run(0, "queue", "create", "twice", "--redelivery-delay", "1h");
        fill("twice", 0);
        try (Session failing = connection.createSession(Session.SESSION_TRANSACTED)) {
            MessageConsumer consumer = failing.createConsumer(failing.createQueue("twice"), "n >= 2900");
            for (int n = 0; n < 100; n++) {
                assertThat(consumer.receive(60_000)).isNotNull();
            }
            failing.rollback();
        }

        assertThat(exportWhileDelivering("twice", "")).contains("become due");
    }

    /** Sends more messages than a browser prefetches. */
    private static void fill(String queue, long delayMs) throws JMSException {
        try (Session sending = connection.createSession(Session.SESSION_TRANSACTED)) {
            MessageProducer producer = sending.createProducer(sending.createQueue(queue));
            producer.setDeliveryDelay(delayMs);
            for (int n = 0; n < 3_000; n++) {
                Message message = sending.createTextMessage("x".repeat(200));
                message.setIntProperty("n", n);
                producer.send(message);
            }
            sending.commit();
        }
    }

    /** Ends all delays once the export has written some messages, and expects it to fail. */
    private static String exportWhileDelivering(String queue, String selector) {
        ByteArrayOutputStream file = new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] bytes, int offset, int length) {
                super.write(bytes, offset, length);
                if (size() >= 1_000 && size() - length < 1_000) {
                    run(0, "message", "deliver", queue);
                }
            }
        };
        PrintStream before = System.out;
        System.setOut(new PrintStream(file, true, StandardCharsets.UTF_8));
        try {
            return selector.isEmpty()
                    ? run(4, "message", "export", queue, "-")
                    : run(4, "message", "export", queue, "-", "--selector", selector);
        } finally {
            System.setOut(before);
        }
    }

    @Test
    void reportsKnownDuplicateIds() throws JMSException {
        Path file = directory.resolve("ids");
        run(0, "message", "send", "ids", "--text", "a", "--property", "_AMQ_DUPL_ID=x");
        run(0, "message", "export", "ids", file);

        assertThat(run(1, "message", "import", "ids", file)).contains("--keep-duplicates");
        run(0, "message", "import", "ids", file, "--keep-duplicates");
        assertThat(depth("ids")).isEqualTo(2);
    }

    private static String rewrite(byte[] file) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ExportReader reader = new ExportReader(new ByteArrayInputStream(file));
        ExportWriter writer = new ExportWriter(out);
        for (var next = reader.next(); next.isPresent(); next = reader.next()) {
            writer.write(next.get());
        }
        writer.finish();
        return out.toString(StandardCharsets.UTF_8);
    }
}

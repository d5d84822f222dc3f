package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.cli.command.ExitCode;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.StreamMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The message commands neither change nor lose data. */
@Tag("slow")
class MessageFidelityTest {
    private static Node node;
    private static String url;
    private static JMSContext jms;

    @TempDir
    private Path directory;

    @BeforeAll
    static void start() throws IOException {
        node = Node.start(NodeConfig.parse("test", "node.partitions: 2\nlisten.address: 127.0.0.1:0"));
        url = node.listen();
        jms = new CorduroyConnectionFactory(url).createContext();
    }

    @AfterAll
    static void stop() {
        jms.close();
        node.close();
    }

    @Test
    void consumeStopsAtTheFirstFailedWrite() {
        run("message", "send", "cut", "--text", "body", "--count", "5");

        int status = runWithRoomFor(12, "message", "consume", "cut", "--body-only");

        assertThat(status).isEqualTo(ExitCode.FAILED);
        assertThat(stat("cut")).contains("\"messages\": 3,");
        assertThat(runWithRoomFor(0, "queue", "list")).isEqualTo(ExitCode.FAILED);
    }

    @Test
    void largeBodiesArePrintedWhole() {
        byte[] binary = new byte[1_500_001];
        new Random(1).nextBytes(binary);
        String text = "€🚀".repeat(200_000);
        jms.createProducer()
                .send(jms.createQueue("large"), binary)
                .send(jms.createQueue("large"), text.getBytes(StandardCharsets.UTF_8));

        String first = run("message", "consume", "large", "--count", "1", "--body-only")
                .out()
                .strip();
        String second = run("message", "consume", "large", "--count", "1", "--output", "json")
                .out()
                .strip();

        assertThat(Base64.getDecoder().decode(first.substring("base64:".length())))
                .isEqualTo(binary);
        assertThat(second).endsWith(", \"body\": \"" + text + "\"}");
    }

    @Test
    void mapsStreamsAndObjectsArePrintedWhole() throws Exception {
        StreamMessage stream = jms.createStreamMessage();
        stream.writeInt(7);
        stream.writeBytes(new byte[] {1});
        jms.createProducer()
                .send(jms.createQueue("kinds"), Map.<String, Object>of("k", new byte[] {2}))
                .send(jms.createQueue("kinds"), stream)
                .send(jms.createQueue("kinds"), jms.createObjectMessage(1));
        Path existing = Files.writeString(directory.resolve("existing"), "keep");

        CommandRun printed = run("message", "consume", "kinds", "--count", "2", "--body-only", "--wait", "10s");
        CommandRun saved = run("message", "consume", "kinds", "--output-file", existing.toString(), "--wait", "10s");

        assertThat(printed.out().lines()).containsExactly("k=base64:Ag==", "7, base64:AQ==");
        assertThat(List.of(printed.status(), saved.status())).containsExactly(ExitCode.OK, ExitCode.FAILED);
        assertThat(existing).hasContent("keep");
        assertThat(stat("kinds")).contains("\"messages\": 1,");

        String object = run("message", "consume", "kinds", "--count", "1", "--body-only", "--wait", "10s")
                .out();
        byte[] serialized = Base64.getDecoder().decode(object.strip().substring("base64:".length()));
        assertThat(new ObjectInputStream(new ByteArrayInputStream(serialized)).readObject())
                .isEqualTo(1);
        assertThat(stat("kinds")).contains("\"messages\": 0,");
    }

    @Test
    void sizesAreSpelledAsInTheConfigurationFile() {
        assertThat(run("queue", "create", "sized", "--max-bytes", "32Mi", "--retention-size", "2G")
                        .status())
                .isZero();

        assertThat(stat("sized")).contains("32MiB", "2GiB");
    }

    @Test
    void readOnlyCommandsCreateNothing() {
        String missing = directory.resolve("missing").toString();

        assertThat(List.of(
                        run("message", "peek", "absent"),
                        run("message", "peek", "topic:absent", "--retained"),
                        run("subscription", "stat", "absent", "s"),
                        run("queue", "stat", "absent"),
                        run("topic", "stat", "absent"),
                        CommandRun.of("log", "verify", missing),
                        CommandRun.of("queue", "list", "--url", "corduroy:embedded:" + missing),
                        CommandRun.of("message", "peek", "q", "--url", "corduroy:embedded:" + missing)))
                .extracting(CommandRun::status)
                .containsOnly(ExitCode.NOT_FOUND);
        assertThat(CommandRun.of("cluster", "recover", "--data", missing).status())
                .isEqualTo(ExitCode.NOT_FOUND);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void propertiesKeepTheirTextOrGetTheNamedType() throws JMSException {
        run(
                "message send typed --text x --property zip=00501 --property n=5 --property s:string=5 --property d:double=1.5 --property u=a:b=c"
                        .split(" ", -1));

        Message message = receive("typed");

        assertThat(message.getObjectProperty("zip")).isEqualTo("00501");
        assertThat(message.getObjectProperty("n")).isEqualTo(5L);
        assertThat(message.getObjectProperty("s")).isEqualTo("5");
        assertThat(message.getObjectProperty("d")).isEqualTo(1.5);
        assertThat(message.getObjectProperty("u")).isEqualTo("a:b=c");
        assertThat(run("message", "send", "typed", "--text", "x", "--property", "b:byte=300")
                        .status())
                .isEqualTo(ExitCode.USAGE);
    }

    @Test
    void optionValuesAreNeverArgumentFiles() throws Exception {
        String file = "@" + Files.writeString(directory.resolve("arguments"), "--type fromFile");

        run("message", "send", "at", "--text", file, "--correlation-id", "@@me", file);

        Message message = receive("at");
        assertThat(message.getBody(String.class)).isEqualTo(file);
        assertThat(message.getJMSCorrelationID()).isEqualTo("@@me");
        assertThat(message.getJMSType()).isEqualTo("fromFile");
    }

    @Test
    void controlCharactersAreEscaped() {
        String name = "ctl\n\u001bx";
        run("message", "send", name, "--text", "x", "--type", name, "--property", "p=" + name);

        for (CommandRun shown : List.of(
                run("queue", "list", "--pattern", "ctl*"),
                run("message", "peek", name),
                run("message", "consume", name, "--count", "1"))) {
            assertThat(shown.out()).hasLineCount(2).contains("ctl\\n\\u001b").doesNotContain("\u001b");
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aProcessWithoutALocaleUsesUtf8AndNoticesAFullDevice() throws Exception {
        String script = """
    printf '\\357\\273\\277Zo\\303\\253\\nsecond\\nZo\\353\\nfourth\\n' |
        "$@" message send plain --lines
    echo "send=$?"
    "$@" message consume plain --wait 10s > /dev/full
    echo "consume=$?"
    "$@" message consume plain --wait 10s --count 1 --output json
    """;
        String out = inShell(script);

        assertThat(out)
                .contains("line 3 is not UTF-8", "sent before it: 2", "send=1", "consume=1", "\"body\": \"Zoë\"");
        assertThat(stat("plain")).contains("\"messages\": 1,");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void anArgumentIsRefusedUnlessTheLocaleDecodesIt() throws Exception {
        String out = inShell("""
                "$@" message send accented --text x --type "$(printf '\\303\\251')"
                echo "refused=$?"
                LC_ALL=C.UTF-8 "$@" message send accented --text x --type "$(printf '\\303\\251')"
                """);

        assertThat(out).contains("argument 7 cannot be decoded", "LC_ALL=C.UTF-8", "refused=" + ExitCode.USAGE);
        assertThat(receive("accented").getJMSType()).isEqualTo("é");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void consumeAcknowledgesOnlyWhatTheReaderOfAPipeTook() throws Exception {
        run("message", "send", "piped", "--text", "body", "--count", "50");

        String out = inShell("\"$@\" message consume piped --body-only --wait 10s | { head -1; sleep 0.3; }");

        assertThat(out).contains("body", "was not acknowledged");
        assertThat(stat("piped")).contains("\"messages\": 49,");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aSignalEndsConsumeAndReturnsItsMessagesAtOnce() throws Exception {
        for (String text : List.of("a", "b", "c")) {
            run("message", "send", "stopped", "--text", text);
        }

        String out = inShell("""
                cd '%s' && mkfifo pipe
                "$@" message consume stopped --body-only --wait 1h > pipe &
                exec 3< pipe
                read -r first <&3
                kill $! && wait $!
                echo "first=$first status=$?"
                """.formatted(directory));

        assertThat(out).contains("first=a status=143");
        assertThat(run("message", "consume", "stopped", "--body-only", "--wait", "0")
                        .out()
                        .lines())
                .endsWith("b", "c");
    }

    @Test
    void onlyJsonHasTheEmptySizeColumn() {
        run("message", "send", "unsized", "--text", "body");

        assertThat(run("queue", "stat", "unsized").out())
                .containsIgnoringCase("messages")
                .doesNotContainPattern("(?i)\\sbytes\\s");
        assertThat(stat("unsized")).contains("\"bytes\":");
    }

    /** Runs a script whose arguments are the command; returns its output and errors. */
    private static String inShell(String script) throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        ProcessBuilder shell = new ProcessBuilder(
                "/bin/sh",
                "-c",
                script,
                "sh",
                java,
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName());
        shell.environment().clear();
        shell.environment().put("CORDUROY_URL", url);

        return new String(
                shell.redirectErrorStream(true).start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static Message receive(String queue) {
        return jms.createConsumer(jms.createQueue(queue)).receive(10_000);
    }

    private static String stat(String queue) {
        return run("queue", "stat", queue, "--output", "json").out();
    }

    private static int runWithRoomFor(int characters, String... arguments) {
        Writer device = new Writer() {
            private int room = characters;

            @Override
            public void write(char[] text, int offset, int length) throws IOException {
                room -= length;
                if (room < 0) {
                    throw new IOException("device full");
                }
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        return Main.commandLine()
                .setOut(new PrintWriter(device))
                .setErr(new PrintWriter(Writer.nullWriter()))
                .execute(withUrl(arguments));
    }

    private static CommandRun run(String... arguments) {
        return CommandRun.of(withUrl(arguments));
    }

    private static String[] withUrl(String... arguments) {
        return Stream.concat(Stream.of(arguments), Stream.of("--url", url)).toArray(String[]::new);
    }
}

package io.corduroy.cli.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.cli.CommandRun;
import io.corduroy.cli.Main;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code message consume} acknowledges many messages together, and none that its output has not taken. */
@Tag("slow")
class ConsumeBatchesTest {

    private static final String CONSUME = "\"$@\" message consume orders --body-only --wait 5m";

    @TempDir
    private Path directory;

    private Node node;
    private String url;

    @BeforeEach
    void start() throws IOException {
        node = Node.start(NodeConfig.defaults()
                .withAssignment("node.data=" + directory.resolve("data"))
                .withAssignment("delivery.grace-period=1s")
                .withAssignment("listen.address=127.0.0.1:0"));
        url = node.listen();
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aBacklogTakesFewFsyncsAndCountIsExact() {
        send(10_000);
        double before = fsyncs();

        List<String> written = consume(9_876);

        assertThat(fsyncs() - before).isLessThan(1_000);
        assertThat(written).isEqualTo(bodies(0, 9_876));
        assertThat(remaining()).isEqualTo(124);
        assertThat(run("message consume orders --count 1 --wait 5m").out()).contains("deliveries=1", "9876");
    }

    @Test
    void aBatchHasAHundredthOfTheOutputAndAtMostAThousandMessages() {
        send(120_000);
        List<Integer> flushedAt = new ArrayList<>(List.of(0));
        Writer counter = new Writer() {
            private int lines;

            @Override
            public void write(char[] text, int offset, int length) {
                lines += (int) new String(text, offset, length)
                        .chars()
                        .filter(c -> c == '\n')
                        .count();
            }

            @Override
            public void flush() {
                flushedAt.add(lines);
            }

            @Override
            public void close() {}
        };
        String[] command = words("message consume orders --body-only --count 120000 --wait 5m");

        int status = Main.commandLine(command).setOut(new PrintWriter(counter)).execute(command);

        assertThat(status).isZero();
        assertThat(flushedAt).containsAll(IntStream.rangeClosed(1, 200).boxed().toList());
        assertThat(IntStream.range(1, flushedAt.size())
                        .map(i -> flushedAt.get(i) - flushedAt.get(i - 1))
                        .max())
                .as("a full batch without its last message")
                .hasValue(999);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aBatchThatIsNotFullIsAcknowledgedBeforeTheCommandWaits() throws Exception {
        send(3_001);

        Process command = shell("exec " + CONSUME + " > out");
        try {
            Await.until("the queue is empty", () -> remaining() == 0);
        } finally {
            command.destroyForcibly().waitFor();
        }

        assertThat(written()).isEqualTo(bodies(0, 3_001));
    }

    /** {@code head} reads all that the pipe holds, and discards what follows its last line. */
    @ParameterizedTest
    @ValueSource(ints = {150, 3_000, 3_010})
    @EnabledOnOs(OS.LINUX)
    void aReaderThatStopsLosesNothing(int lines) throws Exception {
        send(5_000);

        shell(CONSUME + " | head -n " + lines + " > out").waitFor();

        assertThat(written()).hasSize(lines);
        assertThat(repeatedOf(5_000)).isLessThanOrEqualTo(lines < 200 ? 0 : lines / 100);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aReaderThatStopsMakesNoDeadLetters() throws Exception {
        run("queue create orders --max-deliveries 1");
        send(5_000);

        shell(CONSUME + " | head -n 3010 > out").waitFor();

        assertThat(repeatedOf(5_000)).isLessThanOrEqualTo(30);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aFileThatCannotGrowLosesNothing() throws Exception {
        send(10_000);

        int status = shell("ulimit -f 64; " + CONSUME + " > out").waitFor();

        assertThat(status).isEqualTo(ExitCode.FAILED);
        assertThat(repeatedOf(10_000)).isLessThan(100);
    }

    /** The JVM treats Ctrl-C like TERM, which a test can rely on in a background job too. */
    @ParameterizedTest
    @ValueSource(strings = {"TERM", "KILL"})
    @EnabledOnOs(OS.LINUX)
    void aSignalLosesNothing(String signal) throws Exception {
        run("queue create orders --max-deliveries 1");
        send(50_000);

        Process command = shell("exec " + CONSUME + " > out");
        try {
            Await.until("batches have begun", () -> remaining() < 45_000);
        } finally {
            shell("kill -" + signal + " " + command.pid()).waitFor();
            command.waitFor();
        }

        assertThat(repeatedOf(50_000)).isLessThanOrEqualTo(500);
    }

    /** Checks that the file and the queue together have every message, and returns the number that both have. */
    private int repeatedOf(int total) throws IOException {
        List<String> written = written();
        Await.until(
                "the consumer is gone",
                () -> run("queue stat orders --output json").out().contains("\"consumers\": 0"));
        int remaining = remaining();

        assertThat(written).isEqualTo(bodies(0, written.size()));
        assertThat(written.size() + remaining).isGreaterThanOrEqualTo(total);
        assertThat(consume(remaining)).isEqualTo(bodies(total - remaining, total));
        return written.size() + remaining - total;
    }

    /** The complete lines of the file. */
    private List<String> written() throws IOException {
        String text = Files.readString(directory.resolve("out"));
        return text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
    }

    private List<String> consume(int count) {
        return run("message consume orders --body-only --wait 5m --count " + count)
                .out()
                .lines()
                .toList();
    }

    private static List<String> bodies(int from, int end) {
        return IntStream.range(from, end).mapToObj(String::valueOf).toList();
    }

    private void send(int count) {
        try (JMSContext context = new CorduroyConnectionFactory(url).createContext(JMSContext.SESSION_TRANSACTED)) {
            JMSProducer producer = context.createProducer();
            for (int number = 0; number < count; number++) {
                producer.send(context.createQueue("orders"), String.valueOf(number));
                if (number % 5_000 == 0) {
                    context.commit();
                }
            }
            context.commit();
        }
    }

    private int remaining() {
        Matcher count = Pattern.compile("\"messages\": (\\d+)")
                .matcher(run("queue stat orders --output json").out());
        assertThat(count.find()).isTrue();
        return Integer.parseInt(count.group(1));
    }

    private double fsyncs() {
        DoubleAdder sum = new DoubleAdder();
        node.metrics().forEachLine(line -> {
            if (line.startsWith("corduroy_partition_forces_total")) {
                sum.add(Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)));
            }
        });
        assertThat(sum.sum()).isPositive();
        return sum.sum();
    }

    private CommandRun run(String command) {
        return CommandRun.of(words(command));
    }

    private String[] words(String command) {
        return (command + " --url " + url).split(" ", -1);
    }

    /** Starts a script whose arguments are the command. */
    private Process shell(String script) throws IOException {
        ProcessBuilder shell = new ProcessBuilder(
                "/bin/sh",
                "-c",
                script,
                "sh",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:-UsePerfData",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName());
        shell.environment().put("CORDUROY_URL", url);
        return shell.directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }
}

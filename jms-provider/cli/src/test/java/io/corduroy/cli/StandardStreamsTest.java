package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.cli.command.ExitCode;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** What scripts pipe into and out of the commands. */
@Isolated("replaces System.in and System.out")
@Tag("slow")
class StandardStreamsTest {

    private static final byte[] BINARY = {0, -1, '\n', -128, 7};

    private static Node node;
    private static String url;

    private final InputStream realIn = System.in;
    private final PrintStream realOut = System.out;
    private final ByteArrayOutputStream written = new ByteArrayOutputStream();

    @BeforeAll
    static void start() throws IOException {
        node = Node.start(NodeConfig.defaults().withAssignment("listen.address=127.0.0.1:0"));
        url = node.listen();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @AfterEach
    void restore() {
        System.setIn(realIn);
        System.setOut(realOut);
    }

    private static CommandRun run(String command) {
        return CommandRun.of((command + " --url " + url).split(" ", -1));
    }

    private void pipe(byte[] input) {
        System.setIn(new ByteArrayInputStream(input));
        System.setOut(new PrintStream(written));
    }

    @Test
    void aBodyComesFromStandardInputAndGoesToStandardOutputUnchanged() {
        pipe(BINARY);

        assertThat(run("message send bodies --file - --count 2").status()).isZero();
        assertThat(run("message consume bodies --wait 30s --output-file -").status())
                .isZero();
        assertThat(run("message consume bodies --wait 30s --output-file -").status())
                .isZero();

        assertThat(written.toByteArray())
                .hasSize(2 * BINARY.length)
                .startsWith(BINARY)
                .endsWith(BINARY);
    }

    @Test
    void anExportCanBePipedIntoAnImport() {
        run("message send source --text grüß --count 3");
        pipe(new byte[0]);

        CommandRun exported = run("message export source -");
        pipe(written.toByteArray());
        CommandRun imported = run("message import target -");

        assertThat(exported.out()).isEmpty();
        assertThat(exported.err()).contains("exported 3 messages");
        assertThat(imported.out()).contains("imported 3 messages");
        assertThat(run("message peek target").out()).contains("grüß");
    }

    @Test
    void aClosedOutputFailsTheCommandAndKeepsTheMessage() {
        run("message send kept --text x");
        System.setOut(new PrintStream(new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                throw new IOException("Broken pipe");
            }
        }));

        assertThat(run("message export kept -").status()).isEqualTo(ExitCode.FAILED);
        assertThat(run("message consume kept --wait 30s --output-file -").status())
                .isEqualTo(ExitCode.FAILED);
        assertThat(run("queue stat kept --output json").out()).contains("\"messages\": 1,");
    }

    @Test
    void aConfigurationAndAUsersFileCanBeReadFromStandardInput(@TempDir Path directory) throws IOException {
        Path users = directory.resolve("users");
        CommandRun.of("user", "add", "ada", "--password", "x", "--users", users.toString());

        pipe("node: {partitions: 7}".getBytes(StandardCharsets.UTF_8));
        assertThat(CommandRun.of("server", "config", "--config", "-").out()).contains("partitions: 7");
        pipe(Files.readAllBytes(users));
        assertThat(CommandRun.of("user", "list", "--users", "-").out()).contains("ada");
        assertThat(CommandRun.of("user", "remove", "ada", "--users", "-").status())
                .isEqualTo(ExitCode.USAGE);
    }

    @Test
    void jsonHasThePropertiesAsAnObjectAndAsText() {
        run(
                "message send typed --text x --property n=5 --property id:string=7 --property ok=true"
                        + " --property big=1234567890123456 --property price:double=9.5 --property odd:double=NaN --property say=a,\"b");
        String object = "\"property-map\": {\"big\": \"1234567890123456\", \"id\": \"7\", \"n\": 5, \"odd\": \"NaN\","
                + " \"ok\": true, \"price\": 9.5, \"say\": \"a,\\\"b\"}";

        assertThat(run("message peek typed").out()).doesNotContainIgnoringCase("property-map");
        assertThat(run("message peek typed --output json").out()).contains(object, "\"properties\": \"big=");
        assertThat(run("message consume typed --count 1 --wait 30s --output json")
                        .out())
                .contains(object, "\"properties\": \"big=");
    }
}

package io.corduroy.cli.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.cli.Main;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.transport.LocalPorts;
import java.io.File;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** A Corduroy node, and the command that moves to it or from it. */
@NullMarked
abstract class MoveFixture {

    static final String CLASS_PATH = System.getProperty("java.class.path");

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    final int port = LocalPorts.reserve();
    final String url = "corduroy://127.0.0.1:" + port;
    private @Nullable Node node;

    void startCorduroy() throws Exception {
        String address = "127.0.0.1:" + port;
        node = Node.start(NodeConfig.parse(
                "test",
                String.join(
                        "\n",
                        "node.partitions: 3",
                        "log.durability: os",
                        "node.data: " + directory.resolve("corduroy"),
                        "listen.address: " + address,
                        "artemis.address: " + address,
                        "openwire.address: " + address)));
        node.listen();
    }

    @AfterEach
    void stopCorduroy() {
        if (node != null) {
            node.close();
        }
    }

    List<String> command(String kind, OtherBroker broker, boolean back, String... options) {
        List<String> command = new ArrayList<>(List.of(
                "migrate",
                "--all",
                back ? "--back-to" : "--from",
                kind,
                back ? "--back-url" : "--from-url",
                broker.url));
        command.addAll(broker.options(!back));
        command.addAll(List.of(options));
        return withJars(command);
    }

    static List<String> withJars(List<String> command) {
        return Stream.concat(
                        command.stream(),
                        Stream.of(CLASS_PATH.split(File.pathSeparator))
                                .filter(jar -> jar.endsWith(".jar"))
                                .map("--client-jar="::concat))
                .toList();
    }

    String run(int status, List<String> arguments) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        int actual = Main.commandLine(arguments.get(0))
                .setOut(out)
                .setErr(out)
                .execute(Stream.concat(arguments.stream(), Stream.of("--url", url))
                        .toArray(String[]::new));
        assertThat(actual).as(text.toString()).isEqualTo(status);
        return text.toString();
    }
}

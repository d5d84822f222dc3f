package io.corduroy.compatibility;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.corduroy.harness.BrokerProcess;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.XAConnectionFactory;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/** The packaged jars of a source tree: this checkout, or the released commit. */
record Build(Path root) {

    static Build current() {
        return new Build(Path.of(System.getProperty("checkout")));
    }

    /** Builds the released commit from the git history, once. Skips the test in a tree without that history. */
    static synchronized Build released() throws IOException, InterruptedException {
        String commit = System.getProperty("release.commit");
        Path checkout = current().root();
        Path root = Path.of("target", "release-" + commit).toAbsolutePath();
        Path built = root.resolve("built");
        if (!Files.exists(built)) {
            assumeTrue(
                    Files.exists(checkout.resolve(".git"))
                            && Command.run(checkout, List.of("git", "cat-file", "-e", commit))
                                            .status()
                                    == 0,
                    "the released commit " + commit + " is not in the git history of this tree");
            String archive = Files.createDirectories(root).resolve("source.tar").toString();
            Command.run(checkout, List.of("git", "archive", "-o", archive, commit))
                    .succeeded();
            Command.run(root, List.of("tar", "xf", archive)).succeeded();
            Files.writeString(root.resolve(".mvn/jvm.config"), " -XX:TieredStopAtLevel=1", StandardOpenOption.APPEND);
            Command.run(
                            root,
                            List.of(
                                    Path.of(System.getProperty("maven.home"), "bin", "mvn")
                                            .toString(),
                                    "-B",
                                    "-q",
                                    "-Dquick",
                                    "-Dmaven.test.skip",
                                    "-Dmaven.antrun.skip",
                                    "-Dmaven.repo.local=" + System.getProperty("maven.repository"),
                                    "--projects=jms-provider/cli,ra-adapter/adapter",
                                    "--also-make",
                                    "package"))
                    .succeeded();
            Files.createFile(built);
        }
        return new Build(root);
    }

    /** The command, which contains the server and the client. */
    Path jar() {
        return root.resolve("jms-provider/cli/target/corduroy.jar");
    }

    Path adapterJar() throws IOException {
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(
                root.resolve("ra-adapter/adapter/target"), "corduroy-ra-*{[0-9],SNAPSHOT}.jar")) {
            return jars.iterator().next();
        }
    }

    Command corduroy(String... arguments) throws IOException, InterruptedException {
        return Command.java(Stream.concat(Stream.of("-jar", jar().toString()), Stream.of(arguments))
                .toList());
    }

    /** A server of this build with three partitions, not yet started. */
    BrokerProcess server(Path data, String... settings) throws IOException {
        List<String> options = Stream.concat(
                        Stream.of("node.partitions=3", "log.segment-size=8MiB"), Stream.of(settings))
                .map(setting -> "--set=" + setting)
                .toList();
        BrokerProcess server = new BrokerProcess(data, List.of("-Xmx512m", "-XX:TieredStopAtLevel=1"), options);
        server.useJar(jar());
        return server;
    }

    ConnectionFactory client(String url) throws IOException, ReflectiveOperationException {
        return (ConnectionFactory) factory("CorduroyConnectionFactory", url);
    }

    XAConnectionFactory xaClient(String url) throws IOException, ReflectiveOperationException {
        return (XAConnectionFactory) factory("CorduroyXAConnectionFactory", url);
    }

    private Object factory(String name, String url) throws IOException, ReflectiveOperationException {
        ClassLoader loader = new URLClassLoader(new URL[] {jar().toUri().toURL()}, new JmsApiOnly());
        return loader.loadClass("io.corduroy.client." + name)
                .getConstructor(String.class)
                .newInstance(url);
    }

    /** Shares the JMS interfaces with the test, and nothing else of its class path. */
    private static final class JmsApiOnly extends ClassLoader {
        JmsApiOnly() {
            super(getPlatformClassLoader());
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            return name.startsWith("jakarta.jms.") ? Class.forName(name) : super.findClass(name);
        }
    }
}

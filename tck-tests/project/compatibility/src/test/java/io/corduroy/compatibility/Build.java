package io.corduroy.compatibility;

import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.CommandProcess;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.XAConnectionFactory;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The packaged jars of a source tree: this checkout, or a released commit. */
record Build(Path root) {
    /** One for each build, so that its client is loaded and compiled once. */
    private static final Map<Path, ClassLoader> LOADERS = new ConcurrentHashMap<>();

    static Build current() {
        return new Build(Path.of(System.getProperty("checkout")));
    }

    /** The command, which contains the server and the client. */
    Path jar() {
        return root.resolve("jms-provider/cli/target/corduroy.jar");
    }

    /** The command and the jars of the modules in the given folders. */
    List<Path> jars(List<String> libraries) throws IOException {
        List<Path> all = new ArrayList<>(List.of(jar()));
        for (String library : libraries) {
            try (DirectoryStream<Path> jars = Files.newDirectoryStream(
                    root.resolve(library).resolve("target"), "corduroy-*{[0-9],SNAPSHOT}.jar")) {
                all.add(jars.iterator().next());
            }
        }
        return all;
    }

    CommandProcess corduroy(String... arguments) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        Path archive = jar().resolveSibling("corduroy.jsa");
        if (Files.exists(archive)) {
            line.addAll(List.of("-XX:SharedArchiveFile=" + archive, "-Xlog:cds*=off"));
        }
        line.addAll(List.of("-jar", jar().toString()));
        line.addAll(List.of(arguments));
        return CommandProcess.runJdkTool("java", line);
    }

    /** A server of this build with three partitions, not yet started. A setting that begins with {@code --} is an option. */
    BrokerProcess server(Path data, String... settings) throws IOException {
        return server(1, data, settings);
    }

    /** @param compilerTier 4 starts slower, but hashes a password several times faster */
    BrokerProcess server(int compilerTier, Path data, String... settings) throws IOException {
        List<String> options = Stream.concat(
                        Stream.of("node.partitions=3", "log.segment-size=8MiB"), Stream.of(settings))
                .map(setting -> setting.startsWith("--") ? setting : "--set=" + setting)
                .toList();
        BrokerProcess server = new BrokerProcess(
                data, List.of("-Xmx512m", "-XX:TieredStopAtLevel=" + compilerTier, "-XX:+UseSerialGC"), options);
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
        return load("io.corduroy.client." + name).getConstructor(String.class).newInstance(url);
    }

    /** A class of this build. */
    Class<?> load(String name) throws IOException, ClassNotFoundException {
        URL[] path = {jar().toUri().toURL()};
        return LOADERS.computeIfAbsent(root, absent -> new URLClassLoader(path, new JmsApiOnly()))
                .loadClass(name);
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

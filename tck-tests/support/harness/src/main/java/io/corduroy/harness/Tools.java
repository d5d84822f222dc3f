package io.corduroy.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The commands of the tools that Maven does not provide. A missing tool fails the test and names the remedy. */
public final class Tools {
    private static final Path DIRECTORY = Path.of("target/tools").toAbsolutePath();
    private static final String QUEUE_CLIENTS = """
            {"dependencies": {"rhea": "3.0.5", "stompit": "1.0.0"}, "overrides": {"debug": "4.4.3", "ms": "2.1.3", "qs": "6.9.9"}}
            """;
    private static final Set<Path> INSTALLED = new HashSet<>();

    private Tools() {}

    /** The command-line client for Kafka. */
    public static List<String> kcat() throws Exception {
        require(DIRECTORY, "install kcat (apt-get install kcat)", "kcat", "-V");
        return List.of("kcat");
    }

    /** Runs a script that imports a library: {@code confluent_kafka}, {@code proton} or {@code stomp}. */
    public static List<String> python(Path script, String library) throws Exception {
        String python = System.getProperty("python", "/usr/bin/python3");
        String debianName = library.equals("proton") ? "qpid-proton" : library.replace('_', '-');
        require(
                DIRECTORY,
                "apt-get install python3-" + debianName + ", or name another interpreter with -Dpython",
                python,
                "-c",
                "import " + library);
        return List.of(python, script.toString());
    }

    /** Runs a script that uses rhea or stompit. */
    public static List<String> node(Path script) throws Exception {
        return node(script, QUEUE_CLIENTS);
    }

    /** Runs a script with the libraries of a {@code package.json}. */
    public static List<String> node(Path script, Path manifest) throws Exception {
        return node(script, Files.readString(manifest));
    }

    /** Copies the script to where Node finds the libraries. */
    private static synchronized List<String> node(Path script, String manifest) throws Exception {
        Path copy =
                Files.copy(script, npm(manifest).resolve(script.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        return List.of("node", copy.toString());
    }

    /** Installs the libraries of a {@code package.json} under {@code target}, and returns the parent of {@code node_modules}. */
    public static synchronized Path npm(String manifest) throws Exception {
        Path directory = Files.createDirectories(DIRECTORY.resolve(Integer.toHexString(manifest.hashCode())));
        if (!INSTALLED.contains(directory)) {
            Files.writeString(directory.resolve("package.json"), manifest);
            require(
                    directory,
                    "install Node.js and npm (apt-get install nodejs npm); npm must be able to download packages",
                    "npm",
                    "install",
                    "--no-package-lock",
                    "--ignore-scripts",
                    "--no-audit",
                    "--no-fund",
                    "--no-update-notifier",
                    "--prefer-offline");
            INSTALLED.add(directory);
        }
        return directory;
    }

    /** A headless browser with an empty profile, which reaches only 127.0.0.1. Its argument is a URL. */
    public static List<String> chromium() throws Exception {
        require(DIRECTORY, "install Chromium (apt-get install chromium)", "chromium", "--version");
        List<String> command = new ArrayList<>(List.of(
                "chromium",
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--disable-dev-shm-usage",
                "--no-proxy-server",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                "--user-data-dir=" + Files.createTempDirectory(DIRECTORY, "profile")));
        if ("root".equals(System.getProperty("user.name"))) {
            command.add("--no-sandbox");
        }
        return command;
    }

    private static void require(Path directory, String remedy, String... command) throws Exception {
        try (Program probe = new Program(Files.createDirectories(directory), "probe", List.of(command))) {
            probe.finish();
        } catch (IOException e) {
            throw new AssertionError("\"" + String.join(" ", command) + "\" failed: " + remedy, e);
        }
    }
}

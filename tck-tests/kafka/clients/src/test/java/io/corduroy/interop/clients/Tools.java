package io.corduroy.interop.clients;

import io.corduroy.interop.Checkout;
import io.corduroy.interop.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/** The commands of the tools that Maven does not provide. A missing tool fails the test and names the remedy. */
final class Tools {
    private static final Path DIRECTORY = Path.of("target/tools").toAbsolutePath();

    private Tools() {}

    static List<String> kcat() throws Exception {
        require("install kcat (apt-get install kcat)", "kcat", "-V");
        return List.of("kcat");
    }

    static List<String> python(Path script) throws Exception {
        String python = System.getProperty("kafka.python", "/usr/bin/python3");
        require(
                "install confluent_kafka (apt-get install python3-confluent-kafka), or name another interpreter with -Dkafka.python",
                python,
                "-c",
                "import confluent_kafka");
        return List.of(python, script.toString());
    }

    /** Installs kafkajs under {@code target}, and copies the script to where Node finds the library. */
    static List<String> node(Path script) throws Exception {
        copy(Checkout.example("package.json"));
        require(
                "install Node.js and npm (apt-get install nodejs npm); npm must be able to download kafkajs",
                "npm",
                "install",
                "--no-package-lock",
                "--ignore-scripts",
                "--no-audit",
                "--no-fund",
                "--no-update-notifier",
                "--prefer-offline");
        return List.of("node", copy(script).toString());
    }

    private static Path copy(Path file) throws IOException {
        return Files.copy(
                file,
                Files.createDirectories(DIRECTORY).resolve(file.getFileName()),
                StandardCopyOption.REPLACE_EXISTING);
    }

    private static void require(String remedy, String... command) throws Exception {
        try (Program probe = new Program(Files.createDirectories(DIRECTORY), "probe", List.of(command))) {
            probe.finish();
        } catch (IOException e) {
            throw new AssertionError("\"" + String.join(" ", command) + "\" failed: " + remedy, e);
        }
    }
}

package io.corduroy.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.jms.JmsAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jms.core.JmsTemplate;

/** An application without {@code corduroy.url}, in a process of its own, where no test framework is running. */
@Tag("slow")
class ForgottenUrlTest {
    @TempDir
    private Path directory;

    /** Prints the message that its last run left, and leaves one. */
    @ImportAutoConfiguration({CorduroyAutoConfiguration.class, JmsAutoConfiguration.class})
    static class Application {
        public static void main(String[] arguments) {
            try (ConfigurableApplicationContext context = SpringApplication.run(Application.class, arguments)) {
                JmsTemplate jms = context.getBean(JmsTemplate.class);
                boolean any = Boolean.TRUE.equals(jms.browse(
                        "orders", (session, browser) -> browser.getEnumeration().hasMoreElements()));
                System.out.println(any ? "found an order" : "found nothing");
                jms.convertAndSend("orders", "one");
            }
        }
    }

    private String run(Map<String, String> variables, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Application.class.getName()));
        command.addAll(List.of(arguments));
        Path output = directory.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().clear();
        builder.environment().putAll(variables);
        Process process = builder.start();
        try {
            process.waitFor();
        } finally {
            process.destroyForcibly();
        }
        return Files.readString(output);
    }

    @Test
    void theNextRunFindsTheMessages() throws Exception {
        assertThat(run(Map.of())).contains("found nothing");

        assertThat(run(Map.of())).contains("found an order");
    }

    @Test
    void aPlatformThatDiscardsTheWorkingDirectoryFailsTheStart() throws Exception {
        assertThat(run(Map.of("KUBERNETES_SERVICE_HOST", "127.0.0.1", "KUBERNETES_SERVICE_PORT", "1")))
                .contains("set corduroy.url")
                .doesNotContain("found nothing");
        assertThat(directory.resolve("corduroy-data")).doesNotExist();
    }

    @Test
    void bootsKeyForMemoryIsAChoice() throws Exception {
        assertThat(run(Map.of(), "--spring.artemis.embedded.persistent=false")).contains("found nothing");

        assertThat(directory.resolve("corduroy-data")).doesNotExist();
    }
}

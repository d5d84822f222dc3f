package io.corduroy.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.ProcessWatch;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the manual's {@code console} blocks in a shell, with a free port in place of the default one. */
@DisabledOnOs(OS.WINDOWS)
@Tag("slow")
class WalkthroughTest {
    private Path folder;
    private final Path logs;
    private final List<Process> processes = new ArrayList<>();
    private final List<ProcessWatch> watches = new ArrayList<>();
    private Path bin = Checkout.ROOT.resolve("jms-provider/cli/target");
    private String asUser = "";

    WalkthroughTest(@TempDir Path folder, @TempDir Path logs) {
        this.folder = folder;
        this.logs = logs;
    }

    /** A command and its standard output, which is empty if the page omits it. */
    private record Step(String command, List<String> output) {}

    private record Running(Process process, Path output, Path errors) {}

    @AfterEach
    void stopProcesses() throws InterruptedException {
        watches.forEach(ProcessWatch::expectExit);
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void theReadmeNamesThisVersion() throws IOException {
        assertThat(Page.named("README.md").blocks("xml").get(0))
                .contains("<version>" + System.getProperty("corduroy.version") + "</version>");
    }

    @Test
    void theCommandPrintsThisVersion() throws Exception {
        List<String> expected = List.of("corduroy " + System.getProperty("corduroy.version"));

        run(new Step("corduroy --version | sed -n 1p", expected), Map.of());
    }

    @Test
    void theReadmeSnippetRunsInAnEmptyFolder() throws Exception {
        run(saveSnippet(), Map.of());

        assertThat(folder.resolve("data")).isNotEmptyDirectory();
    }

    @Test
    void gettingStartedRunsAsWritten() throws Exception {
        String url = follow("docs/getting-started.md");
        Step hello = saveSnippet();
        run(new Step(hello.command() + " " + url, hello.output()), Map.of());
    }

    @Test
    void theRequestReplyExampleRunsAsWritten() throws Exception {
        run(saveSnippet("docs/request-reply.md", "Quotes.java"), Map.of());
    }

    @Test
    void theSecurityStepsRunAsWritten() throws Exception {
        assertThat(follow("docs/security.md")).startsWith("corduroy+ssl:");
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"tar.gz, tar -xzf", "zip, unzip -q"})
    void gettingStartedRunsFromAReadOnlyArchiveWithoutRoot(
            String format, String unpack, @TempDir(factory = OutsideCheckout.class) Path outside) throws Exception {
        String name = "corduroy-" + System.getProperty("corduroy.version");
        folder = outside;
        shell(unpack + " \"$CHECKOUT\"/jms-provider/distribution/target/" + name + "." + format);
        shell("chmod 755 .");
        shell("chmod -R a-w " + name);
        shell("mkdir -m 777 work");
        Files.createSymbolicLink(outside.resolve("corduroy"), Path.of(name, "bin", "corduroy"));
        bin = outside;
        folder = outside.resolve("work");
        if (Files.getAttribute(outside, "unix:uid").equals(0)) {
            asUser = "setpriv --reuid=65534 --regid=65534 --clear-groups ";
        }

        follow("docs/getting-started.md");
        shell("env CORDUROY_CLASSPATH=. corduroy server config --config ../" + name + "/etc/corduroy.yaml");

        assertThat(Files.getAttribute(folder.resolve("data"), "unix:uid")).isNotEqualTo(0);
        Path home = outside.resolve(name);
        assertThat(List.of(
                        "ra/corduroy-ra.rar",
                        "ra/corduroy-ra-javax.rar",
                        "ra/wildfly.cli",
                        "ra/corduroy-wildfly.jar",
                        "ra/corduroy-tomee-javax.jar",
                        "ra/liberty-javax.xml",
                        "docs/security.md",
                        "licenses",
                        "monitoring"))
                .allSatisfy(file -> assertThat(home.resolve(file)).exists());
        assertThat(home.resolve("sbom.cdx.json"))
                .content()
                .contains("pkg:maven/io.netty/", "slf4j-jdk14")
                .doesNotContain("junit");
        assertThat(home.resolve("THIRD-PARTY.txt")).content().contains("org.jgroups:jgroups");
    }

    /** A folder stands in for the image, and this test's user for the image's. */
    @Test
    @Tag("full")
    void theDockerfileInstallsAndStartsAServer(@TempDir(factory = OutsideCheckout.class) Path image) throws Exception {
        String name = "corduroy-" + System.getProperty("corduroy.version");
        shell("tar --strip-components=1 -xzf \"$CHECKOUT\"/jms-provider/distribution/target/" + name + ".tar.gz");
        bin = Files.createDirectories(image.resolve("usr/local/bin"));
        Files.createDirectories(image.resolve("opt/corduroy"));
        String dockerfile = Files.readString(folder.resolve("Dockerfile"))
                .replace("\\\n", "")
                .replaceAll(" -[og] \\d+", "")
                .replaceAll("(?<=[ =])/\\S+", "\"" + image + "$0\"");
        Map<String, String> variables = new HashMap<>();
        List<String> command = new ArrayList<>();

        for (String line : dockerfile.lines().toList()) {
            String instruction = line.split(" ", 2)[0];
            String rest = line.substring(instruction.length()).strip();
            switch (instruction) {
                case "COPY" -> shell("cp -R " + rest);
                case "RUN" -> shell("sh -c '" + rest + "'");
                case "ENV" -> addAssignments(rest, variables);
                case "WORKDIR" -> folder = Path.of(rest.replace("\"", ""));
                case "ENTRYPOINT", "CMD" -> command.add(rest.replaceAll("[\\[\\],]", ""));
                default -> assertThat(instruction).isIn("", "#", "FROM", "USER", "VOLUME", "EXPOSE");
            }
        }
        Step entryPoint = new Step(String.join(" ", command), List.of("ready corduroy://127.0.0.1:9750"));
        Map<String, String> client = Map.of("CORDUROY_URL", startServer(entryPoint, variables));

        run(new Step("corduroy message send orders --text tea", List.of()), client);
        run(new Step("corduroy message consume orders --count 1 --body-only", List.of("tea")), client);
        assertThat(image.resolve("var/lib/corduroy/data")).isNotEmptyDirectory();
    }

    private static void addAssignments(String text, Map<String, String> variables) {
        Pattern.compile("(\\w+)=(\"[^\"]*\"|\\S+)")
                .matcher(text)
                .results()
                .forEach(found -> variables.put(found.group(1), found.group(2).replace("\"", "")));
    }

    /** The build points java.io.tmpdir into the checkout, which another user may be unable to enter. */
    static final class OutsideCheckout implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension)
                throws IOException {
            return Files.createTempDirectory(Path.of("/tmp"), "corduroy install ");
        }
    }

    /** Runs a page's commands and returns the URL of the server that they start. */
    private String follow(String page) throws IOException, InterruptedException {
        List<Step> steps = steps(Page.named(page));
        assertThat(steps).hasSizeGreaterThan(1);
        String url = "";
        for (Step step : steps) {
            if (step.command().startsWith("corduroy server start")) {
                url = startServer(step, Map.of());
            } else {
                String command = step.command().replaceAll("corduroy(\\+ssl)?://127.0.0.1:9750", url);
                run(new Step(command, step.output()), Map.of("CORDUROY_URL", url));
            }
        }
        return url;
    }

    private void shell(String command) throws IOException, InterruptedException {
        run(new Step(command, List.of()), Map.of());
    }

    private Step saveSnippet() throws IOException {
        return saveSnippet("README.md", "Hello.java");
    }

    /** Saves a page's first program and returns the command that runs it. */
    private Step saveSnippet(String name, String file) throws IOException {
        Page page = Page.named(name);
        Files.writeString(folder.resolve(file), page.blocks("java").get(0));
        return steps(page).get(0);
    }

    private static List<Step> steps(Page page) {
        List<Step> steps = new ArrayList<>();
        for (String line : String.join("", page.blocks("console")).lines().toList()) {
            if (line.startsWith("$ ")) {
                steps.add(new Step(line.substring(2), new ArrayList<>()));
            } else {
                steps.get(steps.size() - 1).output().add(line);
            }
        }
        return steps;
    }

    private String startServer(Step step, Map<String, String> variables) throws IOException, InterruptedException {
        Map<String, String> onFreePort = new HashMap<>(variables);
        onFreePort.put("CORDUROY_LISTEN_ADDRESS", "127.0.0.1:0");
        Running server = start(step, onFreePort);
        while (!Files.readString(server.output()).endsWith("\n")) {
            assertThat(server.process().waitFor(20, TimeUnit.MILLISECONDS))
                    .as("the server exited: %s", Files.readString(server.errors()))
                    .isFalse();
        }
        watches.add(ProcessWatch.ofServer(server.process(), step.command(), () -> ProcessWatch.tail(server.errors())));
        String ready = Files.readString(server.output()).strip();
        assertThat(step.output()).containsExactly(ready.replaceFirst("\\d+$", "9750"));
        return ready.substring("ready ".length());
    }

    private void run(Step step, Map<String, String> variables) throws IOException, InterruptedException {
        Running running = start(step, variables);
        assertThat(running.process().waitFor())
                .as("%s%n%s", step.command(), Files.readString(running.errors()))
                .isZero();
        if (!step.output().isEmpty()) {
            assertThat(Files.readAllLines(running.output())).as(step.command()).isEqualTo(step.output());
        }
    }

    private Running start(Step step, Map<String, String> variables) throws IOException {
        Path output = logs.resolve(processes.size() + ".out");
        Path errors = logs.resolve(processes.size() + ".err");
        ProcessBuilder shell = new ProcessBuilder("sh", "-c", "exec " + asUser + step.command())
                .directory(folder.toFile())
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile());
        String javaHome = System.getProperty("java.home");
        Map<String, String> environment = shell.environment();
        environment.keySet().removeIf(name -> name.startsWith("CORDUROY_"));
        environment.putAll(variables);
        environment.put("CHECKOUT", Checkout.ROOT.toString());
        environment.put("JAVA_HOME", javaHome);
        environment.put("JAVA_OPTS", "-XX:TieredStopAtLevel=1 " + variables.getOrDefault("JAVA_OPTS", ""));
        environment.put(
                "PATH",
                String.join(
                        File.pathSeparator,
                        bin.toString(),
                        Path.of(javaHome, "bin").toString(),
                        System.getenv("PATH")));
        Process process = shell.start();
        processes.add(process);
        return new Running(process, output, errors);
    }
}

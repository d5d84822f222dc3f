package io.corduroy.compatibility;

import io.corduroy.harness.CommandProcess;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.transform.OutputKeys;
import javax.xml.transform.Transformer;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/**
 * The third-party jars of a release, in the versions that its own POMs name.
 *
 * <p>Maven cannot resolve a module whose siblings are not built. It is therefore given projects that inherit from the
 * release's parent POM, and have only the modules' third-party dependencies.
 *
 * @param ofCommand what the command runs with
 * @param ofStarter what only the Spring Boot starter needs; Spring Boot manages other versions of the same libraries
 */
record ReleaseLibraries(List<Path> ofCommand, List<Path> ofStarter) {
    private static final String COPY = "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies";
    private static final String PROJECT = """
            <project>
                <modelVersion>4.0.0</modelVersion>
                <parent>
                    <groupId>io.corduroy</groupId>
                    <artifactId>corduroy</artifactId>
                    <version>%s</version>
                    <relativePath>%s</relativePath>
                </parent>
                <artifactId>%s</artifactId>
                <packaging>pom</packaging>
                %s
            </project>
            """;

    /** Copies the jars to folders below {@code commandFolder} and {@code root}. */
    static ReleaseLibraries resolve(Path root, Path commandFolder) throws IOException, InterruptedException {
        String version = text(read(root.resolve("pom.xml")), "version");
        List<Element> command = new ArrayList<>();
        List<Element> starter = new ArrayList<>();
        for (Path pom : modulePoms(root)) {
            (pom.getParent().endsWith("spring-boot-starter") ? starter : command).add(read(pom));
        }
        Path projects = root.resolve("libraries");
        write(
                projects.resolve("pom.xml"),
                PROJECT.formatted(
                        version, "..", "all", "<modules><module>command</module><module>starter</module></modules>"));
        write(projects.resolve("command/pom.xml"), PROJECT.formatted(version, "../..", "command", needsOf(command)));
        write(projects.resolve("starter/pom.xml"), PROJECT.formatted(version, "../..", "starter", needsOf(starter)));
        write(projects.resolve(".mvn/jvm.config"), "-XX:TieredStopAtLevel=1");

        CommandProcess.runIn(projects, maven()).succeeded();

        Files.createDirectories(commandFolder);
        Path copied = Files.move(projects.resolve("command/target/dependency"), commandFolder.resolve("lib"));
        return new ReleaseLibraries(jarsIn(copied), jarsIn(projects.resolve("starter/target/dependency")));
    }

    /** Maven as this build was started. */
    private static List<String> maven() {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("releases.maven"), "bin", "mvn").toString(),
                "--batch-mode",
                "-Dmaven.repo.local=" + System.getProperty("releases.repository"),
                "--projects=command,starter",
                COPY));
        String settings = System.getProperty("releases.settings", "");
        if (Files.isRegularFile(Path.of(settings))) {
            command.addAll(List.of("--settings", settings));
        }
        if ("offline=true".equals(System.getProperty("releases.offline"))) {
            command.add("--offline");
        }
        return command;
    }

    /** Leaves out the modules that only repackage others, some of them for {@code javax.jms}. */
    private static List<Path> modulePoms(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(file -> file.endsWith("pom.xml"))
                    .filter(pom -> Files.isDirectory(pom.resolveSibling("src/main/java")))
                    .filter(pom -> !root.relativize(pom).toString().matches(".*(javax|shaded).*"))
                    .filter(pom -> ReleaseCompiler.isCompiled(root.relativize(pom)))
                    .sorted()
                    .toList();
        }
    }

    private static String needsOf(List<Element> modules) throws IOException {
        StringBuilder management = new StringBuilder();
        Map<String, String> dependencies = new LinkedHashMap<>();
        for (Element module : modules) {
            for (Element managed : children(module, "dependencyManagement")) {
                management.append(xmlOf(managed));
            }
            for (Element list : children(module, "dependencies")) {
                for (Element each : children(list, "dependency")) {
                    if (!text(each, "groupId").equals("io.corduroy")
                            && !text(each, "scope").equals("test")) {
                        dependencies.putIfAbsent(text(each, "artifactId") + text(each, "classifier"), xmlOf(each));
                    }
                }
            }
        }
        return management + "<dependencies>" + String.join("", dependencies.values()) + "</dependencies>";
    }

    private static Element read(Path pom) throws IOException {
        try {
            return DocumentBuilderFactory.newDefaultInstance()
                    .newDocumentBuilder()
                    .parse(pom.toFile())
                    .getDocumentElement();
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException("cannot read " + pom, e);
        }
    }

    private static String xmlOf(Element element) throws IOException {
        try {
            Transformer copier = TransformerFactory.newDefaultInstance().newTransformer();
            copier.setOutputProperty(OutputKeys.OMIT_XML_DECLARATION, "yes");
            StringWriter xml = new StringWriter();
            copier.transform(new DOMSource(element), new StreamResult(xml));
            return xml.toString();
        } catch (TransformerException e) {
            throw new IOException("cannot copy the element " + element.getTagName(), e);
        }
    }

    private static List<Element> children(Element parent, String name) {
        List<Element> found = new ArrayList<>();
        for (Node node = parent.getFirstChild(); node != null; node = node.getNextSibling()) {
            if (node instanceof Element child && child.getTagName().equals(name)) {
                found.add(child);
            }
        }
        return found;
    }

    /** Empty if there is no such child. */
    private static String text(Element parent, String name) {
        return children(parent, name).stream()
                .map(child -> child.getTextContent().strip())
                .findFirst()
                .orElse("");
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private static List<Path> jarsIn(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }
}

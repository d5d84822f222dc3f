package io.corduroy.ra.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import javax.jms.ConnectionFactory;
import javax.jms.JMSContext;
import javax.jms.Queue;
import javax.resource.spi.ManagedConnectionFactory;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

/** That nothing in the archive was left as it is for newer servers, and that it needs nothing else. */
@Tag("slow")
class ArchiveTest {

    @TempDir
    private Path directory;

    private DeployedArchive archive;

    @BeforeEach
    void deploy() throws IOException {
        archive = new DeployedArchive(directory);
    }

    @AfterEach
    void undeploy() throws IOException {
        archive.close();
    }

    @Test
    void theDescriptorNamesClassesAndPropertiesThatAreThere() throws Exception {
        Document descriptor = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(archive.file("META-INF/ra.xml").toFile());
        List<String> named = new ArrayList<>();
        NodeList elements = descriptor.getElementsByTagName("*");
        for (int i = 0; i < elements.getLength(); i++) {
            Element element = (Element) elements.item(i);
            if (element.getTagName().matches(".*-(class|interface)|(config-property|messagelistener)-type")) {
                named.add(load(element).getName());
            }
            if (element.getTagName().equals("config-property")) {
                Class<?> type = load(child(element, "config-property-type"));
                String setter = "set" + child(element, "config-property-name").getTextContent();
                named.add(load(owner(element)).getMethod(setter, type).getName());
            }
        }

        assertThat(descriptor.getDocumentElement().getAttribute("xmlns"))
                .isEqualTo("http://xmlns.jcp.org/xml/ns/javaee");
        assertThat(descriptor.getDocumentElement().getAttribute("version")).isEqualTo("1.7");
        assertThat(named).contains("javax.jms.MessageListener", "io.corduroy.ra.CorduroyResourceAdapter", "setUrl");
    }

    private Class<?> load(Element name) throws ClassNotFoundException {
        return Class.forName(name.getTextContent(), true, archive.classes());
    }

    private static Element child(Element parent, String name) {
        return (Element) parent.getElementsByTagName(name).item(0);
    }

    /** The class whose property it is stands before it. */
    private static Element owner(Element property) {
        Node before = property.getPreviousSibling();
        while (!(before instanceof Element element && element.getTagName().endsWith("-class"))) {
            before = before.getPreviousSibling();
        }
        return (Element) before;
    }

    /** The transformer leaves the old names in the list of a record's components, which only reflection reads; jdeps does not count them. */
    @Test
    void noClassOfOursRefersToJakarta(@TempDir Path copies) throws IOException {
        StringWriter references = new StringWriter();
        List<String> arguments = new ArrayList<>(List.of("-verbose:class"));
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(directory, "corduroy-*.jar")) {
            for (Path jar : jars) {
                Path copy = Files.copy(jar, copies.resolve(jar.getFileName()));
                try (FileSystem entries = FileSystems.newFileSystem(copy)) {
                    // With a descriptor, jdeps would need every required module.
                    Files.deleteIfExists(entries.getPath("module-info.class"));
                }
                arguments.add(copy.toString());
            }
        }

        ToolProvider.findFirst("jdeps")
                .orElseThrow()
                .run(
                        new PrintWriter(references),
                        new PrintWriter(Writer.nullWriter()),
                        arguments.toArray(String[]::new));

        assertThat(references.toString().lines())
                .anyMatch(line -> line.contains("-> javax.resource.spi."))
                .anyMatch(line -> line.contains("-> javax.jms."))
                .noneMatch(line -> line.contains("-> jakarta."));
    }

    /** The thread's class loader has another copy of everything, as if the application had brought it. */
    @Test
    void theBrokerInTheArchiveRunsBesideWhatTheApplicationHas() throws Exception {
        ManagedConnectionFactory configuration = (ManagedConnectionFactory) archive.classes()
                .loadClass("io.corduroy.ra.outbound.CorduroyManagedConnectionFactory")
                .getConstructor()
                .newInstance();
        configuration.getClass().getMethod("setUrl", String.class).invoke(configuration, "corduroy:embedded:");
        ConnectionFactory factory = (ConnectionFactory) configuration.createConnectionFactory();

        try (JMSContext context = factory.createContext()) {
            Queue queue = context.createQueue("orders");
            context.createProducer().send(queue, "hello");

            assertThat(context.createConsumer(queue).receiveBody(String.class, 10_000))
                    .isEqualTo("hello");
            assertThat(Thread.getAllStackTraces().keySet())
                    .filteredOn(thread -> thread.getName().startsWith("corduroy"))
                    .isNotEmpty()
                    .allMatch(thread -> thread.getContextClassLoader() == archive.classes());
        }
    }
}

package io.corduroy.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

/** Reads the POMs, because an application that imports the BOM cannot leave out the version of a missing library. */
class BomTest {
    private static final Path ROOT = Path.of("../../..");

    @Test
    void managesEveryShippedLibrary() throws Exception {
        List<String> libraries = librariesIn(ROOT);

        assertThat(libraries).contains("corduroy-client", "corduroy-ra-wildfly");
        assertThat(texts(pomOf(ROOT.resolve("jms-provider/bom")), "//dependencyManagement//artifactId"))
                .containsAll(libraries);
    }

    private static List<String> librariesIn(Path module) throws Exception {
        Document pom = pomOf(module);
        if (texts(pom, "/project/properties/unshipped").contains("true")) {
            return List.of();
        }
        if (!texts(pom, "/project/packaging").contains("pom")) {
            return texts(pom, "/project/artifactId");
        }
        List<String> libraries = new ArrayList<>();
        for (String child : texts(pom, "/project/modules/module")) {
            libraries.addAll(librariesIn(module.resolve(child)));
        }
        return libraries;
    }

    private static Document pomOf(Path module) throws Exception {
        return DocumentBuilderFactory.newDefaultInstance()
                .newDocumentBuilder()
                .parse(module.resolve("pom.xml").toFile());
    }

    private static List<String> texts(Document pom, String path) throws Exception {
        NodeList nodes =
                (NodeList) XPathFactory.newDefaultInstance().newXPath().evaluate(path, pom, XPathConstants.NODESET);
        return IntStream.range(0, nodes.getLength())
                .mapToObj(i -> nodes.item(i).getTextContent())
                .toList();
    }
}

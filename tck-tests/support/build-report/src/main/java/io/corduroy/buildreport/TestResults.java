package io.corduroy.buildreport;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** The outcomes of tests, as Surefire's XML reports give them. */
final class TestResults {
    record Failure(String className, String name, String cause) {
        /** The value of {@code -Dtest} that selects the test. A failure outside a method selects its class. */
        String selector() {
            String method = name.split("[(\\[{]", -1)[0];
            return className.substring(className.lastIndexOf('.') + 1) + (method.matches("\\w+") ? "#" + method : "");
        }
    }

    private final List<Failure> failures = new ArrayList<>();
    private int testCount;
    private int skippedCount;

    /** Reads a folder's reports, except those that an earlier build has left. */
    void read(Path folder, long sinceMs) throws IOException, XMLStreamException {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (DirectoryStream<Path> reports = Files.newDirectoryStream(folder, "TEST-*.xml")) {
            for (Path report : reports) {
                if (Files.getLastModifiedTime(report).toMillis() >= sinceMs) {
                    try (InputStream bytes = Files.newInputStream(report)) {
                        read(XMLInputFactory.newDefaultFactory().createXMLStreamReader(bytes));
                    }
                }
            }
        }
    }

    private void read(XMLStreamReader xml) throws XMLStreamException {
        String className = "";
        String name = "";
        while (xml.hasNext()) {
            if (xml.next() != XMLStreamReader.START_ELEMENT) {
                continue;
            }
            switch (xml.getLocalName()) {
                case "testcase" -> {
                    testCount++;
                    className = attribute(xml, "classname");
                    name = attribute(xml, "name");
                }
                case "skipped" -> skippedCount++;
                case "failure", "error" -> {
                    String cause = attribute(xml, "type") + ": " + attribute(xml, "message");
                    failures.add(new Failure(className, name, cause));
                }
                default -> {}
            }
        }
    }

    private static String attribute(XMLStreamReader xml, String name) {
        return Objects.requireNonNullElse(xml.getAttributeValue(null, name), "").strip();
    }

    void add(TestResults others) {
        failures.addAll(others.failures);
        testCount += others.testCount;
        skippedCount += others.skippedCount;
    }

    List<Failure> failures() {
        return List.copyOf(failures);
    }

    String inWords() {
        if (testCount == 0) {
            return "no tests";
        }
        return String.format(Locale.ROOT, "%,d passed", testCount - skippedCount - failures.size())
                + (failures.isEmpty() ? "" : ", " + failures.size() + " FAILED")
                + (skippedCount == 0 ? "" : ", " + skippedCount + " skipped");
    }
}

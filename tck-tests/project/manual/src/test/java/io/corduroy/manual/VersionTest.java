package io.corduroy.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import io.corduroy.client.CorduroyXAConnectionFactory;
import jakarta.jms.ConnectionMetaData;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What users get names the version of the root POM. */
class VersionTest {
    private static final String VERSION = System.getProperty("corduroy.version");

    @Test
    void theClientReportsIt() throws JMSException {
        ConnectionMetaData data = CorduroyXAConnectionFactory.metaData();

        assertThat(data.getProviderVersion())
                .isEqualTo(VERSION)
                .startsWith(data.getProviderMajorVersion() + "." + data.getProviderMinorVersion() + ".");
    }

    @ParameterizedTest
    @ValueSource(strings = {"archive/target/corduroy-ra.rar", "archive-javax/target/corduroy-ra-javax.rar"})
    void theResourceAdapterDeclaresIt(String file) throws IOException {
        Path path = Checkout.ROOT.resolve("ra-adapter").resolve(file);
        try (FileSystem archive = FileSystems.newFileSystem(path)) {
            assertThat(Files.readString(archive.getPath("META-INF/ra.xml")))
                    .contains("<resourceadapter-version>" + VERSION + "<");
        }
    }

    @Test
    void theExampleApplicationsUseIt() throws IOException {
        Path examples = Checkout.ROOT.resolve("tck-tests/ecosystem/examples/src/applications");

        assertThat(Checkout.files("pom.xml"))
                .filteredOn(pom -> pom.startsWith(examples))
                .filteredOn(pom -> contentOf(pom.toFile()).contains("io.corduroy"))
                .isNotEmpty()
                .allSatisfy(pom -> assertThat(pom).content().contains("<corduroy.version>" + VERSION + "<"));
    }
}

package io.corduroy.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LicensesTest {
    @Test
    void theArchiveHasTheLicenseOfEveryLibrary() throws IOException {
        String name = "corduroy-" + System.getProperty("corduroy.version");
        Path zip = Checkout.ROOT.resolve("jms-provider/distribution/target/" + name + ".zip");
        try (FileSystem archive = FileSystems.newFileSystem(zip);
                Stream<Path> files = Files.walk(archive.getPath(name, "licenses"))) {
            List<String> texts = files.map(Path::toString)
                    .filter(file -> file.contains("/LICENSE"))
                    .toList();
            String readme = Files.readString(archive.getPath(name, "licenses/README.txt"));
            String libraries = Files.readString(archive.getPath(name, "THIRD-PARTY.txt"));

            assertThat(Stream.of(libraries.split("\n\n", -1)).skip(1))
                    .filteredOn(library -> !library.contains("Apache"))
                    .isNotEmpty()
                    .allSatisfy(library -> {
                        String[] coordinates = library.split("[: ]", -1);
                        String folder = "/" + coordinates[1] + "-" + coordinates[2];
                        if (texts.stream().noneMatch(file -> file.contains(folder))) {
                            assertThat(readme).contains(coordinates[0] + ":" + coordinates[1]);
                        }
                    });
        }
    }
}

package io.corduroy.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Descriptors are added to the finished jars, so no compiler notices a package that is missing from one. */
class ModuleDescriptorsTest {

    @Test
    void theModulesThatClientAndServerShareExportEveryPackage() throws IOException {
        for (String module : List.of("protocol", "client/engine")) {
            Path sources = Path.of("../../../jms-provider", module, "src/main/java");
            try (Stream<Path> files = Files.walk(sources)) {
                List<String> exports = files.filter(Files::isRegularFile)
                        .map(file -> sources.relativize(file.getParent()).toString())
                        .map(folder -> "exports " + folder.replace(File.separatorChar, '.') + ";")
                        .distinct()
                        .toList();

                assertThat(sources.resolveSibling("module/module-info.java"))
                        .content()
                        .contains(exports);
            }
        }
    }
}

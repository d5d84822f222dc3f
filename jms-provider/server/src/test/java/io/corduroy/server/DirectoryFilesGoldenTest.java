package io.corduroy.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.storage.FileStorage;
import io.corduroy.log.storage.Storage;
import io.corduroy.server.cluster.DirectoryMark;
import io.corduroy.server.directory.FormerCluster;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The small files that relate a data directory to its cluster keep their names and contents. */
class DirectoryFilesGoldenTest {
    @Test
    void theFormerClusterKeepsItsFormat(@TempDir Path directory) throws IOException {
        FormerCluster former = new FormerCluster(0x0123_4567_89ab_cdefL, true);
        try (Storage storage = FileStorage.open(directory)) {
            former.write(storage);

            assertThat(directory.resolve("former-cluster")).content().isEqualTo("id: 0123456789abcdef\nended: true\n");
            assertThat(FormerCluster.read(storage)).hasValue(former);
        }
    }

    @ParameterizedTest
    @CsvSource({"JOINING,joining", "SUPERSEDED,superseded"})
    void aMarkIsAnEmptyFile(DirectoryMark mark, String file, @TempDir Path directory) throws IOException {
        try (Storage storage = FileStorage.open(directory)) {
            mark.set(storage);

            assertThat(directory.resolve(file)).isEmptyFile();
            assertThat(mark.isIn(storage)).isTrue();
        }
    }
}

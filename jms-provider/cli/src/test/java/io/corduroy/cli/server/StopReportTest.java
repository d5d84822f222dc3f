package io.corduroy.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.junit.jupiter.api.Test;

class StopReportTest {
    @Test
    void runningOutOfMemoryIsNotBlamedOnTheDisk() {
        OutOfMemoryError heap = new OutOfMemoryError("Java heap space");

        assertThat(ServerRun.whyStopped(heap))
                .contains("ran out of memory", "Java heap space", "-Xmx")
                .doesNotContain("disk");
        assertThat(ServerRun.whyStopped(new IOException("Map failed", heap))).contains("ran out of memory");
    }

    @Test
    void onlyAFailedFileOperationIsBlamedOnTheDisk() {
        assertThat(ServerRun.whyStopped(new UncheckedIOException(new IOException("Input/output error"))))
                .contains("Check the disk");
        assertThat(ServerRun.whyStopped(new IllegalStateException("lane 3 is missing")))
                .contains("lane 3 is missing", "bug")
                .doesNotContain("disk");
    }
}

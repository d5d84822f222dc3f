package io.corduroy.faults.cluster;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Delays every fsync of one process, through a preloaded library that reads the delay from a file. Needs {@code gcc}. */
final class SlowFsync {
    static final int FOREVER = Integer.MAX_VALUE;

    private static final String SOURCE = """
            #include <stdio.h>
            #include <stdlib.h>
            #include <sys/syscall.h>
            #include <unistd.h>

            static long delay_ms(void) {
                long ms = 0;
                FILE *file = fopen(getenv("FSYNC_DELAY_FILE"), "r");
                if (file) {
                    if (fscanf(file, "%ld", &ms) != 1) ms = 0;
                    fclose(file);
                }
                return ms;
            }

            static int delayed(long call, int fd) {
                for (long waited = 0; waited < delay_ms(); waited += 200) usleep(200000);
                return syscall(call, fd);
            }

            int fsync(int fd) { return delayed(SYS_fsync, fd); }
            int fdatasync(int fd) { return delayed(SYS_fdatasync, fd); }
            """;

    private final Path control;
    private final String library;

    SlowFsync(Path control) {
        this.control = control;
        library = control + ".so";
        try {
            Tool.feed(SOURCE, "gcc", "-shared", "-fPIC", "-x", "c", "-o", library, "-");
        } catch (IOException e) {
            abort("SKIPPED: slow disks need Linux and gcc: " + e.getMessage());
        }
    }

    /** What to write before the process's command. */
    List<String> enter() {
        return List.of("env", "LD_PRELOAD=" + library, "FSYNC_DELAY_FILE=" + control);
    }

    /** In steps of 200 ms; also for the calls that are waiting. */
    void delay(int ms) throws IOException {
        Files.writeString(control, Integer.toString(ms));
    }
}

package io.corduroy.load.bench;

import com.sun.tools.attach.AgentInitializationException;
import com.sun.tools.attach.AgentLoadException;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Samples a run's processes with async-profiler every millisecond and writes collapsed stacks. */
final class Profiler {

    private final Path library;
    private final Path directory;
    private final String run;

    private Profiler(Path library, Path directory, String run) {
        this.library = library;
        this.directory = directory;
        this.run = run;
    }

    /**
     * Creates the profiler of a run.
     *
     * @param directory receives the agent library and the profiles
     * @param run prefix of the file names
     * @throws IOException if there is no profiler for this system
     */
    static Profiler of(Path directory, String run) throws IOException {
        String processor = System.getProperty("os.arch").equals("aarch64") ? "arm64" : "x64";
        try (InputStream packed = Profiler.class.getResourceAsStream("/linux-" + processor + "/libasyncProfiler.so")) {
            if (packed == null || !System.getProperty("os.name").equals("Linux")) {
                throw new IOException("--profile needs Linux on x86-64 or aarch64");
            }
            Path library = directory.resolve("libasyncProfiler.so").toAbsolutePath();
            Files.copy(packed, library, StandardCopyOption.REPLACE_EXISTING);
            return new Profiler(library, directory.toAbsolutePath(), run);
        }
    }

    void begin(long pid) throws IOException {
        tell(pid, "start,event=cpu,interval=1ms,threads");
    }

    /** @param process {@code server} or {@code client} */
    void end(long pid, String process) throws IOException {
        tell(pid, "stop,collapsed,threads,file=" + directory.resolve(run + "." + process + ".collapsed"));
    }

    private void tell(long pid, String what) throws IOException {
        try {
            VirtualMachine vm = VirtualMachine.attach(Long.toString(pid));
            try {
                vm.loadAgentPath(library.toString(), what);
            } finally {
                vm.detach();
            }
        } catch (AttachNotSupportedException | AgentLoadException | AgentInitializationException e) {
            throw new IOException("process " + pid + " cannot be profiled: " + e.getMessage(), e);
        }
    }
}

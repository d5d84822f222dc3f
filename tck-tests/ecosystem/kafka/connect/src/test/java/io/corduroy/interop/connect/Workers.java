package io.corduroy.interop.connect;

import io.corduroy.harness.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Starts Kafka's Connect and MirrorMaker commands from this VM's class path. */
final class Workers {
    private Workers() {}

    static Program start(Path directory, Class<?> command, String properties) throws IOException {
        // The default scans every class on the class path for plugins, which takes long. MirrorMaker needs the prefix.
        String discovery = "plugin.discovery=service_load\ncorduroy.plugin.discovery=service_load\n";
        Path file = Files.writeString(directory.resolve("worker.properties"), properties + discovery);
        return new Program(
                directory,
                "worker",
                Program.java("-Dkafka.log=info", "-cp", System.getProperty("java.class.path"), command.getName()),
                file);
    }
}

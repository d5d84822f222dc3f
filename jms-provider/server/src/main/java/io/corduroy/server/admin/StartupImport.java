package io.corduroy.server.admin;

import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.ServiceLoader;

/** The import of {@code node.definitions}. The command's module, which knows the format, provides it. */
public interface StartupImport {
    /** The content of a valid file. */
    interface Changes {
        /**
         * Makes the changes, and throws if one fails.
         *
         * @param unlessEnforced whether a file with access rules is skipped if the server enforces its own
         */
        void apply(AdminService administration, boolean unlessEnforced) throws IOException;
    }

    /** Reads a file, and throws {@link ConfigException} if it is missing or invalid. */
    Changes read(Path file);

    /** Reads the configured file, if there is one. */
    static Optional<Changes> of(NodeConfig config) {
        return config.get(Settings.NODE_DEFINITIONS)
                .map(file -> ServiceLoader.load(StartupImport.class, StartupImport.class.getClassLoader())
                        .findFirst()
                        .orElseThrow(
                                () -> new ConfigException(
                                        "node.definitions needs io.corduroy:corduroy-cli on the class path; add it or remove the setting"))
                        .read(file));
    }
}

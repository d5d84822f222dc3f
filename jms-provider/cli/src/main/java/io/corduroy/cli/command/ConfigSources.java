package io.corduroy.cli.command;

import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.server.text.TextLines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The command-line sources of a node's configuration.
 *
 * @param file from {@code --config}
 * @param data from {@code --data}
 * @param listen from {@code --listen}
 * @param assignments from {@code --set}
 */
public record ConfigSources(
        Optional<Path> file, Optional<String> data, Optional<String> listen, List<String> assignments) {

    /**
     * Reads the file, the environment and the command line; later ones win.
     *
     * @throws ConfigException if a setting is unknown or out of range
     */
    public NodeConfig read() {
        NodeConfig config = file.map(ConfigSources::readFile)
                .orElseGet(NodeConfig::defaults)
                .withEnvironment(System.getenv());
        for (String assignment : assignments) {
            config = config.withAssignment(assignment);
        }
        if (data.isPresent()) {
            config = config.with(Settings.NODE_DATA.key(), data.get(), "--data");
        }
        if (listen.isPresent()) {
            config = config.with(Settings.LISTEN_ADDRESS.key(), listen.get(), "--listen");
        }
        return config;
    }

    /** Standard input is not copied to a file, because a configuration may contain secrets. */
    public static NodeConfig readFile(Path file) {
        if (!FileArgument.isStandard(file)) {
            return NodeConfig.read(file);
        }
        try {
            String yaml = TextLines.read(System.in, FileArgument.STANDARD_INPUT);
            if (yaml.isBlank()) { // the command that feeds the pipe has probably failed
                throw new ConfigException("--config -: standard input is empty");
            }
            return NodeConfig.parse(FileArgument.STANDARD_INPUT, yaml);
        } catch (IOException e) {
            throw new ConfigException(String.valueOf(e.getMessage()), e);
        }
    }
}

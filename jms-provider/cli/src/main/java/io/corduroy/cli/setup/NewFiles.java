package io.corduroy.cli.setup;

import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The files that a command is going to write below a directory. None is written if any of them exists. */
final class NewFiles {
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Content(byte[] bytes, boolean secret) {}

    private final Path directory;
    private final Map<Path, Content> files = new LinkedHashMap<>();

    NewFiles(Path directory) {
        this.directory = directory;
    }

    void add(String path, String text) {
        add(path, text.getBytes(StandardCharsets.UTF_8));
    }

    void add(String path, byte[] bytes) {
        files.put(directory.resolve(path), new Content(bytes, false));
    }

    /** Only its owner can read it, from the moment that it exists. */
    void addSecret(String path, String text) {
        files.put(directory.resolve(path), new Content(text.getBytes(StandardCharsets.UTF_8), true));
    }

    /** Adds {@code PATH.crt} and {@code PATH.key}. */
    void add(String path, Authority.Identity identity) {
        add(path + ".crt", identity.certificate());
        addSecret(path + ".key", identity.key());
    }

    /** After a failure, the files that it has written are deleted, so that the command can be repeated. */
    void write() throws IOException {
        for (Path file : files.keySet()) {
            if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
                throw new CommandFailure(ExitCode.CONFLICT, file + " exists, so nothing was written");
            }
        }
        List<Path> written = new ArrayList<>();
        try {
            for (Map.Entry<Path, Content> file : files.entrySet()) {
                Path parent = Objects.requireNonNull(file.getKey().getParent());
                if (!Files.isDirectory(parent)) { // createDirectories refuses a link to one
                    Files.createDirectories(parent);
                }
                written.add(Files.createFile(file.getKey(), accessTo(file.getValue())));
                Files.write(file.getKey(), file.getValue().bytes);
            }
        } catch (IOException e) {
            for (Path file : written) {
                Files.deleteIfExists(file);
            }
            throw e;
        }
    }

    private FileAttribute<?>[] accessTo(Content content) {
        return content.secret
                        && directory
                                .getFileSystem()
                                .supportedFileAttributeViews()
                                .contains("posix")
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
                }
                : new FileAttribute<?>[0];
    }
}

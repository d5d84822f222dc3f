package io.corduroy.cli.command;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.UserPrincipal;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.LoggerFactory;

/**
 * Gives the files that an offline command creates to the account that runs the server, which could not open those of root. That
 * account is the owner of the file {@code node}.
 */
public final class DirectoryOwner implements Closeable {
    private final Path directory;
    private final UserPrincipal owner;
    private final Set<Path> foreignBefore;

    public DirectoryOwner(Path directory) throws IOException {
        this(directory, directory);
    }

    /** For a new directory that takes the place of another. */
    public DirectoryOwner(Path directory, Path former) throws IOException {
        this.directory = directory.toRealPath();
        owner = Files.getOwner(former.resolve("node"), LinkOption.NOFOLLOW_LINKS);
        foreignBefore = directory.equals(former) ? foreign() : Set.of();
    }

    private Set<Path> foreign() throws IOException {
        Set<Path> found = new HashSet<>();
        if (directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            collect(directory, found);
            if (!Files.getOwner(directory).equals(owner)) {
                found.add(directory);
            }
        }
        return found;
    }

    private void collect(Path parent, Set<Path> found) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(parent)) {
            for (Path file : files) {
                if (!Files.getOwner(file, LinkOption.NOFOLLOW_LINKS).equals(owner)) {
                    found.add(file);
                }
                if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS) && Files.isReadable(file)) {
                    collect(file, found);
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        for (Path file : foreign()) {
            if (!foreignBefore.contains(file)) {
                try {
                    Files.getFileAttributeView(file, FileOwnerAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                            .setOwner(owner);
                } catch (FileSystemException e) { // only root may do that
                    LoggerFactory.getLogger(DirectoryOwner.class)
                            .warn(
                                    "new files in {} do not belong to {}; check that the server can write them: {}",
                                    directory,
                                    owner,
                                    e.getMessage());
                    return;
                }
            }
        }
    }
}

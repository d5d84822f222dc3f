package io.corduroy.log.storage;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** A {@link Storage} on a real file system. */
public final class FileStorage implements Storage {
    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rwx------");
    private static final Set<String> SPARSE_FILE_SYSTEMS = Set.of("ext4", "xfs");

    private final Path directory;
    private final boolean writable;
    private final @Nullable DirectoryLock lock;

    /** Shared with the subdirectories. A background task may hold a file that no log knows yet. */
    private final Set<LogFile> openFiles;

    private FileStorage(Path directory, boolean writable, @Nullable DirectoryLock lock, Set<LogFile> openFiles) {
        this.openFiles = openFiles;
        this.directory = directory;
        this.writable = writable;
        this.lock = lock;
    }

    /**
     * Opens and locks a directory. If it is absent, it is created with access for its owner only.
     *
     * <p>The operating system holds the lock, on the file {@code lock}, and releases it when the process ends.
     *
     * @throws DirectoryLockedException if another process, or another storage of this process, holds the lock
     */
    public static FileStorage open(Path directory) throws IOException {
        createDurably(directory.toAbsolutePath().normalize(), true);
        return new FileStorage(directory, true, DirectoryLock.acquire(directory), ConcurrentHashMap.newKeySet());
    }

    /**
     * Opens a directory read-only, without locking it.
     *
     * @throws NotDirectoryException if there is no such directory
     */
    public static FileStorage readOnly(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            throw new NotDirectoryException(directory.toString());
        }
        return new FileStorage(directory, false, null, ConcurrentHashMap.newKeySet());
    }

    /** Whether a process holds the lock that {@link #open} takes on this directory. */
    public static boolean isLocked(Path directory) throws IOException {
        return DirectoryLock.isHeld(directory);
    }

    /** Denies other accounts access to an existing directory. No effect on a file system without POSIX modes. */
    public static void restrictToOwner(Path directory) throws IOException {
        if (hasModes(directory)) {
            Files.setPosixFilePermissions(directory, OWNER_ONLY);
        }
    }

    /** False on Windows, where Java cannot open a directory: a power loss may undo a rename or a new file there. */
    public static boolean canFsyncDirectories() {
        return !System.getProperty("os.name", "").startsWith("Windows");
    }

    @Override
    public long freeBytes() {
        File file = directory.toFile();
        return file.getTotalSpace() == 0 ? Long.MAX_VALUE : file.getUsableSpace();
    }

    @Override
    public boolean hasSparseFiles() {
        try {
            return SPARSE_FILE_SYSTEMS.contains(Files.getFileStore(directory).type());
        } catch (IOException e) {
            return false; // some containers hide their mounts
        }
    }

    @Override
    public String location() {
        return directory.toString();
    }

    @Override
    public List<String> list() throws IOException {
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory, Files::isRegularFile)) {
            for (Path entry : entries) {
                String name = String.valueOf(entry.getFileName());
                if (!name.equals(DirectoryLock.FILE)) {
                    names.add(name);
                }
            }
        }
        Collections.sort(names);
        return names;
    }

    @Override
    public Storage directory(String name) throws IOException {
        Path child = directory.resolve(name);
        if (writable) {
            createDurably(child.toAbsolutePath().normalize(), true);
            return new FileStorage(child, true, null, openFiles);
        }
        return readOnly(child);
    }

    @Override
    public LogFile create(String name) throws IOException {
        requireWritable();
        Path path = directory.resolve(name);
        try {
            return opened(
                    path,
                    FileChannel.open(
                            path, StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE));
        } catch (IOException e) {
            throw FileLogFile.named(e, path, 0);
        }
    }

    @Override
    public LogFile open(String name) throws IOException {
        Path path = directory.resolve(name);
        return opened(
                path,
                writable
                        ? FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)
                        : FileChannel.open(path, StandardOpenOption.READ));
    }

    private LogFile opened(Path path, FileChannel channel) {
        LogFile file = new FileLogFile(path, channel, openFiles);
        if (writable) {
            openFiles.add(file);
        }
        return file;
    }

    @Override
    public void rename(String from, String to) throws IOException {
        requireWritable();
        Files.move(
                directory.resolve(from),
                directory.resolve(to),
                StandardCopyOption.ATOMIC_MOVE,
                StandardCopyOption.REPLACE_EXISTING);
    }

    @Override
    public void delete(String name) throws IOException {
        requireWritable();
        Files.deleteIfExists(directory.resolve(name));
    }

    @Override
    public void fsyncDirectory() throws IOException {
        requireWritable();
        fsyncDirectory(directory);
    }

    @Override
    public void close() throws IOException {
        if (lock != null) {
            try (lock) {
                for (LogFile file : openFiles) {
                    file.close();
                }
            }
        }
    }

    private void requireWritable() throws IOException {
        if (!writable) {
            throw new IOException("directory " + directory + " was opened read-only");
        }
    }

    private static void createDurably(Path directory, boolean ownerOnly) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        Path parent = directory.getParent();
        if (parent != null) {
            createDurably(parent, false);
        }
        if (ownerOnly && hasModes(directory)) {
            Files.createDirectory(directory, PosixFilePermissions.asFileAttribute(OWNER_ONLY));
        } else {
            Files.createDirectory(directory);
        }
        if (parent != null) {
            fsyncDirectory(parent);
        }
    }

    private static boolean hasModes(Path directory) {
        return directory.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    private static void fsyncDirectory(Path directory) throws IOException {
        if (!canFsyncDirectories()) {
            return;
        }
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}

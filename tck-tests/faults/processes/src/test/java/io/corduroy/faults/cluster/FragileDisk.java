package io.corduroy.faults.cluster;

import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A small file system for one node, in a file: it can be filled up, and it can fail. Needs loop devices and the right to mount them. */
final class FragileDisk implements AutoCloseable {
    private static final Pattern OURS = Pattern.compile(" (\\S*/cluster-(\\d+)-[^/ ]+/node-\\d+) ");

    private final Path directory;
    private final Path image;
    private final Thread unmount = new Thread(this::unmountQuietly, "unmount");

    /**
     * Makes it and mounts it.
     *
     * @param directory where; made for it, within one of a name that begins with {@code cluster-PID-}
     * @throws IOException if that is not possible here; the text says why
     */
    FragileDisk(Path directory, int mib) throws IOException {
        this.directory = directory;
        this.image = directory.resolveSibling(directory.getFileName() + ".disk");
        unmountOfTheDead();
        try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
            file.setLength((long) mib << 20);
        }
        Tool.run("mkfs.ext4", "-q", "-F", "-m", "0", image.toString());
        Files.createDirectory(directory);
        Runtime.getRuntime().addShutdownHook(unmount);
        mount();
        Files.delete(directory.resolve("lost+found"));
    }

    private void mount() throws IOException {
        Tool.run("mount", "-o", "loop", image.toString(), directory.toString());
    }

    /** Fills the disk with a foreign file. */
    void fill() throws IOException {
        byte[] block = new byte[64 << 10];
        try (OutputStream out = Files.newOutputStream(ballast())) {
            while (true) {
                out.write(block);
            }
        } catch (IOException e) {
            if (directory.toFile().getUsableSpace() > 2L * block.length) {
                throw e;
            }
        }
    }

    private Path ballast() {
        return directory.resolve("ballast");
    }

    void free() throws IOException {
        Files.delete(ballast());
    }

    /** Makes every write and fsync fail, as ext4 does after a device error. */
    void fail() throws IOException {
        Tool.run("mount", "-o", "remount,abort", directory.toString());
    }

    /** Remounts the disk with what was fsynced before the failure. It must not be in use. */
    void repair() throws IOException {
        Tool.run("umount", directory.toString());
        mount();
    }

    private static void unmountOfTheDead() throws IOException {
        Matcher found = OURS.matcher(Files.readString(Path.of("/proc/mounts")));
        while (found.find()) {
            if (ProcessHandle.of(Long.parseLong(found.group(2))).isEmpty()) {
                Tool.run("umount", "-l", found.group(1));
            }
        }
    }

    private void unmountQuietly() {
        try {
            Tool.run("umount", "-l", directory.toString());
            Files.delete(image);
        } catch (IOException e) {
            System.err.println("left mounted, or its file " + image + " is left: " + e.getMessage());
        }
    }

    @Override
    public void close() {
        unmountQuietly();
        Runtime.getRuntime().removeShutdownHook(unmount);
    }
}

package io.corduroy.ra.archive;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** The archive as an application server has it: unpacked, its jars in a class loader that has the server's interfaces above it, and nothing else. */
final class DeployedArchive implements AutoCloseable {

    private final URLClassLoader classes;
    private final Path directory;

    DeployedArchive(Path directory) throws IOException {
        this.directory = directory;
        List<URL> jars = new ArrayList<>();
        try (ZipFile archive = new ZipFile(System.getProperty("archive"))) {
            for (Enumeration<? extends ZipEntry> all = archive.entries(); all.hasMoreElements(); ) {
                ZipEntry entry = all.nextElement();
                Path file = directory.resolve(entry.getName());
                if (!entry.isDirectory()) {
                    Files.createDirectories(file.getParent());
                    try (InputStream content = archive.getInputStream(entry)) {
                        Files.copy(content, file);
                    }
                }
                if (entry.getName().endsWith(".jar")) {
                    jars.add(file.toUri().toURL());
                }
            }
        }
        classes = new URLClassLoader(jars.toArray(URL[]::new), new Interfaces());
    }

    /** The classes that a server exposes to all deployments. */
    private static final class Interfaces extends ClassLoader {
        Interfaces() {
            super(getPlatformClassLoader());
        }

        /** WildFly hides such parts of the JDK. */
        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.startsWith("com.sun.net.")) {
                throw new ClassNotFoundException(name);
            }
            return super.loadClass(name, resolve);
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (name.matches("javax\\.(jms|resource|transaction)\\..*")) {
                return DeployedArchive.class.getClassLoader().loadClass(name);
            }
            throw new ClassNotFoundException(name);
        }
    }

    ClassLoader classes() {
        return classes;
    }

    Path file(String name) {
        return directory.resolve(name);
    }

    @Override
    public void close() throws IOException {
        classes.close();
    }
}

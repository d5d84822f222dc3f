package io.corduroy.cli.transfer;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Another broker's client jars, isolated from Corduroy's libraries. */
public final class ClientLibrary extends URLClassLoader {
    /** Loads from jars, and from directories of jars. */
    public ClientLibrary(List<Path> paths) throws IOException {
        super(new URL[0], getPlatformClassLoader());
        for (Path path : paths) {
            try (Stream<Path> files = Files.isDirectory(path)
                    ? Files.list(path).filter(file -> file.toString().endsWith(".jar"))
                    : Stream.of(path)) {
                for (Path jar : files.sorted().toList()) {
                    addURL(jar.toUri().toURL());
                }
            }
        }
    }

    /** Supplies the APIs that client jars often leave out. */
    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (name.startsWith("org.slf4j.") || name.startsWith("jakarta.jms.")) {
            return Class.forName(name);
        }
        return super.findClass(name);
    }

    /** Creates a factory that has a constructor for a URL. */
    ConnectionFactory factory(String className, String url) throws JMSException {
        try {
            return (ConnectionFactory) JmsBridge.wrap(
                    loadClass(className).getConstructor(String.class).newInstance(url));
        } catch (ReflectiveOperationException | LinkageError e) {
            throw JmsBridge.failure(e);
        }
    }
}

package io.corduroy.cli.transfer;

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

    /** Calls the public constructor that takes exactly the classes of the arguments. A JMS object is bridged. */
    Object create(String className, Object... arguments) throws JMSException {
        try {
            Class<?>[] types = Stream.of(arguments).map(Object::getClass).toArray(Class<?>[]::new);
            return JmsBridge.wrap(loadClass(className).getConstructor(types).newInstance(arguments));
        } catch (ReflectiveOperationException | LinkageError e) {
            throw JmsBridge.failure(e);
        }
    }
}

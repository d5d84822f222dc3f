package io.corduroy.tck;

import com.sun.ts.lib.porting.TSJMSObjects;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;

/** Loads a copy of the TCK, which keeps its JNDI context in a static field, so that one JVM can test several brokers. */
final class TckLoader extends URLClassLoader {
    /** The folder is for {@code jndi.properties}. */
    TckLoader(Path folder, List<Path> classPath) throws IOException {
        super(new URL[] {folder.toUri().toURL()}, TckLoader.class.getClassLoader());
        addURL(TSJMSObjects.class.getProtectionDomain().getCodeSource().getLocation());
        for (Path entry : classPath) {
            addURL(entry.toUri().toURL());
        }
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("com.sun.ts.")) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        return loaded != null ? loaded : findClass(name);
    }
}

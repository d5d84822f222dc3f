package io.corduroy.tck.container;

import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the test classes in a folder. */
final class Suite {

    private static final Pattern TEST = Pattern.compile("com/sun/ts/tests/jms/[\\w/]+Test\\.class");

    private Suite() {}

    /**
     * The classes with a deployment, in order of their names.
     *
     * @param apis the jars of the Jakarta APIs
     * @param wanted asked for each {@code class#method}
     * @throws IllegalArgumentException if the folder has no such class
     */
    static List<TestClass> in(Path folder, List<Path> apis, Predicate<String> wanted)
            throws IOException, ClassNotFoundException {
        List<URL> urls = new ArrayList<>(List.of(folder.toUri().toURL()));
        for (Path api : apis) {
            urls.add(api.toUri().toURL());
        }
        // The TCK's helpers extend classes of the APIs, so they must come from this loader too.
        urls.add(
                Libraries.locationOf(com.sun.ts.lib.util.TestUtil.class).toUri().toURL());
        ClassLoader loader = new URLClassLoader(urls.toArray(URL[]::new), withoutHelpers());
        List<TestClass> found = new ArrayList<>();
        for (String name : classNamesIn(folder)) {
            Class<?> type = Class.forName(name, false, loader);
            for (Method method : type.getDeclaredMethods()) {
                if (method.getName().startsWith("createDeployment")) {
                    found.add(TestClass.of(type, method, wanted));
                }
            }
        }
        if (found.isEmpty()) {
            throw new IllegalArgumentException("no in-container test of the TCK in " + folder
                    + ": expected the compiled classes and descriptors of messaging-inside-container");
        }
        return found.stream().filter(each -> !each.tests().isEmpty()).toList();
    }

    private static ClassLoader withoutHelpers() {
        return new ClassLoader(Suite.class.getClassLoader()) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (name.startsWith("com.sun.ts.")) {
                    throw new ClassNotFoundException(name);
                }
                return super.loadClass(name, resolve);
            }
        };
    }

    private static List<String> classNamesIn(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(folder)) {
            return files.map(file -> folder.relativize(file).toString().replace('\\', '/'))
                    .filter(TEST.asMatchPredicate())
                    .map(file -> file.replace(".class", "").replace('/', '.'))
                    .sorted()
                    .toList();
        }
    }
}

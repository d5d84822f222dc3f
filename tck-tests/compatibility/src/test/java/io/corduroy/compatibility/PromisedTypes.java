package io.corduroy.compatibility;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The types of a release whose public members must stay: every type of the first release, and later types unless that
 * release documents their package as internal.
 */
final class PromisedTypes {

    /** Types in internal packages that the manual tells applications to use. */
    private static final Set<String> RECOMMENDED = Set.of(
            "io.corduroy.server.ControlledBroker",
            "io.corduroy.server.EmbeddedBroker",
            "io.corduroy.server.login.LdapLoginModule");

    /** Its documentation calls only its subpackages internal. */
    private static final String CLIENT_API = "io.corduroy.client";

    private static final Pattern INTERNAL = Pattern.compile("\\binternal\\b", Pattern.CASE_INSENSITIVE);
    private static final String SOURCES = ".src.main.java.";

    private final Set<String> firstTypes = new HashSet<>();
    private final Set<String> internalPackages = new HashSet<>();

    PromisedTypes(Release release) throws IOException, InterruptedException {
        try (ZipFile zip = new ZipFile(Release.FIRST.build().jar().toFile())) {
            zip.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.endsWith(".class"))
                    .forEach(name -> firstTypes.add(withoutLastPart(name).replace('/', '.')));
        }
        Path root = release.build().root();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file :
                    files.filter(each -> each.endsWith("package-info.java")).toList()) {
                String folder = root.relativize(file.getParent()).toString().replace(File.separatorChar, '.');
                if (folder.contains(SOURCES)
                        && INTERNAL.matcher(Files.readString(file)).find()) {
                    internalPackages.add(folder.substring(folder.indexOf(SOURCES) + SOURCES.length()));
                }
            }
        }
        internalPackages.remove(CLIENT_API);
    }

    /** Takes a binary name, such as {@code a.Outer$Inner}. */
    boolean contains(String type) {
        return firstTypes.contains(type)
                || (type.startsWith("io.corduroy.") && !internalPackages.contains(withoutLastPart(type)))
                || RECOMMENDED.contains(type.split("\\$", 2)[0]);
    }

    private static String withoutLastPart(String name) {
        return name.substring(0, name.lastIndexOf('.'));
    }
}

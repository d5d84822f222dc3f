package io.corduroy.cli.brokerconfig;

import io.corduroy.server.config.ConfigException;
import io.corduroy.transport.text.TextInput;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds and parses the configuration files of the broker that is migrated. */
final class SourceFiles {
    private static final int MAX_INCLUDES = 1_000;
    private static final int MAX_INCLUDE_DEPTH = 10;

    /** A file that exists. */
    record File(Path path, Function<Path, Optional<byte[]>> disk) {
        byte[] bytes() {
            return disk.apply(path).orElseThrow(() -> new ConfigException("cannot read " + path));
        }

        String name() {
            return String.valueOf(path.getFileName());
        }

        String text(Charset unmarked) {
            try {
                return TextInput.decode(bytes(), unmarked);
            } catch (IOException e) {
                throw new ConfigException("cannot read " + path, e);
            }
        }

        /** Both brokers read these as ISO 8859-1. */
        Map<String, String> properties() {
            Properties properties = new Properties();
            try {
                properties.load(new StringReader(text(StandardCharsets.ISO_8859_1)));
            } catch (IOException | IllegalArgumentException e) {
                throw new ConfigException(path + ": invalid properties file: " + e.getMessage(), e);
            }
            Map<String, String> sorted = new TreeMap<>();
            properties.forEach((key, value) -> sorted.put((String) key, (String) value));
            return sorted;
        }
    }

    final PlaceholderResolver placeholders;

    /** The root item of each parsed file or entry. The report lists all items below them. */
    final List<ConfigItem> roots = new ArrayList<>();

    private final Path directory;
    private final Function<Path, Optional<byte[]>> disk;
    private int includeCount;

    SourceFiles(Path main, Function<Path, Optional<byte[]>> disk, PlaceholderResolver placeholders) {
        this.directory = Objects.requireNonNull(main.getParent());
        this.disk = disk;
        this.placeholders = placeholders;
        for (String name : List.of("activemq.conf", "artemis.instance.etc")) {
            placeholders.found.put(name, directory.toString());
        }
        for (String name : List.of("activemq.base", "activemq.home", "artemis.instance")) {
            placeholders.found.put(name, directory.resolve("..").normalize().toString());
        }
    }

    Optional<File> find(String location) {
        return find(location, directory);
    }

    /** The last resort is the main file's directory, because files are often copied there from the broker's machine. */
    private Optional<File> find(String location, Path base) {
        String path = placeholders
                .replace(location)
                .strip()
                .replace('\\', '/')
                .replaceFirst("^(file:(//(?=/))?|classpath:/?)", "");
        if (path.matches("(?s)(//|\\w{2,}:).*")) {
            return Optional.empty(); // a URL or a network share
        }
        try {
            return Stream.of(base.resolve(path), directory.resolve(path.substring(path.lastIndexOf('/') + 1)))
                    .map(Path::normalize)
                    .filter(candidate -> disk.apply(candidate).isPresent())
                    .findFirst()
                    .map(found -> new File(found, disk));
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    /** Creates a root item, and adds it to those that the report lists. */
    ConfigItem root(String place, String name) {
        ConfigItem root = new ConfigItem(place, name, placeholders);
        roots.add(root);
        return root;
    }

    ConfigItem xml(File file) {
        ConfigItem root = withIncludes(file, 0);
        roots.add(root);
        return root;
    }

    private ConfigItem withIncludes(File file, int depth) {
        if (depth > MAX_INCLUDE_DEPTH || includeCount++ > MAX_INCLUDES) {
            throw new ConfigException(file.name() + " includes itself, or there are more than " + MAX_INCLUDES
                    + " includes or " + MAX_INCLUDE_DEPTH + " levels");
        }
        ConfigItem root = XmlReader.read(file.name(), file.bytes(), placeholders);
        Path base = Objects.requireNonNull(file.path().getParent());
        for (ConfigItem parent : root.tree().toList()) {
            for (ConfigItem include : parent.named("include")) {
                include.child("href").ifPresent(href -> {
                    if (include.child("xpointer").isPresent()
                            || !include.take("parse", "xml").equals("xml")) {
                        throw new ConfigException(
                                include.place + ": only whole XML files can be included; paste the content");
                    }
                    File included = find(href.text.toString(), base)
                            .orElseThrow(() -> new ConfigException(
                                    include.place + ": the included file is missing or not local; copy it to "
                                            + directory + " and include it by name"));
                    parent.children.add(parent.children.indexOf(include), withIncludes(included, depth + 1));
                    include.tree().forEach(item -> item.converted("read " + included.path()));
                });
            }
        }
        for (ConfigItem spring : root.named("import")) {
            String resource =
                    spring.child("resource").map(item -> item.text.toString()).orElse("");
            if (resource.matches("(.*[/:])?jetty[^/]*\\.xml")) {
                spring.unsupported("the web console's file is not read; set http.address for Corduroy's console");
            } else {
                find(resource, base)
                        .ifPresentOrElse(
                                imported -> {
                                    root.children.add(withIncludes(imported, depth + 1));
                                    spring.tree().forEach(item -> item.converted("read " + imported.path()));
                                },
                                () -> missing(spring));
            }
        }
        return root;
    }

    void missing(ConfigItem reference) {
        reference.unsupported("the file is missing or not local; copy it to " + directory + " and convert again");
    }
}

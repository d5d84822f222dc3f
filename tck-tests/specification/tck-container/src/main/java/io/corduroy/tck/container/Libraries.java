package io.corduroy.tck.container;

import com.sun.ts.lib.util.TestUtil;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jboss.shrinkwrap.api.ArchivePath;
import org.jboss.shrinkwrap.api.Filters;
import org.jboss.shrinkwrap.api.GenericArchive;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.exporter.ZipExporter;
import org.jboss.shrinkwrap.api.importer.ZipImporter;

/** The jars that the TCK's applications expect their containers to have. */
final class Libraries {

    private Libraries() {}

    static Path locationOf(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Only the TCK's library: its vehicles must be loaded with the application whose tests they load by name. */
    static Path writeHelpers(Path folder) {
        Path jar = folder.resolve("tck-helpers.jar");
        ShrinkWrap.create(ZipImporter.class)
                .importFrom(locationOf(TestUtil.class).toFile(), Filters.include("/com/sun/ts/lib/.*"))
                .as(ZipExporter.class)
                .exportTo(jar.toFile(), true);
        return jar;
    }

    /** Unpacks the jars of the resource adapter's archive, which application clients need. */
    static List<Path> unpack(Path rar, Path folder) throws IOException {
        GenericArchive archive = ShrinkWrap.createFromZipFile(GenericArchive.class, rar.toFile());
        List<Path> jars = new ArrayList<>();
        for (ArchivePath path :
                archive.getContent(Filters.include("/[^/]+\\.jar")).keySet()) {
            Path jar = Files.createDirectories(folder).resolve(path.get().substring(1));
            try (InputStream bytes = archive.get(path).getAsset().openStream()) {
                Files.copy(bytes, jar);
            }
            jars.add(jar);
        }
        return jars;
    }
}

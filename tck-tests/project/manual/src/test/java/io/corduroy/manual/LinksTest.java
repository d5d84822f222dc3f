package io.corduroy.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LinksTest {
    private static final Pattern CITED_PAGE = Pattern.compile("(?<=[ `(])(?:[\\w-]+/)+[\\w-]+\\.md\\b");

    @Test
    void everyLinkAndAnchorResolves() throws IOException {
        List<Path> pages = Checkout.files(".md");

        assertThat(pages).isNotEmpty();
        assertThat(brokenLinksOf(pages)).isEmpty();
    }

    @Test
    void everyLinkAndAnchorResolvesInTheArchive() throws IOException {
        String name = "corduroy-" + System.getProperty("corduroy.version");
        try (FileSystem archive = FileSystems.newFileSystem(
                        Checkout.ROOT.resolve("jms-provider/distribution/target/" + name + ".zip"));
                Stream<Path> files = Files.walk(archive.getPath(name))) {
            List<Path> pages =
                    files.filter(file -> file.toString().endsWith(".md")).toList();

            assertThat(pages).map(Path::toString).contains(name + "/README.md", name + "/docs/reference/settings.md");
            assertThat(brokenLinksOf(pages)).isEmpty();
        }
    }

    private static List<String> brokenLinksOf(List<Path> pages) throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path file : pages) {
            Page.read(file).brokenLinks().forEach(link -> broken.add(file + ": " + link));
        }
        return broken;
    }

    @Test
    void findsMissingFilesAndAnchors(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("a.md"), """
                # Use `XA`, twice
                # Use `XA`, twice
                [ok](#use-xa-twice) [ok](a.md#use-xa-twice-1) `[code](c.md)` [`bad`](b.md) [bad](#comment)
                ```sh
                # comment
                ```
                """);

        assertThat(Page.read(file).brokenLinks()).containsExactly("b.md", "#comment");
    }

    @Test
    void theReadmeLinksEveryPage() throws IOException {
        Page readme = Page.named("README.md");
        List<Path> linked = readme.links().stream().map(readme::target).toList();

        assertThat(Checkout.files(".md"))
                .filteredOn(file -> file.startsWith(Checkout.ROOT.resolve("docs")))
                .isNotEmpty()
                .filteredOn(file -> !linked.contains(file))
                .as("pages missing from the README's table")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {".java", ".md", ".xml", ".yaml"})
    void pagesCitedByPathExist(String suffix) throws IOException {
        List<Path> pages = Checkout.files(".md");
        List<String> missing = new ArrayList<>();
        for (Path file : Checkout.files(suffix)) {
            CITED_PAGE
                    .matcher(Files.readString(file))
                    .results()
                    .map(MatchResult::group)
                    .filter(cited -> pages.stream().noneMatch(page -> page.endsWith(cited)))
                    .forEach(cited -> missing.add(file + ": " + cited));
        }

        assertThat(missing).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "docs/architecture.md",
                "docs/contributing.md",
                "jms-provider/README.md",
                "jms-provider/paths.md",
                "tck-tests/README.md",
                "tck-tests/release.md"
            })
    void namedClassesExist(String page) throws IOException {
        List<String> sources = Checkout.files(".java").stream()
                .map(file -> file.getFileName().toString())
                .toList();

        assertThat(Page.named(page).codeSpans())
                .filteredOn(span -> span.matches("[A-Z]+[a-z]\\w*"))
                .isNotEmpty()
                .filteredOn(name -> !sources.contains(name + ".java"))
                .as("classes in %s that do not exist", page)
                .isEmpty();
    }
}

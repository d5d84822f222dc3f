package io.corduroy.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** A Markdown file. */
record Page(Path file, String text) {
    private static final Pattern FENCE = Pattern.compile("(?ms)^ *```(\\w*)\\R(.*?)^ *```");
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final Pattern LINK = Pattern.compile("]\\((?![a-z]+:)([^)\\s]+)[^)]*\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ +(.+)$");

    static Page read(Path file) throws IOException {
        return new Page(file, Files.readString(file));
    }

    static Page named(String name) throws IOException {
        return read(Checkout.ROOT.resolve(name));
    }

    List<String> blocks(String language) {
        return FENCE.matcher(text)
                .results()
                .filter(block -> block.group(1).equals(language))
                .map(block -> block.group(2))
                .toList();
    }

    List<String> codeSpans() {
        return matches(CODE, prose());
    }

    /** Returns the relative links. External ones are not checked, so that the build needs no network. */
    List<String> links() {
        return matches(LINK, CODE.matcher(prose()).replaceAll(""));
    }

    Path target(String link) {
        return link.startsWith("#")
                ? file
                : file.resolveSibling(link.replaceFirst("#.*", "")).normalize();
    }

    List<String> brokenLinks() throws IOException {
        List<String> broken = new ArrayList<>();
        for (String link : links()) {
            Path target = target(link);
            int hash = link.indexOf('#');
            if (!Files.exists(target) || (hash >= 0 && !read(target).anchors().contains(link.substring(hash + 1)))) {
                broken.add(link);
            }
        }
        return broken;
    }

    /** Derives anchors from headings as GitHub does. */
    private Set<String> anchors() {
        Set<String> anchors = new HashSet<>();
        for (String heading : matches(HEADING, prose())) {
            String base = heading.strip()
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                    .replace(' ', '-');
            String anchor = base;
            for (int repeat = 1; !anchors.add(anchor); repeat++) {
                anchor = base + "-" + repeat;
            }
        }
        return anchors;
    }

    private String prose() {
        return FENCE.matcher(text).replaceAll("");
    }

    private static List<String> matches(Pattern pattern, String input) {
        return pattern.matcher(input).results().map(match -> match.group(1)).toList();
    }
}

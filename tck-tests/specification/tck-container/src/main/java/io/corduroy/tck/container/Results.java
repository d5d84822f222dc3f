package io.corduroy.tck.container;

import io.corduroy.tck.TckResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/** How tests ended, also in a file that grows during the run: PASS or FAIL, the test, milliseconds and the failure. */
final class Results {

    private final Path file;
    private final List<TckResult> all = new ArrayList<>(); // guarded by this

    Results(Path file) {
        this.file = file;
    }

    static List<TckResult> passedIn(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .map(line -> line.split("\t", -1))
                .filter(fields -> fields[0].equals("PASS"))
                .map(fields -> new TckResult(fields[1], "", Long.parseLong(fields[2])))
                .toList();
    }

    synchronized void add(TckResult result) throws IOException {
        all.add(result);
        String line = String.join(
                "\t",
                result.passed() ? "PASS" : "FAIL",
                result.test(),
                String.valueOf(result.tookMs()),
                result.failure().replaceAll("\\s+", " "));
        Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    synchronized List<TckResult> all() {
        return List.copyOf(all);
    }
}

package io.corduroy.kafka.group;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.corduroy.kafka.api.Call;
import io.corduroy.transport.loop.Loop;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.Errors;

/** A subscription's regular expression, in RE2 syntax. Matching takes time in proportion to its compiled size. */
final class NamePattern {
    private static final int MAX_LENGTH = 2_048;
    private static final int MAX_INSTRUCTIONS = 4_096;
    private static final int MAX_EXPANDED_LENGTH = 200_000;
    private static final long SLICE_NS = 1_000_000;
    private static final Pattern COUNTED = Pattern.compile("\\{(?:\\d+,)?(\\d{1,9}),?\\}");

    private final Pattern compiled;

    /** Throws Kafka's error if the text is invalid or too costly. */
    NamePattern(String text) {
        require(text.length() <= MAX_LENGTH, "it has more than " + MAX_LENGTH + " characters");
        require(
                text.chars().allMatch(c -> c < 128) && !text.contains("\\x{"),
                "like a topic name, it must be ASCII, without \\x{...}");
        require(expandedLength(text) <= MAX_EXPANDED_LENGTH, "its counted repetitions are too large");
        try {
            compiled = Pattern.compile(text);
        } catch (PatternSyntaxException e) {
            throw invalid(e.getDescription());
        }
        require(
                compiled.programSize() <= MAX_INSTRUCTIONS,
                "it compiles to more than " + MAX_INSTRUCTIONS + " instructions");
    }

    /** An upper bound, because the library expands repetitions without a limit. Only those of more than a character can nest. */
    private static double expandedLength(String text) {
        double nested = 1;
        int single = 1;
        for (Matcher found = COUNTED.matcher(text); found.find(); ) {
            int count = Math.max(1, Integer.parseInt(found.group(1)));
            if (found.start() > 0 && ")}?*+E".indexOf(text.charAt(found.start() - 1)) >= 0) {
                nested *= count;
            } else {
                single = Math.max(single, count);
            }
        }
        return nested * single * text.length();
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw invalid(problem);
        }
    }

    private static RuntimeException invalid(String problem) {
        return Errors.INVALID_REGULAR_EXPRESSION.exception("invalid subscription pattern: " + problem);
    }

    /** The names that match as a whole, found in slices. */
    CompletableFuture<List<String>> select(Call call, Collection<String> names) {
        CompletableFuture<List<String>> result = new CompletableFuture<>();
        selectSome(call, names.iterator(), new ArrayList<>(), result);
        return result;
    }

    private void selectSome(
            Call call, Iterator<String> names, List<String> matches, CompletableFuture<List<String>> result) {
        Loop loop = call.session().loop();
        for (long startNs = loop.nowNs(); names.hasNext() && loop.nowNs() - startNs < SLICE_NS; ) {
            String name = names.next();
            if (compiled.matches(name)) {
                matches.add(name);
            }
        }
        if (!names.hasNext()) {
            result.complete(matches);
        } else if (call.session().hasEnded()) {
            result.completeExceptionally(Errors.NOT_COORDINATOR.exception());
        } else {
            loop.schedule(0, () -> selectSome(call, names, matches, result));
        }
    }
}

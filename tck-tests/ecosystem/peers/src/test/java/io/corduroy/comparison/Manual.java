package io.corduroy.comparison;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A table of differences. The resource {@code jms-differences.md} defines its patterns. */
final class Manual {
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final String BOTH = "Both";

    /** The outcomes of one call. */
    record Result(String call, String corduroy, String classic, String artemis) {
        boolean differs() {
            return !corduroy.equals(classic) || !corduroy.equals(artemis);
        }

        boolean peersAgree() {
            return classic.equals(artemis);
        }

        @Override
        public String toString() {
            return String.join(" | ", call, corduroy, classic, artemis);
        }
    }

    private record Row(String text, String broker, Pattern calls, Pattern ours, Pattern theirs) {
        boolean covers(Result result, String peer, String outcome) {
            return (broker.equals(peer) || broker.equals(BOTH))
                    && ours.matcher(result.corduroy()).matches()
                    && theirs.matcher(outcome).matches()
                    && calls.matcher(result.call()).lookingAt();
        }
    }

    private final List<Row> rows = new ArrayList<>();
    private final Set<Row> used = new HashSet<>();

    Manual(List<String> lines) {
        String broker = "";
        for (String line : lines) {
            String[] cells = line.split("\\|", -1);
            if (line.startsWith("| Difference |")) {
                broker = cells[4].strip();
            } else if (line.startsWith("| ")) {
                rows.add(new Row(cells[1].strip(), broker, anyOf(cells[2]), anyOf(cells[3]), anyOf(cells[4])));
            }
        }
    }

    /** Whether each difference has a row. Where the other two agree, it must be a row about both. */
    boolean explains(Result result) {
        return result.peersAgree()
                ? explains(result, BOTH, result.classic())
                : explains(result, "Classic", result.classic()) && explains(result, "Artemis", result.artemis());
    }

    /** Whether a row covers a difference from the broker that heads its table, whatever another one does. */
    synchronized boolean explainsFor(String peer, String call, String corduroy, String outcome) {
        return explains(new Result(call, corduroy, outcome, outcome), peer, outcome);
    }

    private boolean explains(Result result, String peer, String outcome) {
        if (outcome.equals(result.corduroy())) {
            return true;
        }
        List<Row> covering =
                rows.stream().filter(row -> row.covers(result, peer, outcome)).toList();
        used.addAll(covering);
        return !covering.isEmpty();
    }

    /** The rows that have explained nothing so far. */
    List<String> unusedRows() {
        return rows.stream().filter(row -> !used.contains(row)).map(Row::text).toList();
    }

    private static Pattern anyOf(String cell) {
        return Pattern.compile(
                CODE.matcher(cell).results().map(code -> regexOf(code.group(1))).collect(Collectors.joining("|")));
    }

    private static String regexOf(String pattern) {
        if (pattern.equals("throws")) {
            return "[\\w.]*(Exception|Error)";
        } else if (pattern.equals("returns")) {
            return "(?!blocks|" + Outcomes.UNAVAILABLE + ").*(?<!Exception|Error)";
        }
        StringBuilder regex = new StringBuilder();
        boolean inBraces = false;
        for (int i = 0; i < pattern.length(); i++) {
            char c = pattern.charAt(i);
            inBraces = c == '{' || (inBraces && c != '}');
            regex.append(
                    switch (c) {
                        case '*' -> ".*";
                        case '{' -> "(";
                        case '}' -> ")";
                        case ',' -> inBraces ? "|" : ",";
                        default -> Pattern.quote(String.valueOf(c));
                    });
        }
        return regex.toString();
    }
}

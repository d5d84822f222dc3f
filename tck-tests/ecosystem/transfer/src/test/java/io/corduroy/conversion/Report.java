package io.corduroy.conversion;

import io.corduroy.cli.brokerconfig.Finding;
import io.corduroy.conversion.Application.Probe;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a report as its user would: a finding names a difference only if it is about that behavior and that destination. */
record Report(List<Finding> findings) {
    private static final Pattern SCOPE =
            Pattern.compile("(?:-setting\\[|Entry\\[|another entry for |may prefer )([^\\]; ]+)");

    /** An expression for a finding's line, and one for the differences that it announces, as "WHAT on NAME: THEIRS -> OURS". */
    private record Reading(Pattern finding, String difference) {
        Reading(String finding, String difference) {
            this(Pattern.compile(finding), difference);
        }
    }

    private static final List<Reading> READINGS = List.of(
            new Reading("higher priority", "order .*arrival -> priority"),
            new Reading("VirtualTopic.> receives", "routed on VirtualTopic.V: none -> .*"),
            new Reading("forwardOnly", "subscriber .*none -> 1"),
            new Reading("feeds a queue only once", "routed .*copy copy -> copy"),
            new Reading("instead of a topic", "(dead|expired) .*none -> .*"),
            new Reading("may choose another entry", "(dead|expired|settings) .*"),
            new Reading("only on declared destinations", "right .*done -> refused"),
            new Reading("role:some does not get (\\w+) on", "right ($1|create) .*done -> refused"),
            new Reading("discards these messages while (\\S+)", "(dead|expired) .*none -> $1"),
            new Reading("only (\\S+) gets these messages", "(dead|expired) .* -> $1"),
            new Reading("dead-letter.*(get no copy)", "dead .*: (\\S+ )*(\\S+)( \\S+)* -> \\2"),
            new Reading("expiry.*(get no copy)", "expired .*: (\\S+ )*(\\S+)( \\S+)* -> \\2"),
            new Reading("one queue only", "(dead|expired) .*: (\\S+ )*(\\S+)( \\S+)* -> \\3"),
            new Reading("dead-letter.*(is full|may prefer)", "dead .*"),
            new Reading("expiry.*(is full|may prefer)", "expired .*"),
            new Reading("attempts.*may prefer", "(deliveries )?dead .*"),
            new Reading("(redelivery|exclusive).*may prefer", "settings .*"),
            new Reading("(size|policy).*may prefer", "limit .*"),
            new Reading("global-max-messages", "limit .*|right send .*failed -> .*|(?!right).*none -> .*"),
            new Reading("non-exclusive divert", ".* on events: .*"),
            new Reading("destinations.auto-create is", "(open|right create) .*"));

    /** The expression of the first finding that names a difference. */
    Optional<String> naming(Probe probe, String difference) {
        for (Finding finding : findings) {
            if (finding.verdict() == Finding.Verdict.UNSUPPORTED && !finding.inherited() && concerns(finding, probe)) {
                String text = finding.line();
                for (Reading reading : READINGS) {
                    Matcher line = reading.finding.matcher(text);
                    if (line.find()
                            && difference.matches(reading.difference.replace("$1", line.group(line.groupCount())))) {
                        return Optional.of(reading.finding.pattern());
                    }
                }
            }
        }
        return Optional.empty();
    }

    private static boolean concerns(Finding finding, Probe probe) {

        return !finding.note().contains(probe.isOfQueue() ? " on topic:" : " on queue:")
                && !finding.note().contains(" on temporary:")
                && SCOPE.matcher(finding.line())
                        .results()
                        .allMatch(scope -> Stream.of(scope.group(1).split(",", -1))
                                .anyMatch(pattern -> ("." + probe.name())
                                        .matches(("." + pattern)
                                                .replace(".", "[.]")
                                                .replace("*", "[^.]+")
                                                .replaceFirst("\\[\\.][#>]", "([.].*)?"))));
    }
}

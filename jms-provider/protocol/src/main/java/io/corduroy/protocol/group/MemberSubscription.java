package io.corduroy.protocol.group;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What a member of Kafka's consumer protocol wants to read. The lists are sorted and distinct.
 *
 * @param pattern in RE2 syntax; empty for none
 * @param matched the other topics that the pattern matched at the last look-up
 * @param assignor empty if the member has no preference
 */
public record MemberSubscription(List<String> names, String pattern, List<String> matched, String assignor) {
    public static final MemberSubscription NONE = new MemberSubscription(List.of(), "", List.of(), "");
    public static final String UNIFORM = "uniform";
    public static final String RANGE = "range";

    public MemberSubscription {
        Set<String> named = new TreeSet<>(names);
        names = List.copyOf(named);
        matched = matched.stream()
                .filter(each -> !pattern.isEmpty() && !named.contains(each))
                .sorted()
                .distinct()
                .toList();
    }

    /** The names, then the matches. */
    public List<String> topics() {
        return Stream.concat(names.stream(), matched.stream()).toList();
    }

    public boolean covers(String topic) {
        return Collections.binarySearch(names, topic) >= 0 || Collections.binarySearch(matched, topic) >= 0;
    }
}

package io.corduroy.broker.access;

import io.corduroy.broker.access.AccessPolicy.Entry;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The group IDs or transactional IDs that some patterns match. As in Kafka, a pattern is a name or a prefix, so a look-up
 * takes logarithmic time however many rules there are. Immutable.
 */
final class KafkaNames {
    private static final Pattern KIND = Pattern.compile("(?i)(queue|topic|temporary|group|transactional-id):");

    private final Set<String> names = new HashSet<>();

    /** None starts with another, so only the nearest one below a name can match it. */
    private final NavigableSet<String> prefixes = new TreeSet<>();

    KafkaNames(List<Entry> grants) {
        Set<String> sorted = new TreeSet<>();
        for (Entry grant : grants) {
            String pattern = grant.value();
            if (pattern.endsWith("*")) {
                sorted.add(pattern.substring(0, pattern.length() - 1));
            } else {
                names.add(pattern);
            }
        }
        for (String prefix : sorted) {
            if (!hasPrefixOf(prefix)) {
                prefixes.add(prefix);
            }
        }
    }

    static void check(String pattern) throws InvalidArgumentException {
        boolean innerWildcard = pattern.lastIndexOf('*', pattern.length() - 2) >= 0;
        boolean mistyped =
                KIND.matcher(pattern).lookingAt() || pattern.contains(",") || !pattern.equals(pattern.strip());
        if (pattern.isEmpty() || innerWildcard || mistyped) {
            throw new InvalidArgumentException(
                    "invalid pattern \"" + pattern
                            + "\"; for groups and transactional IDs, give one NAME, PREFIX* or *, without a kind such as group:");
        }
    }

    boolean contains(String name) {
        return names.contains(name) || hasPrefixOf(name);
    }

    private boolean hasPrefixOf(String name) {
        String nearest = prefixes.floor(name);
        return nearest != null && name.startsWith(nearest);
    }
}

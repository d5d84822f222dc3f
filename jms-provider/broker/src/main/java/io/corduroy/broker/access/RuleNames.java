package io.corduroy.broker.access;

import io.corduroy.protocol.admin.DestinationSpelling;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Rejects names that are valid but almost certainly mistyped, because their rule would silently match nothing. Only new
 * rules are checked: stored ones stay in effect and can be removed.
 */
final class RuleNames {

    /** A comma also occurs in one name: in a distinguished name, and before a space as in "Smith, John". */
    private static final Pattern LIST = Pattern.compile(",\\s*+(?:user|group|role):|^(?=[^=]*+$).*,[^ ]");

    private RuleNames() {}

    static void checkPattern(String pattern) throws InvalidArgumentException {
        String prefix = DestinationSpelling.prefixOf(pattern);
        if (!prefix.matches("(?:queue:|topic:|temporary:)?")) {
            throw invalid(
                    "pattern",
                    pattern,
                    "the prefix is queue:, topic: (also for a stream) or temporary:, in lower case");
        }
        if (prefix.isEmpty()) {
            Optional<String> meant = DestinationSpelling.nearestKind(pattern);
            if (meant.isPresent()) {
                throw invalid(
                        "pattern",
                        pattern,
                        "did you mean \"" + meant.get()
                                + ":\"? If the colon is part of the name, put queue: or topic: before it");
            }
        }
        if (pattern.contains(",")) {
            throw invalid("pattern", pattern, "grant one pattern per command; * matches a comma in a name");
        }
        requireNoPadding("pattern", pattern, pattern.substring(prefix.length()));
    }

    static void checkPrincipal(String principal) throws InvalidArgumentException {
        checkName("principal", principal, principal.substring(principal.indexOf(':') + 1));
    }

    static void checkRole(String role) throws InvalidArgumentException {
        checkName("role", role, role);
    }

    private static void checkName(String what, String text, String name) throws InvalidArgumentException {
        if (LIST.matcher(name).find()) {
            throw invalid(what, text, "name one " + what + " per command");
        }
        requireNoPadding(what, text, name);
    }

    private static void requireNoPadding(String what, String text, String name) throws InvalidArgumentException {
        if (!name.equals(name.strip())) {
            throw invalid(what, text, "remove the spaces around the name");
        }
    }

    private static InvalidArgumentException invalid(String what, String text, String advice) {
        return new InvalidArgumentException("invalid " + what + " \"" + text + "\"; " + advice);
    }
}

package io.corduroy.selector;

import java.util.List;

/**
 * The options that Classic and Artemis read before a selector. Each is turned off again by itself with {@code no_} in front.
 *
 * @param length of all prefixes, in chars
 */
record SelectorPrefixes(boolean convertsStrings, boolean allowsHyphens, int length) {
    private static final String HYPHENS = "hyphenated_props:";
    private static final String OFF = "no_";
    private static final List<String> ALL =
            List.of(Selector.CONVERT_STRINGS, HYPHENS, OFF + Selector.CONVERT_STRINGS, OFF + HYPHENS);

    static SelectorPrefixes of(String text) {
        SelectorPrefixes found = new SelectorPrefixes(false, false, 0);
        for (String next = at(text, 0); !next.isEmpty(); next = at(text, found.length)) {
            boolean on = !next.startsWith(OFF);
            int end = found.length + next.length();
            found = next.endsWith(HYPHENS)
                    ? new SelectorPrefixes(found.convertsStrings, on, end)
                    : new SelectorPrefixes(on, found.allowsHyphens, end);
        }
        return found;
    }

    private static String at(String text, int index) {
        return ALL.stream()
                .filter(each -> text.startsWith(each, index))
                .findFirst()
                .orElse("");
    }
}

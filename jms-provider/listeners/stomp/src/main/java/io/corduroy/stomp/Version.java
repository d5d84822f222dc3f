package io.corduroy.stomp;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The versions of STOMP, and how each writes header text. */
public enum Version {
    V1_0("1.0", ""),
    V1_1("1.1", "\\nc"),
    V1_2("1.2", "\\ncr");

    private static final String ESCAPED = "\\\n:\r";

    final String number;

    /** The letters after a backslash, in the order of {@link #ESCAPED}. */
    private final String letters;

    Version(String number, String letters) {
        this.number = number;
        this.letters = letters;
    }

    /** The newest one in an {@code accept-version} header. */
    static Optional<Version> agree(String accepted) {
        List<String> numbers =
                Stream.of(accepted.split(",", -1)).map(String::strip).toList();
        return Stream.of(V1_2, V1_1, V1_0)
                .filter(each -> numbers.contains(each.number))
                .findFirst();
    }

    /** Text never ends its header or frame: version 1.0 gets escapes where that would happen, and NUL is replaced. */
    void escape(String text, boolean isName, StringBuilder out) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            int index = ESCAPED.indexOf(c);
            boolean ends = this == V1_0 && (c == '\n' || c == '\r' || (isName && c == ':'));
            if (ends || (index >= 0 && index < letters.length())) {
                out.append('\\').append(V1_2.letters.charAt(index));
            } else {
                out.append(c == 0 ? '\uFFFD' : c);
            }
        }
    }

    /** As on Classic, a backslash that begins no escape stays. */
    String unescape(String text) {
        if (text.indexOf('\\') < 0) {
            return text;
        }
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            int index = text.charAt(i) == '\\' && i + 1 < text.length() ? letters.indexOf(text.charAt(i + 1)) : -1;
            out.append(index < 0 ? text.charAt(i) : ESCAPED.charAt(index));
            i += index < 0 ? 0 : 1;
        }
        return out.toString();
    }
}

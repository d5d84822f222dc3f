package io.corduroy.server.text;

import java.util.HexFormat;

/** Escapes characters that would break a line, reorder it or control a terminal. */
public final class Printable {

    private Printable() {}

    /** The text on a single line, with control characters written as Java escape sequences. */
    public static String line(String text) {
        return escape(text, "");
    }

    /** Like {@link #line}, but keeps line feeds and tabs. */
    public static String lines(String text) {
        return escape(text.replace("\r\n", "\n"), "\n\t");
    }

    private static String escape(String text, String kept) {
        StringBuilder out = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (!isControl(c) || kept.indexOf(c) >= 0) {
                out.append(c);
                continue;
            }
            switch (c) {
                case '\n' -> out.append("\\n");
                case '\r' -> out.append("\\r");
                case '\t' -> out.append("\\t");
                default -> out.append("\\u").append(HexFormat.of().toHexDigits(c));
            }
        }
        return out.toString();
    }

    /** Includes Unicode's line separators and its bidirectional overrides and isolates. */
    private static boolean isControl(char c) {
        return Character.isISOControl(c) || (c >= 0x2028 && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);
    }
}

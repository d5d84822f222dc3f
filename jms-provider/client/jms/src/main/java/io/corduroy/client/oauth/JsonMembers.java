package io.corduroy.client.oauth;

import java.util.HashMap;
import java.util.Map;

/** Reads the top-level texts and numbers of a JSON object, which spares applications a JSON library. It does not validate. */
final class JsonMembers {
    private static final String DELIMITERS = "{}[]:,\" \t\r\n";

    private final String json;
    private int position;

    private JsonMembers(String json) {
        this.json = json;
    }

    /** The members by name; empty if the text is not a complete object. */
    static Map<String, String> of(String json) {
        try {
            return new JsonMembers(json).object();
        } catch (IndexOutOfBoundsException | NumberFormatException e) {
            return Map.of();
        }
    }

    private Map<String, String> object() {
        Map<String, String> members = new HashMap<>();
        String name = "";
        boolean isValue = false;
        int depth = 0;
        while (true) {
            char next = json.charAt(position++);
            if (next == '{' || next == '[') {
                depth++;
            } else if (next == '}' || next == ']') {
                if (--depth == 0) {
                    return members;
                }
            } else if (next == ':' || next == ',') {
                isValue = next == ':';
            } else if (next == '"' || DELIMITERS.indexOf(next) < 0) {
                String text = next == '"' ? quoted() : literal();
                if (depth < 1) {
                    return Map.of();
                } else if (!isValue) {
                    name = text;
                } else if (depth == 1) {
                    members.put(name, text);
                }
            }
        }
    }

    private String literal() {
        int start = position - 1;
        while (DELIMITERS.indexOf(json.charAt(position)) < 0) {
            position++;
        }
        return json.substring(start, position);
    }

    private String quoted() {
        StringBuilder text = new StringBuilder();
        for (char next = json.charAt(position++); next != '"'; next = json.charAt(position++)) {
            text.append(next == '\\' ? escaped() : next);
        }
        return text.toString();
    }

    private char escaped() {
        char kind = json.charAt(position++);
        if (kind != 'u') {
            return "\"\\/\b\f\n\r\t".charAt("\"\\/bfnrt".indexOf(kind));
        }
        position += 4;
        return (char) Integer.parseInt(json, position - 4, position, 16);
    }
}

package io.corduroy.http;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;

/**
 * A read or a search in Jolokia's protocol.
 *
 * @param search whether the matching names are wanted, and no values
 * @param attributes empty for all
 * @param single whether the value of one attribute is wanted, and not an object
 * @param ignoresErrors whether an unknown attribute is left out
 * @param canonical whether the keys of returned names are sorted
 */
record JolokiaRequest(
        boolean search,
        ObjectName name,
        List<String> attributes,
        boolean single,
        boolean ignoresErrors,
        boolean canonical) {
    private static final int MAX_NAME_LENGTH = 8_192;
    private static final int MAX_ATTRIBUTES = 100;
    private static final Set<String> OF_READ = Set.of("type", "mbean", "attribute", "config");
    private static final Set<String> OF_SEARCH = Set.of("type", "mbean", "config");

    /** All but the first two shape values and errors that these reads never return. */
    private static final Set<String> OPTIONS = Set.of(
            "ignoreErrors",
            "canonicalNaming",
            "maxDepth",
            "maxCollectionSize",
            "maxObjects",
            "includeStackTrace",
            "serializeException",
            "mimeType");

    /** Turns {@code /read/NAME/ATTRIBUTES} into the object that a POST would carry. A {@code !} escapes the next character. */
    static Map<String, Object> ofPath(String path) {
        List<String> parts = new ArrayList<>();
        StringBuilder part = new StringBuilder();
        for (int i = 0; i <= path.length(); i++) {
            if (i < path.length() && path.charAt(i) != '/') {
                i += path.charAt(i) == '!' && i + 1 < path.length() ? 1 : 0;
                part.append(path.charAt(i));
            } else if (!part.isEmpty()) {
                parts.add(part.toString());
                part.setLength(0);
            }
        }
        Map<String, Object> request = Json.object("type", parts.isEmpty() ? "version" : parts.get(0));
        if (parts.size() > 1) {
            request.put("mbean", parts.get(1));
        }
        if (parts.size() > 2) {
            request.put(
                    "attribute",
                    parts.get(2).contains(",") ? List.of(parts.get(2).split(",", -1)) : parts.get(2));
        }
        if (parts.size() > 3) {
            request.put("path", String.join("/", parts.subList(3, parts.size())));
        }
        return request;
    }

    static JolokiaRequest of(Object json, Map<String, String> query) {
        if (!(json instanceof Map<?, ?> request)
                || !(request.get("type") instanceof String type)
                || !(type.equalsIgnoreCase("read") || type.equalsIgnoreCase("search"))) {
            throw ApiException.invalid("only requests of the type read or search are supported");
        }
        boolean search = type.equalsIgnoreCase("search");
        requireOnly(search ? OF_SEARCH : OF_READ, request);
        Map<Object, Object> options = new LinkedHashMap<>(query);
        if (request.get("config") instanceof Map<?, ?> config) {
            options.putAll(config);
        } else if (request.containsKey("config")) {
            throw ApiException.invalid("\"config\" must be a JSON object");
        }
        requireOnly(OPTIONS, options);
        Object attribute = request.get("attribute");
        List<?> attributes =
                attribute == null ? List.of() : attribute instanceof List<?> several ? several : List.of(attribute);
        if (attributes.size() > MAX_ATTRIBUTES) {
            throw ApiException.invalid("a read has at most " + MAX_ATTRIBUTES + " attributes");
        }
        return new JolokiaRequest(
                search,
                nameOf(request),
                attributes.stream()
                        .map(each -> RequestFields.scalar("attribute", each))
                        .toList(),
                attribute instanceof String,
                "true".equals(String.valueOf(options.get("ignoreErrors"))),
                !"false".equals(String.valueOf(options.get("canonicalNaming"))));
    }

    private static void requireOnly(Set<String> known, Map<?, ?> given) {
        for (Object key : given.keySet()) {
            if (!known.contains(String.valueOf(key))) {
                throw ApiException.invalid("\"" + key + "\" is not supported");
            }
        }
    }

    private static ObjectName nameOf(Map<?, ?> request) {
        if (!(request.get("mbean") instanceof String text) || text.length() > MAX_NAME_LENGTH) {
            throw ApiException.invalid("\"mbean\" must be a name of up to " + MAX_NAME_LENGTH + " characters");
        }
        try {
            return new ObjectName(text);
        } catch (MalformedObjectNameException e) {
            throw ApiException.invalid("\"mbean\" is not a valid name: " + e.getMessage());
        }
    }
}

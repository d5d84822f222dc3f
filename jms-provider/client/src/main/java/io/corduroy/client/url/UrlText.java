package io.corduroy.client.url;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;

/** Escaping and masking of URL text. */
public final class UrlText {

    private UrlText() {}

    /** Masks passwords, for exceptions and logs. */
    public static String withoutPasswords(String url) {
        return url.replaceAll("(?i)(password=)[^&]*", "$1***");
    }

    /** Decodes percent escapes. A plus sign stays a plus sign. */
    public static String decode(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    static String encode(String text) {
        return text.replace("%", "%25").replace("&", "%26").replace("?", "%3F");
    }
}

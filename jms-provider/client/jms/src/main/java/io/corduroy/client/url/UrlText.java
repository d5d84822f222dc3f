package io.corduroy.client.url;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Escaping and masking of URL text. */
public final class UrlText {

    /**
     * The password of {@code user:password@host}, which may contain any character. What follows the colon is not a password
     * if it is a port: digits that are followed by another address, or by no at sign before the options.
     */
    private static final Pattern USER_INFO =
            Pattern.compile("(?s)(?:^(?!\\s*(?:failover:|corduroy:embedded:))|(?<=://|[,(]))[^:/?=,()\\[\\]]*+:"
                    + "(?!//|\\d{1,5}(?:,\\s*[\\w+]+://|[^@?]*+(?:\\?[\\w.-]+=|$)))(.*)@");

    private static final Pattern SECRET_NAME =
            Pattern.compile("(?i)(?:password|passwd|pwd|secret)\\s*(?:=|%3D)|password:");
    private static final Pattern NEXT_OPTION = Pattern.compile("&([\\w.-]+)=");
    private static final Pattern JWT = Pattern.compile("\\beyJ[\\w-]{13,}+\\.[\\w.-]++");
    private static final Pattern WORD = Pattern.compile("[^\\s\"']+");

    private UrlText() {}

    /** Masks passwords, for exceptions and logs. The URL may be malformed; in doubt, more is masked. */
    public static String withoutPasswords(String url) {
        BitSet hidden = secretValues(url);
        JWT.matcher(url).results().forEach(token -> hidden.set(token.start(), token.end()));
        Matcher userInfo = USER_INFO.matcher(url);
        if (userInfo.find()) {
            hidden.set(userInfo.start(1), userInfo.end(1));
        }
        StringBuilder shown = new StringBuilder();
        int from = 0;
        for (int start = hidden.nextSetBit(0); start >= 0; start = hidden.nextSetBit(from)) {
            shown.append(url, from, start).append("***");
            from = hidden.nextClearBit(start);
        }
        return shown.append(url, from, url.length()).toString();
    }

    /** Masks the passwords of the URLs in a text, such as the message of another library's exception. */
    public static String withoutPasswordsInText(String text) {
        return WORD.matcher(text)
                .replaceAll(word -> Matcher.quoteReplacement(
                        word.group().contains(":/") || JWT.matcher(word.group()).find()
                                ? withoutPasswords(word.group())
                                : word.group()));
    }

    /** Whether a parser may split a password and quote a part of it as an address or an option. */
    public static boolean maySplitPassword(String url) {
        return USER_INFO.matcher(url).find()
                || secretValues(url).stream().anyMatch(index -> "&;?".indexOf(url.charAt(index)) >= 0);
    }

    /** A value ends only at a known option, because an ampersand in a password is often left unescaped. */
    private static BitSet secretValues(String url) {
        BitSet values = new BitSet();
        Matcher name = SECRET_NAME.matcher(url);
        for (int end = 0; name.find(end); ) {
            end = nextKnownOption(url, name.end());
            values.set(name.end(), end);
        }
        return values;
    }

    private static int nextKnownOption(String url, int from) {
        Matcher option = NEXT_OPTION.matcher(url).region(from, url.length());
        while (option.find()) {
            if (option.group(1).startsWith("node.") || ForeignOptions.isKnown(option.group(1))) {
                return option.start();
            }
        }
        return url.length();
    }

    /**
     * Decodes percent escapes. A plus sign stays a plus sign.
     *
     * @throws IllegalArgumentException if an escape is invalid
     */
    @SuppressWarnings("UnusedException") // its message quotes the text, which may be a password
    public static String decode(String text) {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("the broker URL has an invalid percent escape; write % as %25");
        }
    }

    static String encode(String text) {
        return text.replace("%", "%25").replace("&", "%26").replace("?", "%3F");
    }
}

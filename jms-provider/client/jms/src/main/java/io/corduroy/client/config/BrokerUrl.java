package io.corduroy.client.config;

import io.corduroy.client.url.ForeignUrls;
import io.corduroy.client.url.UrlText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A parsed broker URL:
 *
 * <pre>
 *   corduroy://host:9750,host2:9750?prefetch=10      over TCP, the addresses tried in order
 *   corduroy+ssl://host:9750?tls.trustStore=…        over TLS
 *   corduroy:embedded:/var/lib/app/messages          in this process, on a directory
 *   corduroy:embedded:                               in this process, in memory
 * </pre>
 *
 * Options that begin with {@code node.} are settings of an embedded node. URLs of ActiveMQ and Artemis are translated
 * by {@link ForeignUrls}.
 *
 * @param scheme the transport
 * @param addresses host:port, in order; for an embedded broker the directory, which may be empty
 * @param options as written
 * @param nodeOptions settings of an embedded node, without the prefix
 */
public record BrokerUrl(
        Scheme scheme, List<String> addresses, Map<String, String> options, Map<String, String> nodeOptions) {

    public static final int DEFAULT_PORT = 9750;

    private static final String TCP_PREFIX = "corduroy://";
    private static final String TLS_PREFIX = "corduroy+ssl://";
    private static final String EMBEDDED_PREFIX = "corduroy:embedded:";
    private static final String NODE_PREFIX = "node.";
    private static final Pattern BEFORE_HOST = Pattern.compile("^(?!corduroy:embedded:)[^?]*@");
    private static final Pattern HOST = Pattern.compile("[^@=&;]+");
    private static final Pattern SECRET_OPTION = Pattern.compile("(?i)(?:password|secret|discovery)$");
    private static final Pattern PASSWORD_INSIDE = Pattern.compile("(?i)(?:password|secret)=");

    /** The transport. */
    public enum Scheme {
        TCP,
        TLS,
        EMBEDDED
    }

    /**
     * Parses a URL.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    @SuppressWarnings("UnusedException") // its message may quote a part of a password
    public static BrokerUrl parse(String written) {
        try {
            return read(written);
        } catch (IllegalArgumentException e) {
            if (!UrlText.maySplitPassword(written)) {
                throw e;
            }
            String shown = UrlText.withoutPasswords(written);
            ClientOptions.of(read(shown).options()); // reports a fault outside the password
            throw new IllegalArgumentException("the broker URL \"" + shown
                    + "\" has an unknown option after a password, or a password with an unescaped character;"
                    + " write & as %26 and ; as %3B");
        }
    }

    /** Omits the values of the options, which may be passwords. */
    @Override
    public String toString() {
        return "BrokerUrl[" + scheme + " " + addresses + ", options " + options.keySet() + "]";
    }

    private static BrokerUrl read(String written) {
        if (BEFORE_HOST.matcher(written).find()) {
            throw new IllegalArgumentException("the broker URL \"" + UrlText.withoutPasswords(written)
                    + "\" has credentials before the host; append ?user=NAME&password=PASSWORD instead");
        }
        Optional<String> translated = ForeignUrls.toOurs(written);
        String url = translated.orElse(written);
        int question = url.indexOf('?');
        String place = question < 0 ? url : url.substring(0, question);
        Map<String, String> options = new LinkedHashMap<>();
        Map<String, String> nodeOptions = new LinkedHashMap<>();
        if (translated.isPresent()) {
            if (ForeignUrls.mayBeClassic(written)) {
                options.put("strictPropertyNames", "false");
            }
        }
        for (Map.Entry<String, String> option :
                query(question < 0 ? "" : url.substring(question + 1)).entrySet()) {
            requireNoPasswordInside(option.getKey(), option.getValue());
            if (option.getKey().startsWith(NODE_PREFIX) && place.startsWith(EMBEDDED_PREFIX)) {
                nodeOptions.put(option.getKey().substring(NODE_PREFIX.length()), option.getValue());
            } else {
                ClientOptions.requireKnown(option.getKey());
                options.put(option.getKey(), option.getValue());
            }
        }
        if (place.startsWith(EMBEDDED_PREFIX)) {
            String directory = UrlText.decode(place.substring(EMBEDDED_PREFIX.length()));
            return new BrokerUrl(Scheme.EMBEDDED, List.of(directory), options, nodeOptions);
        }
        if (place.startsWith(TLS_PREFIX)) {
            return new BrokerUrl(Scheme.TLS, addresses(place.substring(TLS_PREFIX.length())), options, nodeOptions);
        }
        if (place.startsWith(TCP_PREFIX)) {
            requireNoTls(written, options);
            return new BrokerUrl(Scheme.TCP, addresses(place.substring(TCP_PREFIX.length())), options, nodeOptions);
        }
        throw new IllegalArgumentException(
                "the broker URL \"" + UrlText.withoutPasswords(url) + "\" begins with none of " + TCP_PREFIX
                        + "host:port, " + TLS_PREFIX + "host:port and " + EMBEDDED_PREFIX + "directory");
    }

    /** After a wrong separator a password is part of another value, which errors and the server's log would show. */
    private static void requireNoPasswordInside(String name, String value) {
        if (!SECRET_OPTION.matcher(name).find()
                && PASSWORD_INSIDE.matcher(value).find()) {
            throw new IllegalArgumentException("the value of option " + UrlText.withoutPasswords(name)
                    + " in the broker URL contains a password option; separate options with &");
        }
    }

    /**
     * Checks the options together with those of a factory's setters.
     *
     * @throws IllegalArgumentException if this URL is in plaintext and has TLS options
     */
    public void requireTlsIfConfigured(String written, Map<String, String> all) {
        if (scheme == Scheme.TCP) {
            requireNoTls(written, all);
        }
    }

    /** A URL that shows any sign of expecting TLS never connects in plaintext. */
    private static void requireNoTls(String written, Map<String, String> options) {
        options.entrySet().stream()
                .filter(option ->
                        option.getKey().startsWith("tls.") && !option.getValue().isEmpty())
                .filter(option -> !(option.getKey().equals("tls.verifyHostName")
                        && option.getValue().equalsIgnoreCase("false")))
                .map(Map.Entry::getKey)
                .findFirst()
                // After a wrong separator, sslEnabled is part of the value of another option.
                .or(() -> Optional.of("sslEnabled").filter(any -> written.matches("(?is).*sslEnabled=true.*")))
                .ifPresent(option -> {
                    throw new IllegalArgumentException("the broker URL \"" + UrlText.withoutPasswords(written)
                            + "\" has TLS options, such as " + option + ", but would connect in plaintext; use "
                            + TLS_PREFIX + " or remove the options");
                });
    }

    private static Map<String, String> query(String text) {
        Map<String, String> options = new LinkedHashMap<>();
        for (String part : text.split("&", -1)) {
            int equals = part.indexOf('=');
            if (!part.isEmpty()) {
                if (equals < 1) {
                    throw new IllegalArgumentException("\"" + UrlText.withoutPasswords(part)
                            + "\" in the broker URL is not an option, expected name=value");
                }
                options.put(UrlText.decode(part.substring(0, equals)), UrlText.decode(part.substring(equals + 1)));
            }
        }
        return options;
    }

    private static List<String> addresses(String text) {
        List<String> addresses = new ArrayList<>();
        String bare = text.endsWith("/") ? text.substring(0, text.length() - 1) : text;
        for (String address : bare.split(",", -1)) {
            addresses.add(address(address.strip()));
        }
        return List.copyOf(addresses);
    }

    private static String address(String text) {
        int colon = text.lastIndexOf(':');
        boolean hasPort = colon > text.lastIndexOf(']') && (text.startsWith("[") || text.indexOf(':') == colon);
        String host = hasPort ? text.substring(0, colon) : text;
        String port = hasPort ? text.substring(colon + 1) : Integer.toString(DEFAULT_PORT);
        boolean portIsNumber =
                port.matches("\\d{1,5}") && Integer.parseInt(port) >= 1 && Integer.parseInt(port) <= 65_535;
        if (!HOST.matcher(host).matches() || !portIsNumber || (host.indexOf(':') >= 0 && !host.startsWith("["))) {
            throw new IllegalArgumentException(
                    "\"" + UrlText.withoutPasswords(text) + "\" in the broker URL is not an address, expected host:port"
                            + " (an IPv6 address in square brackets)");
        }
        return host + ":" + port;
    }
}

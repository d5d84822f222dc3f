package io.corduroy.client.url;

import io.corduroy.protocol.embedded.EmbeddedNodes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Translates URLs of ActiveMQ Classic and Artemis: {@code tcp://a}, {@code failover:(a,b)}, {@code (a,b)} and
 * {@code vm://name}. This class reads the syntax; {@link ForeignOptions} knows what the options mean.
 */
public final class ForeignUrls {

    private static final Pattern FAILOVER = Pattern.compile("failover:(?://)?");
    private static final String VM = "vm://";
    private static final Set<String> PLAINTEXT = Set.of("tcp", "nio", "auto", "auto+nio", "corduroy");
    private static final Set<String> TLS = Set.of("ssl", "nio+ssl", "auto+ssl", "auto+nio+ssl", "tcps", "corduroy+ssl");

    /** Artemis also lists further addresses in the fragment. */
    private static final Pattern BEFORE_ADDRESS = Pattern.compile("[,#](?=\\s*[\\w+]+://)");

    /** URLs that Classic would not accept: a bare list, a numbered broker, or one of Artemis's common options. */
    private static final Pattern ONLY_ARTEMIS = Pattern.compile(
            "(?s)\\(.*|vm://\\d+\\b.*|.*[?&;](?:ha|type|sslEnabled|reconnectAttempts|consumerWindowSize)=.*");

    private final String url;
    private final Consumer<String> warnings;
    private final ForeignOptions options;

    private ForeignUrls(String url, Consumer<String> warnings) {
        this.url = url;
        this.warnings = warnings;
        this.options = new ForeignOptions(warnings);
    }

    /**
     * Returns the equivalent Corduroy URL.
     *
     * @return empty if the URL is not one of Classic or Artemis
     * @throws IllegalArgumentException if it is malformed or has an unsupported option
     */
    public static Optional<String> toOurs(String url) {
        return toOurs(url, UrlWarnings::once);
    }

    static Optional<String> toOurs(String url, Consumer<String> warnings) {
        return new ForeignUrls(url.strip(), warnings).translate();
    }

    /**
     * Returns the Corduroy options that change if foreign options are added to a URL of any syntax.
     *
     * @throws IllegalArgumentException if an option is unsupported
     */
    public static Map<String, String> changesBy(Map<String, String> overrides, String url) {
        ForeignUrls parsed = new ForeignUrls(url.strip(), UrlWarnings::once);
        parsed.translate();
        return parsed.options.changesBy(overrides);
    }

    /** Whether a foreign URL could be one of Classic. */
    public static boolean mayBeClassic(String url) {
        return !ONLY_ARTEMIS.matcher(url.strip()).matches();
    }

    private Optional<String> translate() {
        Matcher failover = FAILOVER.matcher(url);
        if (failover.lookingAt()) {
            return Optional.of(remote(url.substring(failover.end()), true));
        }
        if (url.startsWith(VM)) {
            return Optional.of(embedded());
        }
        if (url.startsWith("vm:")) {
            throw invalid("is not supported, expected vm://name or vm://name?broker.persistent=false");
        }
        boolean isForeign = url.startsWith("(") || (isAddress(url) && !url.startsWith("corduroy"));
        return isForeign ? Optional.of(remote(url, false)) : Optional.empty();
    }

    /** Whether an Artemis URL asks JNDI for an XA factory, as {@code type=XA_CF} does. */
    public static boolean asksForXa(String url) {
        return url.matches("(?is).*[?&;]type=(?:QUEUE_|TOPIC_)?XA_CF\\b.*");
    }

    private static String schemeOf(String address) {
        return address.substring(0, Math.max(0, address.indexOf("://")));
    }

    private static boolean isAddress(String text) {
        return PLAINTEXT.contains(schemeOf(text)) || TLS.contains(schemeOf(text));
    }

    private String remote(String text, boolean failover) {
        String list = text;
        if (text.startsWith("(")) {
            int end = text.contains(")?") ? text.indexOf(")?") : text.lastIndexOf(')');
            if (end < 0) {
                throw invalid("has no closing parenthesis");
            }
            list = text.substring(1, end);
            readQuery(text.substring(end + 1).replaceFirst("^\\?", ""));
        }
        List<String> hosts = new ArrayList<>();
        List<String> schemes = new ArrayList<>();
        for (String part : BEFORE_ADDRESS.split(list, -1)) {
            String address = part.strip();
            if (!isAddress(address)) {
                throw invalid("has an unsupported address, expected tcp://host:port or ssl://host:port");
            }
            schemes.add(schemeOf(address));
            hosts.add(readAddress(address));
        }
        if (options.values().has("node.keep-open")) {
            throw invalid("has the option node.keep-open, but names no embedded broker");
        }
        Map<String, String> ours = options.toOurs(failover);
        boolean tls = usesTls(schemes, ours);
        if (options.disablesTls()) {
            ours.keySet().removeIf(name -> name.startsWith("tls."));
        }
        return result((tls ? "corduroy+ssl://" : "corduroy://") + String.join(",", hosts), ours);
    }

    /** If any part of the URL asks for TLS, then all addresses use it or the URL is rejected. */
    private boolean usesTls(List<String> schemes, Map<String, String> ours) {
        boolean tls = options.enablesTls() || schemes.stream().anyMatch(TLS::contains);
        boolean coversAll = options.enablesTls()
                || TLS.containsAll(schemes)
                || ours.keySet().stream().anyMatch(name -> name.startsWith("tls."));
        if (tls && (options.disablesTls() || !coversAll)) {
            throw invalid("mixes TLS and plaintext addresses");
        }
        return tls;
    }

    /** Classic starts a persistent broker by default. An Artemis URL has a number and starts no broker. */
    private String embedded() {
        String name = readAddress(url).replaceFirst("/$", "");
        if (!name.matches("\\w[\\w.-]*")) {
            throw invalid("has no valid broker name, expected vm://name");
        }
        if (options.enablesTls()) {
            throw invalid("asks for TLS, but names an embedded broker");
        }
        ForeignValues values = options.values();
        boolean startedByUrl = !name.matches("\\d+") && values.flag("create", true);
        boolean persistent = values.flag("broker.persistent", startedByUrl || values.has("broker.datadirectory"));
        String directory = persistent ? values.text("broker.datadirectory", "corduroy-data") + "/" + name : "";
        Map<String, String> ours = options.toOurs(false);
        if (persistent && (values.has("broker.persistent") || values.has("broker.datadirectory"))) {
            ours.put("node." + VmBrokers.NEEDS_DISK, "true");
        }
        if (!startedByUrl && !persistent && !values.has("broker.persistent")) {
            ours.put("node." + EmbeddedNodes.JOIN_ONLY, "true");
        }
        ours.put("node.name", VmBrokers.NAME_PREFIX + name);
        ours.put(
                "node.keep-open",
                Boolean.toString(values.flag("node.keep-open", !startedByUrl || VmBrokers.keepsOpenByDefault())));
        return result("corduroy:embedded:" + UrlText.encode(directory), ours);
    }

    /** Reads the options of an address and returns its host and port. */
    private String readAddress(String address) {
        String[] parts = address.substring(address.indexOf("://") + 3).split("\\?", 2);
        if (parts.length == 2) {
            readQuery(parts[1]);
        }
        return parts[0];
    }

    private void readQuery(String query) {
        for (String group : query.split("&", -1)) {
            for (String option : splitAtSemicolons(group)) {
                int equals = option.indexOf('=');
                if (equals > 0) {
                    options.add(nameOf(option), UrlText.decode(option.substring(equals + 1)));
                } else if (!option.isBlank()) {
                    throw invalid("has an option without a value, expected name=value");
                }
            }
        }
    }

    /** Artemis separates options with semicolons too. In a value of Classic or Corduroy they are ordinary characters. */
    private static List<String> splitAtSemicolons(String group) {
        List<String> result = new ArrayList<>();
        String[] parts = group.split(";", -1);
        StringBuilder option = new StringBuilder(parts[0]);
        String name = nameOf(parts[0]);
        for (String part : Arrays.asList(parts).subList(1, parts.length)) {
            boolean isArtemis = !name.contains(".") && !name.equals("deserialization");
            if (ForeignOptions.isKnown(nameOf(part)) || (isArtemis && (part.isBlank() || part.contains("=")))) {
                result.add(option.toString());
                option = new StringBuilder(part);
                name = nameOf(part);
            } else {
                option.append(';').append(part);
            }
        }
        result.add(option.toString());
        return result;
    }

    private static String nameOf(String option) {
        return option.split("=", 2)[0].strip();
    }

    private String result(String location, Map<String, String> ours) {
        String translated = location
                + ours.entrySet().stream()
                        .map(option -> option.getKey() + "=" + UrlText.encode(option.getValue()))
                        .collect(Collectors.joining("&", ours.isEmpty() ? "" : "?", ""));
        if (!options.rejected().isEmpty()) {
            throw invalid("has unsupported options: " + String.join(", ", options.rejected())
                    + "; see docs/migration.md, or to go without them write \"" + UrlText.withoutPasswords(translated)
                    + "\"");
        }
        if (mayBeClassic(url)) {
            ForeignRedelivery.warnIfUnstated(ours, warnings);
        }
        return translated;
    }

    private IllegalArgumentException invalid(String problem) {
        return new IllegalArgumentException("the broker URL \"" + UrlText.withoutPasswords(url) + "\" " + problem);
    }
}

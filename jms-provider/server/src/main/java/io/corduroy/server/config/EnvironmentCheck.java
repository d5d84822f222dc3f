package io.corduroy.server.config;

import io.corduroy.protocol.value.NearestName;
import io.corduroy.server.text.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Refuses environment variables that look like misspelled settings. */
final class EnvironmentCheck {

    private static final String PREFIX = "CORDUROY_";

    /** Kubernetes defines these for every service whose name begins with "corduroy". */
    private static final Pattern SERVICE_LINK =
            Pattern.compile("_SERVICE_(HOST|PORT)|_PORT_\\d+_(TCP|UDP|SCTP)|_PORT=(tcp|udp|sctp)://");

    private EnvironmentCheck() {}

    /** Throws a {@link ConfigException} with a line per variable. Values are left out, because they may be secrets. */
    static void check(Map<String, String> environment) {
        List<String> known = Stream.concat(
                        Settings.ALL.stream().map(Setting::environmentVariable),
                        Settings.ALL.stream()
                                .filter(SecretSettings::isSecret)
                                .map(secret -> secret.environmentVariable() + SecretSettings.VARIABLE_SUFFIX))
                .toList();
        List<String> mistakes = new ArrayList<>();
        new TreeMap<>(environment).forEach((variable, value) -> {
            String upper = variable.toUpperCase(Locale.ROOT);
            if (upper.startsWith(PREFIX)
                    && !known.contains(variable)
                    && !variable.equals("CORDUROY_LOG_FORMAT") // read by the command line
                    && !SERVICE_LINK.matcher(variable + "=" + value).find()) {
                hint(upper.substring(PREFIX.length()), known)
                        .ifPresent(hint -> mistakes.add("environment variable " + Printable.line(variable)
                                + " is not a setting, so correct or unset it; " + hint));
            }
        });
        if (!mistakes.isEmpty()) {
            throw new ConfigException(String.join(System.lineSeparator(), mistakes));
        }
    }

    /** Empty if the name is neither close to a setting nor in one of the sections. */
    private static Optional<String> hint(String name, List<String> variables) {
        List<String> names = variables.stream()
                .map(known -> known.substring(PREFIX.length()))
                .toList();
        Optional<String> nearest = NearestName.find(name, names);
        if (nearest.isPresent()) {
            return Optional.of("did you mean " + PREFIX + nearest.get() + "?");
        }
        String section = name.substring(0, name.indexOf('_') + 1);
        return !section.isEmpty() && names.stream().anyMatch(known -> known.startsWith(section))
                ? Optional.of("\"corduroy server config\" lists all settings")
                : Optional.empty();
    }
}

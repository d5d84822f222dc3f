package io.corduroy.spring;

import io.corduroy.server.config.Settings;
import io.corduroy.spring.RankedProperties.RankedKey;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySources;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Finds {@code CORDUROY_*} variables that nothing reads. Spring's check for unknown properties skips the environment. */
final class UnknownVariables {

    /** Matches NAME=value: the starter's maps, the variables of the command and its installation, and Kubernetes service links. */
    private static final Pattern ACCEPTED = Pattern.compile("^CORDUROY_(OPTIONS|EMBEDDED_SETTINGS)_"
            + "|^CORDUROY_(CLASSPATH|HOME|VERSION|LOG|LOG_FORMAT|PASSWORD_FILE|FROM_PASSWORD)="
            + "|^[^=]*(_SERVICE_(HOST|PORT)|_PORT_\\d+_(TCP|UDP|SCTP)|_PORT=(TCP|UDP|SCTP)://)");

    /** Words in the name of a variable that may be meant to select a broker or its storage. */
    private static final Pattern SELECTS_BROKER =
            Pattern.compile("URL|URI|HOST|PORT|ADDR|BROKER|SERVER|EMBEDDED|DATA", Pattern.CASE_INSENSITIVE);

    /** The flat names of the starter's properties and a server's variables. */
    private static final Set<String> KNOWN = new HashSet<>();

    static {
        addProperties("corduroy", CorduroyProperties.class);
        Settings.ALL.forEach(setting -> {
            KNOWN.add(RelaxedNames.flat(setting.environmentVariable()));
            KNOWN.add(RelaxedNames.flat(setting.environmentVariable() + "_FILE"));
        });
    }

    private UnknownVariables() {}

    private static void addProperties(String prefix, Class<?> type) {
        for (RecordComponent component : type.getRecordComponents()) {
            String name = prefix + RelaxedNames.flat(component.getName());
            if (component.getType().isRecord()) {
                addProperties(name, component.getType());
            } else {
                KNOWN.add(name);
            }
        }
    }

    /** Without a URL, one that may be meant to select a broker is refused. For any other, the starter logs a warning. */
    static void check(Environment environment, CorduroyProperties own, Translation keys) {
        if (!(environment instanceof ConfigurableEnvironment configurable)) {
            return;
        }
        PropertySources sources = configurable.getPropertySources();
        TreeMap<String, Object> variables = new TreeMap<>();
        sources.forEach(source -> {
            if (source instanceof SystemEnvironmentPropertySource system) {
                variables.putAll(system.getSource());
            }
        });
        variables.forEach((name, value) -> {
            if (isUnknown(name, value) && !isInPlaceholder(name, sources)) {
                RankedKey key = new RankedKey("environment variable " + name, 0);
                if (own.url() == null && SELECTS_BROKER.matcher(name).find()) {
                    keys.refuse(
                            key,
                            "is not a property of the Corduroy starter, which would start an embedded broker;"
                                    + " set CORDUROY_URL for another broker, or correct or remove the variable");
                } else {
                    keys.warn(key, "is not a property of the Corduroy starter, and does not configure it");
                }
            }
        });
    }

    private static boolean isUnknown(String name, Object value) {
        String assignment = (name + "=" + value).toUpperCase(Locale.ROOT);
        return assignment.startsWith("CORDUROY_")
                && !KNOWN.contains(RelaxedNames.flat(name))
                && !ACCEPTED.matcher(assignment).find();
    }

    private static boolean isInPlaceholder(String name, PropertySources sources) {
        Pattern placeholder = Pattern.compile(
                "\\$\\{" + Pattern.quote(name).replace("_", "\\E[-._]\\Q") + "[:}]", Pattern.CASE_INSENSITIVE);
        return sources.stream()
                .anyMatch(source -> source instanceof EnumerablePropertySource<?> listed
                        && Arrays.stream(listed.getPropertyNames())
                                .anyMatch(key -> listed.getProperty(key) instanceof String text
                                        && placeholder.matcher(text).find()));
    }
}

package io.corduroy.spring;

import io.corduroy.client.url.UrlOption;
import io.corduroy.server.config.Setting;
import io.corduroy.server.config.Settings;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Restores the spelling of client options and broker settings. Spring does not relax the keys of a map, and a key from an
 * environment variable has lost its case and its hyphens.
 */
final class RelaxedNames {

    private static final Map<String, String> OPTIONS = new HashMap<>();
    private static final Map<String, String> SETTINGS = new HashMap<>();

    static {
        UrlOption.all().forEach(option -> OPTIONS.put(flat(option.name()), option.name()));
        for (Setting<?> setting : Settings.ALL) {
            String key = setting.key();
            SETTINGS.put(flat(key), key);
            SETTINGS.putIfAbsent(flat(key.replaceFirst("^node\\.", "")), key);
            SETTINGS.putIfAbsent(flat(key + "-file"), key + "-file"); // the broker accepts it for secrets only
        }
    }

    private RelaxedNames() {}

    /** What all spellings of a name have in common. */
    static String flat(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]", "");
    }

    static Map<String, String> options(Map<String, String> bound) {
        return respell(bound, OPTIONS);
    }

    static Map<String, String> settings(Map<String, String> bound) {
        return respell(bound, SETTINGS);
    }

    /** Spring binds in order of precedence, so the first spelling wins. An unknown name stays, for its reader to reject. */
    private static Map<String, String> respell(Map<String, String> bound, Map<String, String> names) {
        Map<String, String> result = new LinkedHashMap<>();
        bound.forEach((name, value) -> result.putIfAbsent(names.getOrDefault(flat(name), name), value));
        return result;
    }
}

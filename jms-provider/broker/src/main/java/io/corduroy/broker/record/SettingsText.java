package io.corduroy.broker.record;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** Encodes destination settings in records and checkpoints as key-value pairs. */
public final class SettingsText {
    private SettingsText() {}

    /** The total number of characters, plus room for the length prefixes. */
    public static int characters(Map<String, String> settings) {
        int characters = Varints.MAX_BYTES;
        for (Map.Entry<String, String> each : settings.entrySet()) {
            characters += each.getKey().length() + each.getValue().length() + 2 * Varints.MAX_BYTES;
        }
        return characters;
    }

    /** Writes settings sorted by key, so that equal settings give equal bytes. */
    public static void put(ByteBuffer out, Map<String, String> settings) {
        Varints.put(out, settings.size());
        new TreeMap<>(settings).forEach((key, value) -> {
            Varints.putString(out, key);
            Varints.putString(out, value);
        });
    }

    /**
     * Reads settings.
     *
     * @throws MalformedRecordException if the bytes are invalid
     */
    public static Map<String, String> get(ByteBuffer in) {
        int count = Varints.getInt(in);
        Map<String, String> settings = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            String key = Varints.getString(in);
            settings.put(key, Varints.getString(in));
        }
        return settings;
    }
}

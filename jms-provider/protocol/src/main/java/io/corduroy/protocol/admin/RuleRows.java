package io.corduroy.protocol.admin;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSetting;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** How a partition tells the administration service which settings of a destination differ from the configuration. Internal. */
public final class RuleRows {
    /** The source of a value that a configuration gave, and that the present one would change. */
    public static final String FOLLOWS_RULES = "earlier configuration";

    private static final String STORED = ".stored";
    private static final String SOURCE = ".source";
    private static final String DELETES = ".deletes";

    /**
     * One setting of a destination.
     *
     * @param setting which one
     * @param stored its present value
     * @param configured the value that the configuration gives
     * @param source as in {@link AdminColumn#SOURCE}
     * @param couldDelete whether the change can delete stored messages
     */
    public record Difference(
            DestinationSetting setting, String stored, String configured, String source, boolean couldDelete) {
        /** Whether the server applies it without a command. */
        public boolean isHarmless() {
            return source.equals(FOLLOWS_RULES) && !couldDelete;
        }
    }

    private RuleRows() {}

    /** One row for a destination. */
    public static Map<String, String> pack(DestinationName name, List<Difference> differences) {
        Map<String, String> row = new LinkedHashMap<>();
        row.put(AdminColumn.NAME.key(), name.name());
        row.put(AdminColumn.KIND.key(), name.kind().isQueue() ? "queue" : "topic");
        for (Difference each : differences) {
            String key = each.setting.key();
            row.put(key, each.configured);
            row.put(key + STORED, each.stored);
            row.put(key + SOURCE, each.source);
            row.put(key + DELETES, String.valueOf(each.couldDelete));
        }
        return row;
    }

    /** The differences in a row. */
    public static List<Difference> unpack(Map<String, String> row) {
        return Stream.of(DestinationSetting.values())
                .filter(setting -> !row.getOrDefault(setting.key() + SOURCE, "").isEmpty())
                .map(setting -> new Difference(
                        setting,
                        row.getOrDefault(setting.key() + STORED, ""),
                        row.getOrDefault(setting.key(), ""),
                        row.getOrDefault(setting.key() + SOURCE, ""),
                        "true".equals(row.get(setting.key() + DELETES))))
                .toList();
    }
}

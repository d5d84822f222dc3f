package io.corduroy.cli.output;

import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.destination.DestinationSetting;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Converts the text cells of a server's rows to the types that their columns declare. */
public final class TypedCells {
    private static final List<String> QUEUE_SETTINGS =
            List.of(DestinationSetting.DEAD_LETTER_QUEUE.key(), DestinationSetting.EXPIRY_QUEUE.key());
    private static final List<String> LIMIT_RULES =
            List.of(AdminArgument.MAX_CONNECTIONS.key(), AdminArgument.MAX_RATE.key());
    private static final Map<String, Function<String, Object>> PARSERS = parsers();

    private TypedCells() {}

    /** The rows with their numbers and flags. A column that this release does not know stays text. */
    public static List<Map<String, Object>> of(List<Map<String, String>> rows) {
        return rows.stream().map(TypedCells::row).toList();
    }

    /** A cell that holds exactly one number becomes that number. An empty one, a list, or a word such as {@code unlimited} stays text. */
    public static Object number(String cell) {
        return JsonRows.isNumber(cell) ? new BigDecimal(cell) : cell;
    }

    private static Object flag(String cell) {
        return cell.equals("true") || cell.equals("false") ? Boolean.valueOf(cell) : cell;
    }

    private static Map<String, Object> row(Map<String, String> cells) {
        Map<String, Object> row = new LinkedHashMap<>();
        cells.forEach((key, cell) ->
                row.put(key, PARSERS.getOrDefault(key, text -> text).apply(cell)));
        // The value of an access rule is a name, unless the rule is a limit.
        if (LIMIT_RULES.contains(AdminColumn.RULE.textIn(cells))) {
            row.put(AdminColumn.RULE_VALUE.key(), number(AdminColumn.RULE_VALUE.textIn(cells)));
        }
        return row;
    }

    private static Map<String, Function<String, Object>> parsers() {
        Map<String, Function<String, Object>> parsers = new HashMap<>();
        for (String setting : DestinationSetting.keys()) {
            if (!QUEUE_SETTINGS.contains(setting)) {
                parsers.put(setting, cell -> JsonRows.isNumber(cell) ? number(cell) : flag(cell));
            }
        }
        for (AdminColumn column : AdminColumn.values()) {
            parsers.put(
                    column.key(),
                    switch (column.type()) {
                        case TEXT -> cell -> cell;
                        case NUMBER -> TypedCells::number;
                        case FLAG -> TypedCells::flag;
                    });
        }
        return parsers;
    }
}

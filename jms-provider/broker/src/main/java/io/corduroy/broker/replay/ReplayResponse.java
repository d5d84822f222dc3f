package io.corduroy.broker.replay;

import io.corduroy.protocol.AdminColumn;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.VerbSpec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Receives the result of a request.
 *
 * @param verb defines the columns
 * @param rows receives the rows
 * @param failure receives the error code and text instead
 */
public record ReplayResponse(
        AdminVerb verb, Consumer<List<Map<String, String>>> rows, BiConsumer<ErrorCode, String> failure) {
    void send(List<Map<AdminColumn, String>> cells) {
        rows.accept(cells.stream().map(this::row).toList());
    }

    private Map<String, String> row(Map<AdminColumn, String> cells) {
        Map<String, String> row = new LinkedHashMap<>();
        VerbSpec.of(verb).columns().forEach(column -> row.put(column, ""));
        cells.forEach((column, text) -> row.replace(column.key(), text));
        return row;
    }
}

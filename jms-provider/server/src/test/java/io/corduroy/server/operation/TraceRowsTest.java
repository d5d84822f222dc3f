package io.corduroy.server.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TraceRowsTest {
    private static Map<String, String> row(String partition, String time, String event) {
        return Map.of(
                "partition", partition, "time", time, "event", event, "name", DestinationName.OUTBOX_PREFIX + "DLQ");
    }

    @Test
    void sortsByTimeButKeepsTheOrderOfEachLog() {
        List<Map<String, String>> rows = List.of(
                row("1", "7", "forwarded"),
                row("1", "", "waiting"),
                row("2", "5", "sent"),
                row("2", "4", "acknowledged"));

        assertThat(TraceRows.merge(rows))
                .map(row -> row.get("event"))
                .containsExactly("sent", "acknowledged", "forwarded", "waiting");
    }

    @Test
    void statesThatTheTrailEndsAtAnotherPartition() {
        assertThat(TraceRows.merge(List.of(row("2", "4", "acknowledged"))))
                .map(row -> row.get("event"))
                .containsExactly("acknowledged", "unknown");
    }
}

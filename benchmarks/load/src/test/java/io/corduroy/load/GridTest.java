package io.corduroy.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.load.GridCell.Kind;
import io.corduroy.load.GridCell.Limits;
import io.corduroy.load.GridDriver.Phase;
import jakarta.jms.Connection;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class GridTest {
    @Test
    void everyTwoValuesMeetInSomeCell() {
        List<GridCell> cells = GridCell.covering(1);

        int dimensions = cells.get(0).values().size();
        for (int first = 0; first < dimensions; first++) {
            for (int second = first + 1; second < dimensions; second++) {
                boolean kindAndLimits = cells.get(0).values().get(first) instanceof Kind
                        && cells.get(0).values().get(second) instanceof Limits;
                long impossible = kindAndLimits ? Kind.values().length - 1 : 0; // only a topic limits subscriptions
                assertThat(distinct(cells, first, second))
                        .as("dimensions %d and %d", first, second)
                        .isEqualTo(distinct(cells, first, first) * distinct(cells, second, second) - impossible);
            }
        }
        assertThat(cells).allMatch(cell -> GridCell.named(cell.name()).equals(cell));
    }

    private static long distinct(List<GridCell> cells, int first, int second) {
        return cells.stream()
                .map(cell -> List.of(cell.values().get(first), cell.values().get(second)))
                .distinct()
                .count();
    }

    @Test
    void namesTheWrongPartOfACell() {
        assertThatThrownBy(
                        () -> GridCell.named("queue/31/all_busy/like/10/deep/blocking/own_connections/no_limit/join"))
                .hasMessageContaining("part 2")
                .hasMessageContaining("[1, 30, 300, 3000]");
    }

    /** The driver fails unless each message arrives as often as the cell says. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "queue/30/most_offline/like/10/deep/small_commits/own_connections/no_limit/join",
                "topic/30/one_idle/one_selector/0/no_backlog/delayed/shared_connection/no_limit/join"
            })
    void accountsForEveryDelivery(String cell, @TempDir Path directory) throws Exception {
        CorduroyConnectionFactory factory = new CorduroyConnectionFactory(
                "corduroy:embedded:" + directory + "?node.keep-open=false&node.log.segment-size=8MiB");
        try (Connection keepsBroker = factory.createConnection()) {
            keepsBroker.start();
            for (Phase phase : Phase.values()) {
                assertThatCode(() -> new GridDriver(factory, GridCell.named(cell), 60, "grid").run(phase))
                        .doesNotThrowAnyException();
            }
        }
    }
}

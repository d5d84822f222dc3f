package io.corduroy.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.load.GridCell.Kind;
import io.corduroy.load.GridCell.Limits;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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
}

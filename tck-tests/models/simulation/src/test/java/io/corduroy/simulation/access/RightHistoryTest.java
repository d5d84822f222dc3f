package io.corduroy.simulation.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RightHistoryTest {
    private final List<String> violations = new ArrayList<>();
    private final RightHistory right = new RightHistory("send", violations::add);

    @Test
    void judgesOperationsBetweenChanges() {
        right.onAllowed(right.now(), "one");
        right.onChanging();
        right.onConfirmed(true);
        right.onAllowed(right.now(), "two");
        right.onDenied(right.now(), "three");

        assertThat(violations)
                .containsExactly("one without the right to send", "three was denied despite the right to send");
    }

    @Test
    void allowsBothResultsOfAnOperationThatOverlapsAChange() {
        int start = right.now();
        right.onChanging();
        right.onAllowed(start, "one");
        right.onConfirmed(true);
        right.onDenied(start, "two");

        assertThat(violations).isEmpty();
    }
}

package io.corduroy.simulation.groups;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupModelTest {
    private final List<String> violations = new ArrayList<>();
    private final GroupModel model = new GroupModel(violations::add);

    GroupModelTest() {
        model.onJoined(1, "a", "a-1", true);
    }

    private GroupModel.Commit committing() {
        return model.committing(1, "a", "a-1", List.of(0));
    }

    private void assertViolated(String rule) {
        assertThat(violations).singleElement().asString().contains(rule);
    }

    @Test
    void noticesTwoLeaders() {
        model.onJoined(1, "b", "b-1", true);
        assertViolated("has the leaders");
    }

    @Test
    void noticesACommitOfASupersededGeneration() {
        model.onJoined(2, "b", "b-1", true);
        model.onCommitted(committing());
        assertViolated("superseded");
    }

    @Test
    void noticesACommitOfAReplacedStaticMember() {
        model.onJoined(1, "a", "a-2", false);
        model.onCommitted(committing());
        assertViolated("replaced");
    }

    @Test
    void noticesARefusedOffset() {
        GroupModel.Commit commit = committing();
        model.onRefused(commit);
        model.onFetched(model.now(), 0, commit.offset);
        assertViolated("was not committed");
    }

    @Test
    void allowsEitherOffsetAfterAnPendingCommitButNoWayBack() {
        GroupModel.Commit confirmed = committing();
        model.onCommitted(confirmed);
        GroupModel.Commit pending = committing();
        model.onFetched(model.now(), 0, confirmed.offset);
        model.onFetched(model.now(), 0, pending.offset);
        assertThat(violations).isEmpty();

        model.onFetched(model.now(), 0, confirmed.offset);

        assertViolated("forgotten");
    }
}

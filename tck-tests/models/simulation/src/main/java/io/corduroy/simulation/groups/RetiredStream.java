package io.corduroy.simulation.groups;

import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.group.GroupOffset;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupResponse;
import io.corduroy.simulation.script.AdminDesk;
import io.corduroy.simulation.script.ScriptedConnection;
import io.corduroy.simulation.script.Stage;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A group commits for a stream, which is then deleted and created again. The first offset must go, and one for the new
 * stream must stay. Each step is repeated until it succeeds.
 */
final class RetiredStream {
    private static final String TOPIC = "retired";
    private static final long POLL_US = 300_000;

    private final Stage stage;
    private final AdminDesk desk;
    private final ScriptedConnection connection;
    private final String group;
    private final Runnable whenEnded;

    RetiredStream(Stage stage, AdminDesk desk, ScriptedConnection connection, Runnable whenEnded) {
        this.stage = stage;
        this.desk = desk;
        this.connection = connection;
        this.group = "jobs " + connection.chance.between(0, 99);
        this.whenEnded = whenEnded;
    }

    void start() {
        createAndCommit(0, old -> delete(() -> createAndCommit(1, this::awaitOnly)));
    }

    private void createAndCommit(int partition, Consumer<GroupOffset> next) {
        Runnable again = () -> createAndCommit(partition, next);
        Runnable commit = () -> findId(id -> {
            GroupOffset offset = new GroupOffset(TOPIC, partition, id, 7, "", 0);
            if (id.isEmpty()) {
                again.run();
            } else {
                call(
                        GroupRequest.of(GroupRequest.Operation.COMMIT, group).withOffsets(List.of(offset)),
                        done -> next.accept(offset));
            }
        });
        admin(
                AdminVerb.TOPIC_CREATE,
                Map.of("name", TOPIC, "stream", "true"),
                rows -> commit.run(),
                failure -> commit.run());
    }

    private void delete(Runnable next) {
        Runnable check = () -> findId(id -> {
            if (id.isEmpty()) {
                next.run();
            } else {
                delete(next);
            }
        });
        if (connection.chance.oneIn(3)) {
            stage.world.after(connection.chance.delayUs(5_000), stage.world::inviteFault);
        }
        admin(AdminVerb.TOPIC_DELETE, Map.of("name", TOPIC), rows -> check.run(), failure -> check.run());
    }

    private void awaitOnly(GroupOffset kept) {
        call(GroupRequest.of(GroupRequest.Operation.FETCH_OFFSETS, group), response -> {
            List<GroupOffset> offsets = response.group().offsets();
            if (offsets.size() > 1) {
                connection.after(POLL_US, () -> awaitOnly(kept));
                return;
            }
            findId(
                    id -> { // a deletion whose outcome was unknown may have taken the new stream too
                        if (id.equals(kept.topicId())
                                && offsets.stream()
                                        .noneMatch(each -> each.committedAt(0).equals(kept))) {
                            stage.world.violated("groups: forgotten offset of an existing stream: " + kept);
                        }
                        stage.totals.count("offsets of deleted streams removed");
                        connection.kill();
                        whenEnded.run();
                    });
        });
    }

    /** The ID is empty if there is no such stream. */
    private void findId(Consumer<String> next) {
        admin(
                AdminVerb.TOPIC_LAYOUT,
                Map.of("name", TOPIC),
                rows -> next.accept(rows.isEmpty() ? "" : rows.get(0).getOrDefault(AdminColumn.TOPIC_ID.key(), "")),
                failure -> findId(next));
    }

    private void admin(
            AdminVerb verb,
            Map<String, String> arguments,
            Consumer<List<Map<String, String>>> next,
            Consumer<Failure> otherwise) {
        desk.execute(new AdminRequest(verb, new TreeMap<>(arguments)), connection.then(next, otherwise));
    }

    private void call(GroupRequest request, Consumer<GroupResponse> next) {
        Runnable again = () -> connection.after(POLL_US, () -> call(request, next));
        SimulatedMember.call(connection, request, again, response -> {
            if (response.succeeded()) {
                next.accept(response);
            } else {
                again.run();
            }
        });
    }
}

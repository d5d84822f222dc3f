package io.corduroy.simulation.access;

import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.group.GroupReader;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupWriter;
import io.corduroy.simulation.script.ScriptedConnection;
import io.corduroy.simulation.script.Stage;

/** A user commits for a reserved group, each time after the right to use it has been granted or revoked. */
final class GroupRightChanges {
    private static final String USER = "committer";
    private static final int CHANGES = 4;
    private static final long RETRY_US = 100_000;

    private final Stage stage;
    private final RuleEditor editor;
    private final String group;
    private int changes;

    GroupRightChanges(Stage stage, RuleEditor editor) {
        this.stage = stage;
        this.editor = editor;
        this.group = "reserved." + stage.world.chance("group rights").between(0, 99);
    }

    /** The rules must be enforced. The user's right on a topic would be enough for an unreserved group. */
    void start() {
        Runnable connect = () -> stage.connect(USER, this::commit);
        Runnable consume = () -> editor.change(true, "user:" + USER, "consume", "topic:any", connect);
        editor.change(true, "user:owner", "use-group", "reserved.*", consume);
    }

    boolean isDone() {
        return changes > CHANGES;
    }

    private void commit(ScriptedConnection connection) {
        connection.engine.groupCall(
                connection.engine.partitionOfName(group),
                GroupWriter.encode(GroupRequest.of(GroupRequest.Operation.COMMIT, group)),
                Completion.of(
                        reply -> judge(
                                connection, new GroupReader(reply).response().error()),
                        failure -> commitSoon(connection)));
    }

    private void commitSoon(ScriptedConnection connection) {
        connection.after(RETRY_US, () -> commit(connection));
    }

    private void judge(ScriptedConnection connection, GroupError error) {
        if (error == GroupError.COORDINATOR_NOT_AVAILABLE || error == GroupError.NOT_COORDINATOR) {
            commitSoon(connection);
            return;
        }
        boolean granted = changes % 2 == 1;
        if (error != (granted ? GroupError.NONE : GroupError.GROUP_AUTHORIZATION_FAILED)) {
            stage.world.violated(
                    "access: a commit " + (granted ? "with" : "without") + " the right to use the group got " + error);
        }
        stage.totals.count(granted ? "group commits allowed" : "group commits denied");
        if (++changes <= CHANGES) {
            stage.world.after(
                    0, () -> editor.change(!granted, "user:" + USER, "use-group", group, () -> commitSoon(connection)));
        }
    }
}

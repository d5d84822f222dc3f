package io.corduroy.simulation.script;

import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.admin.AdminRequest;
import java.util.List;
import java.util.Map;

/** Carries out commands over an internal client, as the administration service does. Each completes, also if the node is down or dies. */
public interface AdminDesk {
    /** Takes an {@code acl} command to partition 1. */
    void changePolicy(AdminRequest request, Completion<List<Map<String, String>>> completion);

    /** Runs any other command that is not about the cluster. */
    void execute(AdminRequest request, Completion<List<Map<String, String>>> completion);
}

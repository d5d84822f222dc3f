package io.corduroy.simulation.script;

import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.AdminRequest;
import java.util.List;
import java.util.Map;

/** Takes {@code acl} commands to partition 1 over an internal client, as the administration service does. */
public interface PolicyOrigin {
    /** The completion is always called, also if the node is down or dies. */
    void changePolicy(AdminRequest request, Completion<List<Map<String, String>>> completion);
}

package io.corduroy.simulation.access;

import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.simulation.script.AdminDesk;
import io.corduroy.simulation.world.World;
import java.util.Map;
import java.util.TreeMap;

/** An administrator who changes one rule at a time, and repeats each change until all partitions have it. */
final class RuleEditor {
    private static final long RETRY_US = 300_000;

    private final World world;
    private final AdminDesk origin;

    RuleEditor(World world, AdminDesk origin) {
        this.world = world;
        this.origin = origin;
    }

    /** @param on a pattern, empty for a cluster-wide right */
    void change(boolean grant, String principal, String rights, String on, Runnable next) {
        Map<String, String> arguments =
                new TreeMap<>(Map.of(AdminArgument.PRINCIPAL.key(), principal, AdminArgument.RIGHTS.key(), rights));
        if (!on.isEmpty()) {
            arguments.put(AdminArgument.ON.key(), on);
        }
        run(new AdminRequest(grant ? AdminVerb.ACL_GRANT : AdminVerb.ACL_REVOKE, arguments), next);
    }

    /** Enforces the rules. Its confirmation also shows that all partitions have the earlier changes. */
    void enable(Runnable next) {
        run(new AdminRequest(AdminVerb.ACL_ENABLE, Map.of()), next);
    }

    private void run(AdminRequest request, Runnable next) {
        world.note("acl", request, request.verb().key().hashCode());
        origin.changePolicy(request, Completion.of(rows -> world.after(0, next), failure -> {
            world.note("acl failed", failure, 0);
            boolean revokedEarlier = failure.text().contains("has no rule");
            world.after(RETRY_US, revokedEarlier ? () -> enable(next) : () -> run(request, next));
        }));
    }
}

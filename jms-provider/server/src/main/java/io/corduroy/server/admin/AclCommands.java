package io.corduroy.server.admin;

import io.corduroy.broker.access.AccessPolicy;
import io.corduroy.broker.access.PolicyEdits;
import io.corduroy.broker.access.Right;
import io.corduroy.broker.access.Subject;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.List;
import java.util.Map;

/** Runs the {@code acl} verbs for an authorized caller. */
record AclCommands(PolicySource policies, InternalClients clients, AdminWorker worker) {
    void run(AdminAuthorizer.Caller caller, AdminRequest request, Completion<List<Map<String, String>>> completion) {
        policies.find(
                request.needsNoQuorum(),
                worker.completion(
                        policy -> {
                            switch (request.verb()) {
                                case ACL_LIST -> completion.onDone(policy.rows());
                                case ACL_STATUS -> completion.onDone(policy.status());
                                default -> change(policies.subjectOf(caller), policy, request, completion);
                            }
                        },
                        completion::onFailed));
    }

    private void change(
            Subject caller,
            AccessPolicy policy,
            AdminRequest request,
            Completion<List<Map<String, String>>> completion) {
        try {
            if (!PolicyEdits.apply(policy, request, 0).permissionsOf(caller).has(Right.ADMIN)) {
                throw new InvalidArgumentException("this change would lock you out; "
                        + (caller.user().isEmpty()
                                ? "configure authentication and run it as a user who has the admin right"
                                : "run it as another administrator, or first: corduroy acl grant user:" + caller.user()
                                        + " admin"));
            }
            clients.run(operation -> operation.executeAt(1, request), completion);
        } catch (InvalidArgumentException e) {
            completion.onFailed(Failure.invalid(String.valueOf(e.getMessage())));
        }
    }
}

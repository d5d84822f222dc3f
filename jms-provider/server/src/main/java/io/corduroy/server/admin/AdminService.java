package io.corduroy.server.admin;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.AdminRequest;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.server.link.AdminEndpoint;
import io.corduroy.server.link.LinkContext;
import io.corduroy.server.partition.ClientLogin;
import java.util.List;
import java.util.Map;

/**
 * The entry for all administration of a node and its cluster. A request is authorized once, here, and then runs to its end
 * even if the caller disconnects. Any thread.
 */
public final class AdminService implements AdminEndpoint {
    private final LinkContext.ClusterDoor cluster;
    private final InternalClients clients;
    private volatile AdminAuthorizer authorizer = AdminAuthorizer.ALLOW_ALL;

    /** A service that permits everything until {@link #authorizeWith} is called. */
    public AdminService(LinkContext.ClusterDoor cluster, InternalClients clients) {
        this.cluster = cluster;
        this.clients = clients;
    }

    /** Applies to all later requests. */
    public void authorizeWith(AdminAuthorizer newAuthorizer) {
        authorizer = newAuthorizer;
    }

    @Override
    public boolean permits(ClientLogin client, AdminRequest request) {
        return authorizer.permits(callerOf(client), request);
    }

    @Override
    public void execute(ClientLogin client, AdminRequest request, Completion<List<Map<String, String>>> completion) {
        execute(callerOf(client), request, completion);
    }

    /** Authorizes a request and carries it out. The completion runs on an event loop and must not block. */
    public void execute(
            AdminAuthorizer.Caller caller, AdminRequest request, Completion<List<Map<String, String>>> completion) {
        if (!authorizer.permits(caller, request)) {
            completion.onFailed(new Failure(
                    Failure.Kind.REFUSED,
                    ErrorCode.NOT_AUTHORIZED,
                    "not authorized to run " + request.verb().key()));
        } else if (request.verb().isOfCluster() || !clients.isAvailable()) {
            AdminEndpoint.askCluster(cluster, request, completion);
        } else {
            clients.run(operation -> operation.execute(request), completion);
        }
    }

    private static AdminAuthorizer.Caller callerOf(ClientLogin client) {
        return new AdminAuthorizer.Caller(AdminAuthorizer.Source.CLIENT, client.vouchedUser(), client.peer());
    }
}

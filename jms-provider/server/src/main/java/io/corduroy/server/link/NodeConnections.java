package io.corduroy.server.link;

import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.frame.Row;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.partition.ClientLogin;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The endpoint for the servers' own clients. It lists and closes the applications' connections to this node. */
record NodeConnections(LinkContext context, ClientRegistry registry, QueryHandlers queries) implements AdminEndpoint {
    private static final Logger LOG = LoggerFactory.getLogger(NodeConnections.class);

    @Override
    public boolean permits(ClientLogin client, AdminRequest request) {
        return true; // the node that received the request has authorized it
    }

    @Override
    public Optional<QueryHandlers.Handler> queryHandler(String name) {
        return queries.find(name);
    }

    @Override
    public void execute(ClientLogin caller, AdminRequest request, Completion<List<Map<String, String>>> completion) {
        if (!request.spec().isOfConnections()) {
            AdminEndpoint.askCluster(context.cluster(), request, completion);
            return;
        }
        List<Map<String, String>> rows = new ArrayList<>();
        for (ServerLink link : registry.links()) {
            link.login()
                    .filter(client -> registry.linkOf(client.instance()).equals(Optional.of(link)))
                    .ifPresent(client -> {
                        if (request.verb() == AdminVerb.CONNECTION_LIST) {
                            rows.add(row(client, link));
                        } else if (client.instance().toString().equals(request.required(AdminArgument.CONNECTION))) {
                            rows.add(row(client, link));
                            LOG.info(
                                    "connection closed by an administrator: client={} peer={}",
                                    client.instance(),
                                    client.peer());
                            link.refuse(ErrorCode.NOT_AUTHORIZED, "closed by an administrator");
                        }
                    });
        }
        completion.onDone(rows);
    }

    private Map<String, String> row(ClientLogin client, ServerLink link) {
        return new Row(AdminVerb.CONNECTION_LIST)
                .set(AdminColumn.CONNECTION, client.instance().toString())
                .set(AdminColumn.CLIENT_ID, link.clientName().orElse(client.clientId()))
                .set(AdminColumn.USER, client.verifiedUser())
                .set(AdminColumn.PEER, client.peer())
                .set(AdminColumn.PRODUCT, client.product())
                .set(AdminColumn.PROTOCOL, link.protocol())
                .set(AdminColumn.STATUS, "connected")
                .set(AdminColumn.CONNECTED_MS, link.ageMs())
                .set(AdminColumn.NODE, context.node())
                .set(AdminColumn.PASSWORD_USED, link.standing().passwordUsed());
    }
}

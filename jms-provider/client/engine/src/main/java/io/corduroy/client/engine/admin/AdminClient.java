package io.corduroy.client.engine.admin;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.AdminArgument;
import io.corduroy.protocol.AdminRequest;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.InvalidArgumentException;
import java.util.List;
import java.util.Map;

/** Sends an administrative request to the server's administration service. The client itself reads only what that cannot give it. */
public final class AdminClient {
    private AdminClient() {}

    /** Carries out a request. It is not repeated if the connection is lost. */
    public static void execute(
            ClientEngine engine,
            AdminVerb verb,
            Map<String, String> arguments,
            Completion<List<Map<String, String>>> completion) {
        if (verb.isOfCluster()) {
            engine.admin(
                    0,
                    verb.key(),
                    arguments,
                    Completion.of(completion::onDone, failure -> completion.onFailed(ofService(failure))));
            return;
        }
        try {
            whenConnected(engine, verb.parse(arguments), completion);
        } catch (InvalidArgumentException e) {
            completion.onFailed(Failure.invalid(String.valueOf(e.getMessage())));
        }
    }

    /** The service reports an unknown outcome as {@link ErrorCode#NOT_LEADER}. */
    private static Failure ofService(Failure failure) {
        return failure.code() == ErrorCode.NOT_LEADER ? AdminSteps.unknown(failure.text()) : failure;
    }

    private static void whenConnected(
            ClientEngine engine, AdminRequest request, Completion<List<Map<String, String>>> completion) {

        // The "clients" column of node.stat includes the caller, which therefore attaches to the partitions itself.
        if (engine.isConnected() && request.verb() != AdminVerb.NODE_STAT) {
            askService(engine, request, completion);
        } else if (engine.isConnected()) {
            new AdminOperation(engine, completion).execute(request);
        } else {
            // Only requests to a partition wait for a reconnect.
            int partition = request.verb()
                    .destinationArgument()
                    .map(request::required)
                    .map(engine::partitionOfName)
                    .orElse(1);
            engine.admin(
                    partition,
                    AdminVerb.TOPIC_LIST.key(), // needs no right
                    Map.of(AdminArgument.LIMIT.key(), "1"),
                    completion.after(rows -> whenConnected(engine, request, completion)));
        }
    }

    private static void askService(
            ClientEngine engine, AdminRequest request, Completion<List<Map<String, String>>> completion) {
        engine.admin(
                0,
                request.verb().key(),
                request.arguments(),
                Completion.of(
                        rows -> {
                            if (request.verb() == AdminVerb.QUEUE_CREATE
                                    || (request.verb() == AdminVerb.QUEUE_ALTER
                                            && AdminOperation.needsOwnClient(request))) {
                                engine.invalidateDestination(new DestinationName(
                                        DestinationName.Kind.QUEUE, request.required(AdminArgument.NAME)));
                            }
                            completion.onDone(rows);
                        },
                        failure -> {
                            boolean ofClients =
                                    request.verb().isOfConnections() || request.verb() == AdminVerb.CONSUMER_LIST;
                            if (ofClients && failure.code() == ErrorCode.MESSAGE_TOO_LARGE) {
                                completion.onFailed(Failure.refused(
                                        failure.code(), "the list is too long; set a limit or a filter"));
                                return;
                            }
                            // A list does not fit into one frame, or the node does not run the service yet.
                            boolean isUnserved = failure.code() == ErrorCode.MESSAGE_TOO_LARGE
                                    || failure.code() == ErrorCode.UNSUPPORTED_VERSION;
                            if (isUnserved && request.verb().isReadOnly()) {
                                new AdminOperation(engine, completion).execute(request);
                            } else {
                                completion.onFailed(ofService(AdminSteps.interrupted(request, failure)));
                            }
                        }));
    }
}

package io.corduroy.server.link;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.server.partition.ClientLogin;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;

/** Receives administrative requests from links. Any thread. */
public interface AdminEndpoint {
    /** Why a node refuses a request while it knows no cluster level. */
    String NOT_JOINED = "this node is still reading the cluster's metadata";

    /** Whether a client may send a request straight to a partition. */
    boolean permits(ClientLogin client, AdminRequest request);

    /** Authorizes a request and carries it out. */
    void execute(ClientLogin client, AdminRequest request, Completion<List<Map<String, String>>> completion);

    /**
     * Checks that a client may copy all logs and fence the partitions. By default, none may.
     *
     * @param operation its name in the audit log
     * @param audited whether the audit log shows it even if it is allowed
     */
    default void authorizeMirror(
            ClientLogin client, String operation, boolean audited, Completion<Nothing> completion) {
        completion.onFailed(Failure.refused(ErrorCode.NOT_AUTHORIZED, "not authorized to run " + operation));
    }

    /** Checks against the current policy that a client may send to a destination, and audits a denial. */
    default void authorizeProducer(ClientLogin client, DestinationName destination, Completion<Nothing> completion) {
        completion.onDone(Nothing.NOTHING); // the partition checks each send
    }

    /** The handler of a query between nodes; only the endpoint for the nodes' own clients has any. */
    default Optional<QueryHandlers.Handler> queryHandler(String name) {
        return Optional.empty();
    }

    /** Permits everything and executes cluster requests; clients send other requests to the partitions. */
    static AdminEndpoint ofCluster(LinkContext.ClusterAcceptor cluster) {
        return new AdminEndpoint() {
            @Override
            public void authorizeMirror(
                    ClientLogin client, String operation, boolean audited, Completion<Nothing> completion) {
                completion.onDone(Nothing.NOTHING);
            }

            @Override
            public boolean permits(ClientLogin client, AdminRequest request) {
                return true;
            }

            @Override
            public void execute(
                    ClientLogin client, AdminRequest request, Completion<List<Map<String, String>>> completion) {
                askCluster(cluster, request, completion);
            }
        };
    }

    /** Carries out a request about the cluster. Any other fails, because this node is not ready for it. */
    static void askCluster(
            LinkContext.ClusterAcceptor cluster,
            AdminRequest request,
            Completion<List<Map<String, String>>> completion) {
        BiConsumer<ErrorCode, String> refuse = (code, text) -> completion.onFailed(Failure.refused(code, text));
        if (!request.spec().isOfCluster()) {
            completion.onFailed(
                    cluster.level() == 0 // Kafka's clients give up after an unsupported version
                            ? Failure.refused(ErrorCode.NOT_LEADER, NOT_JOINED)
                            : Failure.refused(
                                    ErrorCode.UNSUPPORTED_VERSION, "the administration service is not running"));
            return;
        }
        try {
            cluster.administer(request).whenComplete((rows, failure) -> {
                if (failure == null) {
                    completion.onDone(rows);
                } else if (failure instanceof TimeoutException || failure.getCause() instanceof TimeoutException) {
                    // The proposal may still be committed.
                    completion.onFailed(new Failure(
                            Failure.Kind.OUTCOME_UNKNOWN,
                            ErrorCode.INTERNAL,
                            failure.getMessage() + ". The change may still take effect"));
                } else {
                    refuse.accept(ErrorCode.RESOURCE_EXHAUSTED, String.valueOf(failure.getMessage()));
                }
            });
        } catch (InvalidArgumentException e) {
            refuse.accept(ErrorCode.INVALID_ARGUMENT, String.valueOf(e.getMessage()));
        }
    }
}

package io.corduroy.broker.admin;

import io.corduroy.broker.access.AuditLog;
import io.corduroy.broker.access.VerbRules;
import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationName.Kind;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminRequest;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Authorizes and audits the administrative requests that clients send straight to a partition. */
final class AdminAccess {
    private AdminAccess() {}

    static Optional<String> denial(PartitionState state, AttachedClient client, AdminRequest request, long nowMs) {
        if (client.instance.isInternal() || deletesOwnTemporary(state, client, request)) {
            return Optional.empty();
        }
        Optional<String> denial = VerbRules.denial(client.access.permissions(state), request);
        if (denial.isPresent()) {
            client.access.auditDenial(request.verb().key(), denial.get(), nowMs);
        } else if (!request.verb().isReadOnly()) {
            client.access.audit(AuditLog.Outcome.ALLOWED, request.verb().key(), request.describeArguments());
        }
        return denial;
    }

    private static boolean deletesOwnTemporary(PartitionState state, AttachedClient client, AdminRequest request) {
        boolean queue = request.verb() == AdminVerb.QUEUE_DELETE;
        if (!queue && request.verb() != AdminVerb.TOPIC_DELETE) {
            return false;
        }
        String name = request.required(AdminArgument.NAME);
        if (state.destination(new DestinationName(queue ? Kind.QUEUE : Kind.TOPIC, name)) != null) {
            return false; // the request would delete this one
        }
        Destination temporary = temporaryDeletedBy(state, request);
        // A deletion that is repeated after a reconnect finds nothing.
        return temporary == null ? name.startsWith(client.instance.toString()) : client.access.owns(temporary);
    }

    /** Null unless the request is a deletion, and a temporary destination has its name. */
    static @Nullable Destination temporaryDeletedBy(PartitionState state, AdminRequest request) {
        boolean queue = request.verb() == AdminVerb.QUEUE_DELETE;
        Kind kind = queue ? Kind.TEMPORARY_QUEUE : Kind.TEMPORARY_TOPIC;
        return queue || request.verb() == AdminVerb.TOPIC_DELETE
                ? state.destination(new DestinationName(kind, request.required(AdminArgument.NAME)))
                : null;
    }
}

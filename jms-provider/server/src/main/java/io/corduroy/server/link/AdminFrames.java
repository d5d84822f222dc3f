package io.corduroy.server.link;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.RowPages;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.server.partition.ClientLogin;
import io.corduroy.transport.Link;
import io.corduroy.transport.codec.FrameCodec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Translates between a link's administrative frames and the {@link AdminEndpoint}. */
record AdminFrames(
        AdminEndpoint endpoint,
        FrameCodec<Frame> codec,
        ClientLogin client,
        Link<Frame> link,
        Consumer<ServerFrame> responses) {
    /** Whether a frame is a read-only request to the administration service. */
    static boolean onlyReads(ClientFrame frame) {
        return frame instanceof ClientFrame.Admin command
                && command.partition() == 0
                && AdminVerb.find(command.verb()).filter(AdminVerb::isReadOnly).isPresent();
    }

    /** Handles a request, unless it is permitted and addressed to a partition; returns whether it was handled. */
    boolean handle(ClientFrame.Admin command) {
        if (command.partition() != 0 && client.instance().isInternal()) {
            return false; // part of an authorized operation; only these may address a queue or stream partition
        }
        Optional<QueryHandlers.Handler> query = endpoint.queryHandler(command.verb());
        if (query.isPresent()) {
            query.get().response(command.arguments()).whenComplete((rows, failure) -> {
                if (failure == null) {
                    respond(command, rows, true);
                } else {
                    refuse(command, ErrorCode.RESOURCE_EXHAUSTED, String.valueOf(failure.getMessage()));
                }
            });
            return true;
        }
        try {
            Map<String, String> arguments = new LinkedHashMap<>(command.arguments());
            if (command.partition() != 0) {
                arguments.remove(AdminRequest.OWN_TEMPORARY); // the partition checks it
            }

            AdminRequest request = AdminRequest.parse(command.verb(), arguments);
            if (command.partition() == 0) {
                // NOT_LEADER tells the client that the outcome is unknown.
                endpoint.execute(
                        client,
                        request,
                        Completion.of(
                                rows -> respond(command, rows, request.verb().isReadOnly()),
                                failure -> refuse(
                                        command,
                                        failure.kind() == Failure.Kind.REFUSED ? failure.code() : ErrorCode.NOT_LEADER,
                                        failure.text())));
            } else if (endpoint.permits(client, request)) {
                return false;
            } else {
                refuse(command, ErrorCode.NOT_AUTHORIZED, "not authorized to run " + command.verb());
            }
        } catch (InvalidArgumentException e) {
            refuse(command, ErrorCode.INVALID_ARGUMENT, String.valueOf(e.getMessage()));
        }
        return true;
    }

    private void respond(ClientFrame.Admin command, List<Map<String, String>> rows, boolean readOnly) {
        new RowPages(0, command.requestId(), codec.maxFrameBytes())
                .frames(rows, readOnly && !link.isWritable())
                .forEach(responses);
    }

    private void refuse(ClientFrame.Admin command, ErrorCode code, String text) {
        responses.accept(new ServerFrame.Failed(command.partition(), command.requestId(), code, text));
    }
}

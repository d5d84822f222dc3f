package io.corduroy.client.engine;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.admin.VerbSpec;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Sends an administrative request to the server's administration service, which carries it out on the partitions. */
public final class AdminClient {
    private static final Set<AdminVerb> REMOVALS =
            Set.of(AdminVerb.MESSAGE_PURGE, AdminVerb.MESSAGE_MOVE, AdminVerb.MESSAGE_RETRY, AdminVerb.MESSAGE_DELIVER);
    private static final String REPEATABLE =
            "the command may be partly done and can be repeated, but a limit then counts from zero";

    private AdminClient() {}

    /** Carries out a request. It is not repeated if the connection is lost. */
    public static void execute(
            ClientEngine engine,
            AdminVerb verb,
            Map<String, String> arguments,
            Completion<List<Map<String, String>>> completion) {
        if (VerbSpec.of(verb).isOfCluster()) {
            engine.admin(
                    0,
                    verb.key(),
                    arguments,
                    Completion.of(completion::onDone, failure -> completion.onFailed(ofService(failure))));
            return;
        }
        try {
            whenConnected(engine, AdminRequest.parse(verb, arguments), completion);
        } catch (InvalidArgumentException e) {
            completion.onFailed(Failure.invalid(String.valueOf(e.getMessage())));
        }
    }

    /** If a purge, move or retry has an unknown outcome, adds to the error that it may be partly done. */
    public static Failure interrupted(AdminRequest request, Failure cause) {
        if (cause.kind() == Failure.Kind.REFUSED
                || !REMOVALS.contains(request.verb())
                || request.flag(AdminArgument.DRY_RUN)
                || cause.text().contains(REPEATABLE)) {
            return cause;
        }
        return new Failure(cause.kind(), cause.code(), cause.text() + "; " + REPEATABLE, cause.cause());
    }

    /** The service reports an unknown outcome as {@link ErrorCode#NOT_LEADER}. */
    private static Failure ofService(Failure failure) {
        return failure.code() == ErrorCode.NOT_LEADER ? Failure.outcomeUnknown(failure.text()) : failure;
    }

    private static void whenConnected(
            ClientEngine engine, AdminRequest request, Completion<List<Map<String, String>>> completion) {
        if (!engine.isConnected()) {
            // A request to the service would fail at once. One to a partition waits for the reconnect, so send that
            // first.
            int partition = request.spec()
                    .destinationArgument()
                    .map(request::required)
                    .map(engine::partitionOfName)
                    .orElse(1);
            engine.admin(
                    partition,
                    AdminVerb.TOPIC_LIST.key(), // needs no right
                    Map.of(AdminArgument.LIMIT.key(), "1"),
                    completion.after(rows -> whenConnected(engine, request, completion)));
        } else if (request.verb() == AdminVerb.NODE_STAT) {
            statEach(engine, engine.partitions().iterator(), new ArrayList<>(), completion);
        } else {
            askService(engine, request, completion);
        }
    }

    /** The column "clients" of {@code node.stat} includes the caller, so the caller attaches to each partition and asks it. */
    private static void statEach(
            ClientEngine engine,
            Iterator<Integer> partitions,
            List<Map<String, String>> rows,
            Completion<List<Map<String, String>>> completion) {
        if (!partitions.hasNext()) {
            completion.onDone(rows);
            return;
        }
        engine.admin(partitions.next(), AdminVerb.NODE_STAT.key(), Map.of(), completion.after(more -> {
            rows.addAll(more);
            statEach(engine, partitions, rows, completion);
        }));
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
                                    || (request.verb() == AdminVerb.QUEUE_ALTER && request.namesLayout())) {
                                engine.invalidateDestination(new DestinationName(
                                        DestinationName.Kind.QUEUE, request.required(AdminArgument.NAME)));
                            }
                            completion.onDone(rows);
                        },
                        failure -> completion.onFailed(ofService(interrupted(request, failure)))));
    }
}

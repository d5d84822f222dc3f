package io.corduroy.server.admin;

import io.corduroy.broker.access.LoginTable;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.login.UserDirectory;
import io.corduroy.server.login.Users;
import io.corduroy.server.operation.ListRows;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Lists or closes connections, or lists producers, in the whole cluster. The nodes know every open connection, even an idle one; the partitions know
 * what a client holds, even while it reconnects.
 */
record ConnectionCommand(
        InternalClients clients,
        NodeQueries queries,
        ClusterLogins logins,
        Optional<UserDirectory> directory,
        AdminWorker worker,
        AdminAuthorizer.Caller caller) {
    void run(AdminRequest request, Completion<List<Map<String, String>>> completion) {
        if (request.verb() == AdminVerb.CONNECTION_CLOSE_ALL) {
            closeAll(request, completion);
        } else if (request.verb() == AdminVerb.CONNECTION_CLOSE) {
            List<String> closed = List.of(LoginTable.ofConnection(request.required(AdminArgument.CONNECTION)));
            askAll(request, completion.after(rows -> revoke(closed, completion, done -> completion.onDone(rows))));
        } else {
            askAll(request, completion);
        }
    }

    private void askAll(AdminRequest request, Completion<List<Map<String, String>>> completion) {
        queries.nodes(completion.after(online ->
                ask(online.keySet().stream().filter(online::get).toList(), request, new ArrayList<>(), completion)));
    }

    private void ask(
            List<Integer> nodes,
            AdminRequest request,
            List<Map<String, String>> rows,
            Completion<List<Map<String, String>>> completion) {
        if (nodes.isEmpty()) {
            clients.run(operation -> operation.executeOnConnections(request, rows), completion);
            return;
        }
        AdminRequest ofNode = request.verb() == AdminVerb.PRODUCER_LIST
                ? new AdminRequest(AdminVerb.CONNECTION_LIST, Map.of())
                : request;
        clients.askNode(nodes.get(0), ofNode, completion.after(more -> {
            rows.addAll(more);
            ask(nodes.subList(1, nodes.size()), request, rows, completion);
        }));
    }

    /** A closed connection must not return with the proof of its login. Without a key, there are no proofs. */
    private void revoke(
            List<String> subjects,
            Completion<List<Map<String, String>>> completion,
            Consumer<List<Map<String, String>>> next) {
        if (subjects.isEmpty() || logins.policy().logins().proofKey().isEmpty()) {
            next.accept(List.of());
        } else {
            logins.revoke(subjects, completion.after(next));
        }
    }

    private void closeAll(AdminRequest request, Completion<List<Map<String, String>>> completion) {
        Optional<String> user = request.text(AdminArgument.OF_USER);
        Optional<String> address = request.text(AdminArgument.ADDRESS);
        if (user.isEmpty() && address.isEmpty()) {
            completion.onFailed(Failure.invalid("specify --of-user, --address or both"));
            return;
        }
        AdminRequest list = new AdminRequest(AdminVerb.CONNECTION_LIST, Map.of());
        Consumer<List<Map<String, String>>> select = rows -> {
            List<Map<String, String>> chosen = ListRows.merge(list, rows).stream()
                    .filter(row -> !caller.connection().equals(row.get(AdminColumn.CONNECTION.key())))
                    .filter(row -> user.isEmpty() || user.get().equals(row.get(AdminColumn.USER.key())))
                    .filter(row -> address.isEmpty() || isFrom(row, address.get()))
                    .toList();
            List<String> ids =
                    chosen.stream().map(AdminColumn.CONNECTION::textIn).toList();
            if (request.flag(AdminArgument.DRY_RUN)) {
                completion.onDone(chosen);
            } else if (address.isEmpty()) { // first, so that it does not end the connections that replace them
                revokeUser(
                        user.orElseThrow(),
                        completion.after(
                                done -> closeEach(ids, 0, completion.after(closed -> completion.onDone(chosen)))));
            } else {
                closeEach(
                        ids,
                        0,
                        completion.after(closed -> revoke(
                                ids.stream().map(LoginTable::ofConnection).toList(),
                                completion,
                                done -> completion.onDone(chosen))));
            }
        };
        askAll(list, worker.completion(select, completion::onFailed));
    }

    /** Voids all logins of a user, except that the caller's connection stays open. */
    private void revokeUser(String user, Completion<List<Map<String, String>>> completion) {
        List<String> subjects = Users.mayBeName(user) ? List.of(LoginTable.ofUser(user)) : List.of();
        UserDirectory users = directory.orElse(null);
        if (users == null || caller.connection().isEmpty() || !user.equals(caller.user())) {
            revoke(subjects, completion, completion::onDone);
            return;
        }
        users.spare(user, caller.connection(), Long.MAX_VALUE); // the version of the revocation is not known yet
        Consumer<Runnable> settle = then -> logins.refresh().thenRun(() -> {
            users.spare(user, caller.connection(), logins.policy().version());
            then.run();
        });
        Completion<List<Map<String, String>>> settling = Completion.of(
                rows -> settle.accept(() -> completion.onDone(rows)),
                failure -> settle.accept(() -> completion.onFailed(failure)));
        revoke(subjects, settling, settling::onDone);
    }

    private static boolean isFrom(Map<String, String> row, String address) {
        String peer = AdminColumn.PEER.textIn(row);
        String host = peer.substring(0, Math.max(0, peer.lastIndexOf(':')));
        return peer.equals(address) || host.equals(address) || host.equals("[" + address + "]");
    }

    private void closeEach(List<String> ids, int index, Completion<List<Map<String, String>>> completion) {
        if (index == ids.size()) {
            completion.onDone(List.of());
            return;
        }
        Runnable next = () -> closeEach(ids, index + 1, completion);
        askAll(
                new AdminRequest(AdminVerb.CONNECTION_CLOSE, Map.of(AdminArgument.CONNECTION.key(), ids.get(index))),
                Completion.of(closed -> next.run(), failure -> {
                    if (failure.code() == ErrorCode.INVALID_ARGUMENT) { // it has ended meanwhile
                        next.run();
                    } else {
                        completion.onFailed(failure);
                    }
                }));
    }
}

package io.corduroy.server.admin;

import io.corduroy.broker.access.AccessPolicy;
import io.corduroy.broker.access.LoginTable;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.frame.Row;
import io.corduroy.server.login.Account;
import io.corduroy.server.login.UserChange;
import io.corduroy.server.login.UserDirectory;
import io.corduroy.server.login.Users;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Runs the {@code user} verbs for an authorized caller. */
record UserCommands(
        PolicySource policies, ClusterLogins logins, Optional<UserDirectory> directory, AdminWorker worker) {
    void run(AdminAuthorizer.Caller caller, AdminRequest request, Completion<List<Map<String, String>>> completion) {
        policies.find(
                request.needsNoQuorum(),
                worker.completion(
                        policy -> {
                            Users ofFile = directory.map(UserDirectory::ofFile).orElse(Users.none());
                            try {
                                if (request.verb() == AdminVerb.USER_LIST) {
                                    completion.onDone(list(ofFile, policy));
                                } else {
                                    change(caller, request, ofFile, policy, completion);
                                }
                            } catch (IllegalArgumentException e) {
                                completion.onFailed(Failure.invalid(String.valueOf(e.getMessage())));
                            }
                        },
                        completion::onFailed));
    }

    private List<Map<String, String>> list(Users ofFile, AccessPolicy policy) {
        Users stored = Users.of(policy.logins().accounts());
        List<String> superusers = policies.node().superusers();
        Set<String> names = new TreeSet<>(superusers);
        names.addAll(ofFile.names());
        names.addAll(stored.names());
        List<Map<String, String>> rows = new ArrayList<>();
        for (String name : names) {
            Optional<Account> account = ofFile.accountOf(name).or(() -> stored.accountOf(name));
            rows.add(new Row(AdminVerb.USER_LIST)
                    .set(AdminColumn.USER_NAME, name)
                    .set(AdminColumn.LOCAL, ofFile.accountOf(name).isPresent())
                    .set(AdminColumn.SUPERUSER, superusers.contains(name))
                    .set(AdminColumn.IN_CLUSTER, stored.accountOf(name).isPresent())
                    .set(AdminColumn.DISABLED, account.filter(Account::disabled).isPresent())
                    .set(AdminColumn.OLD_PASSWORD, account.flatMap(Account::old).isPresent())
                    .set(
                            AdminColumn.SCRAM,
                            account.flatMap(each -> each.current().scram()).isPresent()));
        }
        return rows;
    }

    private void change(
            AdminAuthorizer.Caller caller,
            AdminRequest request,
            Users ofFile,
            AccessPolicy policy,
            Completion<List<Map<String, String>>> completion) {
        String name = request.required(AdminArgument.USER);
        boolean inFile = ofFile.accountOf(name).isPresent();
        boolean ends = request.verb() == AdminVerb.USER_REMOVE || request.verb() == AdminVerb.USER_DISABLE;
        require(
                directory.isPresent(),
                "stored users need login.users on every node, which holds the first administrator");
        require(logins.isAvailable(), "this node has not joined its cluster yet; try again later");
        require(
                !inFile || request.text(AdminArgument.HASH).isPresent(),
                "user \"" + name
                        + "\" is in this node's login.users, which takes precedence; change that file with --users, or"
                        + " copy the user with \"corduroy user import\" and then remove it from the files");
        require(
                !policies.node().superusers().contains(name),
                "user \"" + name
                        + "\" is in login.superusers, and must stay in login.users to log in while no leader exists");
        require(
                !ends || !name.equals(caller.user()),
                "this change would lock you out; run it as another administrator");

        String before = policy.logins().accounts().getOrDefault(name, "");
        UserChange change = UserChange.of(
                request,
                before.isEmpty() ? Optional.empty() : Optional.of(Account.parse(before)),
                directory.orElseThrow().scramDecoy(),
                new SecureRandom());
        List<Map<String, String>> rows = request.spec().columns().isEmpty()
                ? List.of()
                : List.of(Map.of(AdminColumn.USER_NAME.key(), name, AdminColumn.GENERATED.key(), change.generated()));
        logins.change(
                name,
                before,
                change.account().map(Account::toText).orElse(""),
                ends ? List.of(LoginTable.ofUser(name)) : List.of(),
                completion.after(stored -> completion.onDone(rows)));
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}

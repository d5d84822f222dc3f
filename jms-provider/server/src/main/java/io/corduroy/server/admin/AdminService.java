package io.corduroy.server.admin;

import io.corduroy.broker.access.AuditLog;
import io.corduroy.broker.access.Permissions;
import io.corduroy.broker.access.Right;
import io.corduroy.broker.access.Subject;
import io.corduroy.broker.access.VerbRules;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.engine.routing.ForeignSelector;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.admin.Inspection;
import io.corduroy.protocol.admin.VerbSpec;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.server.health.IsolationNotice;
import io.corduroy.server.heap.Heap;
import io.corduroy.server.heap.HeapLimit;
import io.corduroy.server.link.AdminEndpoint;
import io.corduroy.server.link.LinkContext;
import io.corduroy.server.login.UserDirectory;
import io.corduroy.server.operation.AdminOperation;
import io.corduroy.server.operation.ListRows;
import io.corduroy.server.partition.ClientLogin;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The entry for all administration of a node and its cluster. A request is authorized once, here, and then runs to its end
 * even if the caller disconnects. Any thread.
 */
public final class AdminService implements AdminEndpoint {
    private final LinkContext.ClusterAcceptor cluster;
    private final InternalClients clients;
    private final PolicySource policies;
    private final NodeQueries nodeQueries;
    private final LogLevels logLevels;
    private final ClusterLogins logins;
    private final Optional<UserDirectory> directory;
    private final AdminWorker worker = new AdminWorker();
    private volatile AdminAdmission admission =
            new AdminAdmission(Heap.ofProcess().bytes(HeapLimit.ADMINISTRATION));
    private volatile AdminAuthorizer authorizer = AdminAuthorizer.ALLOW_ALL;
    private volatile Supplier<Optional<String>> objectionToAnonymous = Optional::empty;

    /** A service that enforces the access policy. */
    public AdminService(
            LinkContext.ClusterAcceptor cluster,
            InternalClients clients,
            PolicySource policies,
            ClusterLogins logins,
            Optional<UserDirectory> directory) {
        this.logins = logins;
        this.directory = directory;
        this.policies = policies;
        this.cluster = cluster;
        this.clients = clients;
        this.nodeQueries = new NodeQueries(cluster, clients);
        this.logLevels = new LogLevels(nodeQueries, worker.executor());
        nodeQueries.register(LogLevels.QUERY, logLevels);
    }

    /** Queries between this node and the others. */
    public NodeQueries nodeQueries() {
        return nodeQueries;
    }

    /** Sizes the budget of later requests. */
    public void limitTo(Heap heap) {
        admission = new AdminAdmission(heap.bytes(HeapLimit.ADMINISTRATION));
    }

    /** Refuses anonymous callers while the supplier gives a reason. It is asked after the policy is read, because a caller may have logged in before that policy existed. */
    public void refuseAnonymousWhile(Supplier<Optional<String>> reason) {
        objectionToAnonymous = reason;
    }

    /** Adds a check to all later requests. */
    public void authorizeWith(AdminAuthorizer newAuthorizer) {
        authorizer = newAuthorizer;
    }

    @Override
    public boolean permits(ClientLogin client, AdminRequest request) {
        return authorizer.permits(callerOf(client), request);
    }

    @Override
    public void execute(ClientLogin client, AdminRequest request, Completion<List<Map<String, String>>> completion) {
        if (Inspection.isMarked(client.product())) {
            executeForOperator(callerOf(client), request, completion);
        } else {
            execute(callerOf(client), request, completion);
        }
    }

    /** Authorizes a request and carries it out. The completion runs on an event loop or a shared thread, and must not block. */
    public void execute(
            AdminAuthorizer.Caller caller, AdminRequest request, Completion<List<Map<String, String>>> completion) {
        if (isOfOperator(caller)) {
            executeForOperator(caller, request, completion);
        } else {
            admit(caller, request, completion);
        }
    }

    /** Present while this node is cut off from its cluster. */
    public Optional<IsolationNotice> isolation() {
        return cluster.isolation();
    }

    /** An application waits for a quorum to return. An operator is told at once that there is none. */
    private void executeForOperator(
            AdminAuthorizer.Caller caller, AdminRequest request, Completion<List<Map<String, String>>> completion) {
        if (request.needsNoQuorum()) {
            admit(caller, request, completion);
        } else if (request.verb().isReadOnly()) {
            new IsolationWatch<>(clients, Optional::empty, completion).run(watched -> admit(caller, request, watched));
        } else {
            isolation()
                    .map(IsolationWatch::refusal)
                    .ifPresentOrElse(completion::onFailed, () -> admit(caller, request, completion));
        }
    }

    private void admit(
            AdminAuthorizer.Caller caller, AdminRequest request, Completion<List<Map<String, String>>> completion) {
        admission.run(caller.user(), request, completion, admitted -> {
            try {
                authorizeAndRun(
                        caller,
                        mayBeImported(caller, request) ? request : ForeignSelector.inCommand(request),
                        admitted);
            } catch (InvalidArgumentException e) {
                admitted.onFailed(Failure.refused(ErrorCode.INVALID_SELECTOR, String.valueOf(e.getMessage())));
            }
        });
    }

    /** "definitions import" has to restore a stored selector as it is. The command checks one that the user has typed. */
    private static boolean mayBeImported(AdminAuthorizer.Caller caller, AdminRequest request) {
        return (request.verb() == AdminVerb.SUBSCRIPTION_CREATE || request.verb() == AdminVerb.TOPIC_BIND)
                && !isOfOperator(caller);
    }

    private static boolean isOfOperator(AdminAuthorizer.Caller caller) {
        return caller.source() == AdminAuthorizer.Source.HTTP || caller.source() == AdminAuthorizer.Source.JMX;
    }

    private void authorizeAndRun(
            AdminAuthorizer.Caller caller, AdminRequest request, Completion<List<Map<String, String>>> completion) {
        if (!authorizer.permits(caller, request)) {
            completion.onFailed(Failure.refused(
                    ErrorCode.NOT_AUTHORIZED,
                    "not authorized to run " + request.verb().key()));
        } else if (request.spec().access() == VerbSpec.Access.OPEN
                || (request.spec().isOfCluster() && policies.isOfflineWithoutUsers())) {
            runAudited(caller, Permissions.ALL, request, completion);
        } else {
            check(
                    caller,
                    request.verb().key(),
                    request.needsNoQuorum(),
                    user -> VerbRules.denial(user, request),
                    completion.after(user -> runAudited(caller, user, request, completion)));
        }
    }

    /**
     * Checks an operation against the current policy. Fails with {@link ErrorCode#NOT_AUTHORIZED} if it is denied, and with
     * another code if the policy is unavailable.
     *
     * @param operation its name in the audit log
     * @param rule returns the reason for a denial
     */
    public void authorize(
            AdminAuthorizer.Caller caller,
            String operation,
            Function<Permissions, Optional<String>> rule,
            Completion<Permissions> completion) {
        if (caller.source() == AdminAuthorizer.Source.HTTP) {
            new IsolationWatch<>(clients, Optional::empty, completion)
                    .run(watched -> check(caller, operation, false, rule, watched));
        } else {
            check(caller, operation, false, rule, completion);
        }
    }

    /** As {@link #authorize}, for a read of a node's own state. Without a quorum, the last known policy applies. */
    public void authorizeLocalRead(
            AdminAuthorizer.Caller caller,
            String operation,
            Function<Permissions, Optional<String>> rule,
            Completion<Permissions> completion) {
        check(caller, operation, true, rule, completion);
    }

    private void check(
            AdminAuthorizer.Caller caller,
            String operation,
            boolean needsNoQuorum,
            Function<Permissions, Optional<String>> rule,
            Completion<Permissions> completion) {
        Subject subject = policies.subjectOf(caller);
        if (subject.superuser()) {
            completion.onDone(Permissions.ALL);
            return;
        }
        policies.find(needsNoQuorum, completion.after(policy -> {
            Optional<String> objection = objectionToAnonymous.get();
            if (objection.isPresent() && caller.identity().isAnonymous()) {
                completion.onFailed(Failure.refused(ErrorCode.RESOURCE_EXHAUSTED, objection.get()));
                return;
            }
            Permissions user = policy.permissionsOf(subject);
            Optional<String> denial = rule.apply(user);
            if (denial.isEmpty()) {
                completion.onDone(user);
                return;
            }
            audit(AuditLog.Outcome.DENIED, caller, operation, denial.get());
            completion.onFailed(Failure.refused(ErrorCode.NOT_AUTHORIZED, denial.get()));
        }));
    }

    @Override
    public void authorizeProducer(ClientLogin client, DestinationName destination, Completion<Nothing> completion) {
        authorize(
                callerOf(client),
                "Send",
                user -> user.denial(Right.SEND, destination),
                completion.after(user -> completion.onDone(Nothing.NOTHING)));
    }

    /** A mirror is a continuous backup, and needs the same rights. */
    @Override
    public void authorizeMirror(ClientLogin client, String operation, boolean audited, Completion<Nothing> completion) {
        AdminAuthorizer.Caller caller = callerOf(client);
        AdminRequest backup = new AdminRequest(AdminVerb.NODE_BACKUP, Map.of(AdminArgument.LABEL.key(), "mirror"));
        if (!authorizer.permits(caller, backup)) {
            AdminEndpoint.super.authorizeMirror(client, operation, audited, completion);
            return;
        }
        authorize(caller, operation, user -> VerbRules.denial(user, backup), completion.after(user -> {
            if (audited) {
                audit(AuditLog.Outcome.ALLOWED, caller, operation, "");
            }
            completion.onDone(Nothing.NOTHING);
        }));
    }

    private void runAudited(
            AdminAuthorizer.Caller caller,
            Permissions user,
            AdminRequest request,
            Completion<List<Map<String, String>>> completion) {
        boolean changes = !request.verb().isReadOnly();
        if (changes) {
            audit(AuditLog.Outcome.ALLOWED, caller, request.verb().key(), request.describeArguments());
        }
        Consumer<Failure> onFailed = failure -> {
            if (changes) {
                audit(AuditLog.Outcome.FAILED, caller, request.verb().key(), failure.text());
            }
            completion.onFailed(failure);
        };
        AdminRequest unfiltered = VerbRules.beforeFilter(user, request);
        Consumer<List<Map<String, String>>> onDone =
                rows -> completion.onDone(VerbRules.filter(user, request, ListRows.merge(unfiltered, rows)));
        run(
                caller,
                user,
                unfiltered,
                AdminAdmission.isTable(request)
                        ? worker.completion(onDone, onFailed)
                        : Completion.of(onDone, onFailed));
    }

    private static void audit(
            AuditLog.Outcome outcome, AdminAuthorizer.Caller caller, String operation, String detail) {
        AuditLog.record(outcome, caller.user(), (caller.source() + " " + caller.peer()).strip(), operation, detail);
    }

    private void run(
            AdminAuthorizer.Caller caller,
            Permissions user,
            AdminRequest request,
            Completion<List<Map<String, String>>> completion) {
        // A node that has restarted without a quorum may not know the cluster level.
        boolean available =
                clients.isAvailable() || (request.needsNoQuorum() && isolation().isPresent());
        Consumer<String> record =
                change -> audit(AuditLog.Outcome.ALLOWED, caller, request.verb().key(), change);
        if (request.spec().isOfUsers()) {
            new UserCommands(policies, logins, directory, worker).run(caller, request, completion);
        } else if (request.spec().isOfAccessRules() && available) {
            new AclCommands(policies, clients, worker).run(caller, request, completion);
        } else if (request.spec().isOfCluster() || !available) {
            AdminEndpoint.askCluster(cluster, request, completion);
        } else if (request.verb() == AdminVerb.NODE_LOG_LEVELS || request.verb() == AdminVerb.NODE_SET_LOG_LEVEL) {
            logLevels.run(request, completion);
        } else if (request.spec().deletesIdle()) {

            new IdleDeletion(clients, request, record, completion).start(worker);
        } else if (request.verb() == AdminVerb.DESTINATION_APPLY_RULES) {

            new RuleApplication(clients, request, record, completion).start(worker);
        } else if (request.verb() == AdminVerb.GROUP_LIST) {
            GroupQueries.run(
                    clients,
                    queries -> new GroupCommand(queries, request, user, caller.user()).list(),
                    worker.completion(rows -> completion.onDone(rows.get()), completion::onFailed));
        } else if (request.spec().isOfGroups()) {
            GroupQueries.run(
                    clients, queries -> new GroupCommand(queries, request, user, caller.user()).run(), completion);
        } else if (request.spec().isOfConnections()) {
            new ConnectionCommand(clients, nodeQueries, logins, directory, worker, caller).run(request, completion);
        } else if (request.spec().route() == VerbSpec.Route.MERGED_LIST) {
            clients.run(operation -> operation.collect(request), completion);
        } else if (request.verb() == AdminVerb.TOPIC_DELETE
                && request.text(AdminArgument.IF_IDLE).isEmpty()) {
            GroupQueries.run(
                    clients,
                    queries -> new UnreadRecords(queries, request, user, caller.user()).check(),
                    completion.after(checked -> runOnPartitions(checked, completion)));
        } else {
            runOnPartitions(request, completion);
        }
    }

    private void runOnPartitions(AdminRequest request, Completion<List<Map<String, String>>> completion) {
        if (AdminOperation.needsOwnClient(request)) {
            clients.runAlone(request, completion);
        } else {
            clients.run(operation -> operation.execute(request), completion);
        }
    }

    private static AdminAuthorizer.Caller callerOf(ClientLogin client) {
        return new AdminAuthorizer.Caller(
                AdminAuthorizer.Source.CLIENT,
                client.identity(),
                client.peer(),
                client.instance().toString());
    }
}

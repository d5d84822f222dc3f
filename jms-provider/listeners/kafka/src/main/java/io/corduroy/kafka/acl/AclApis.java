package io.corduroy.kafka.acl;

import io.corduroy.broker.access.Right;
import io.corduroy.kafka.api.ApiTable;
import io.corduroy.kafka.api.Call;
import io.corduroy.kafka.api.Futures;
import io.corduroy.kafka.api.KafkaErrors;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminColumn;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateAclsResponseData.AclCreationResult;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsFilterResult;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsMatchingAcl;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.DeleteAclsResponse;
import org.apache.kafka.common.requests.DescribeAclsResponse;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;

/** Serves the ACL APIs with the {@code acl} verbs, which check the caller's rights and write the audit log. */
public final class AclApis {

    /** Each entry can rewrite all rules, so they run one at a time. */
    private static final int MAX_ENTRIES = 1_000;

    private record Wanted(AclOperation operation, AclCreationResult result) {}

    private AclApis() {}

    public static void register(ApiTable apis) {
        apis.add(ApiKeys.DESCRIBE_ACLS, 1, 3, DescribeAclsRequestData.class, AclApis::describe);
        apis.add(ApiKeys.CREATE_ACLS, 1, 3, CreateAclsRequestData.class, AclApis::create);
        apis.add(ApiKeys.DELETE_ACLS, 1, 3, DeleteAclsRequestData.class, AclApis::delete);
        apis.add(
                ApiKeys.DESCRIBE_CLIENT_QUOTAS,
                0,
                1,
                DescribeClientQuotasRequestData.class,
                (call, request) -> describeQuotas(call));
    }

    /** The rules limit messages and connections. Kafka's quotas count other things, so no client has one. */
    private static CompletableFuture<DescribeClientQuotasResponseData> describeQuotas(Call call) {
        if (!call.session().permissions().has(Right.MONITOR)) {
            throw Errors.CLUSTER_AUTHORIZATION_FAILED.exception();
        }
        return CompletableFuture.completedFuture(new DescribeClientQuotasResponseData().setErrorMessage(null));
    }

    private static CompletableFuture<DescribeAclsResponseData> describe(Call call, DescribeAclsRequestData request) {
        AclBindingFilter filter = filterOf(new DeleteAclsFilter()
                .setResourceTypeFilter(request.resourceTypeFilter())
                .setResourceNameFilter(request.resourceNameFilter())
                .setPatternTypeFilter(request.patternTypeFilter())
                .setPrincipalFilter(request.principalFilter())
                .setHostFilter(request.hostFilter())
                .setOperation(request.operation())
                .setPermissionType(request.permissionType()));
        return read(call, 1)
                .thenApply(grants -> new DescribeAclsResponseData()
                        .setResources(DescribeAclsResponse.aclsResources(grants.find(filter))));
    }

    private static CompletableFuture<CreateAclsResponseData> create(Call call, CreateAclsRequestData request) {
        return read(call, request.creations().size()).thenCompose(grants -> {
            CreateAclsResponseData response = new CreateAclsResponseData();
            Map<Grantee, List<Wanted>> byGrantee = new TreeMap<>();
            for (AclCreation acl : request.creations()) {
                AclCreationResult result = new AclCreationResult().setErrorMessage(null);
                response.results().add(result);
                try {
                    byGrantee
                            .computeIfAbsent(Grantee.of(acl), any -> new ArrayList<>())
                            .add(new Wanted(AclOperation.fromCode(acl.operation()), result));
                } catch (ApiException e) {
                    report(result, errorOf(e));
                }
            }
            return Futures.throttled(
                            call,
                            1,
                            byGrantee.entrySet(),
                            each -> grant(call, each.getKey(), grants.of(each.getKey()), each.getValue()))
                    .thenApply(done -> response);
        });
    }

    /** The operations of one request count together, since {@code manage} permits several. */
    private static CompletableFuture<Boolean> grant(Call call, Grantee grantee, Set<AclRight> held, List<Wanted> acls) {
        Set<AclOperation> wanted = EnumSet.noneOf(AclOperation.class);
        acls.forEach(acl -> wanted.add(acl.operation()));
        Set<AclRight> added = AclRight.toAdd(grantee.type(), wanted, held);
        Set<AclRight> rights = EnumSet.copyOf(added);
        rights.addAll(held);
        Set<AclOperation> permitted = AclRight.operationsOf(rights);
        if (AclRight.amountToAll(grantee.type(), rights)) {
            permitted.add(AclOperation.ALL);
        }
        if (!rights.isEmpty() && grantee.type() != ResourceType.CLUSTER) {
            permitted.addAll(List.of(AclOperation.DESCRIBE, AclOperation.DESCRIBE_CONFIGS));
        }
        return change(call, AdminVerb.ACL_GRANT, grantee, added).thenApply(error -> {
            acls.forEach(acl -> report(
                    acl.result(),
                    permitted.contains(acl.operation()) ? error : inexpressible(grantee.type(), acl.operation())));
            return true;
        });
    }

    private static ApiError inexpressible(ResourceType type, AclOperation operation) {
        String advice = switch (type) {
            case TOPIC ->
                "READ, WRITE, CREATE, DESCRIBE or ALL, or for CREATE, DELETE, ALTER and ALTER_CONFIGS in one request";
            case GROUP -> "READ, DESCRIBE, DELETE or ALL";
            case TRANSACTIONAL_ID -> "WRITE, DESCRIBE or ALL";
            default -> "IDEMPOTENT_WRITE, or grant monitor or admin with \"corduroy acl grant\"";
        };
        return new ApiError(
                Errors.INVALID_REQUEST, "no right on a " + type + " permits only " + operation + ". Ask for " + advice);
    }

    private static void report(AclCreationResult result, ApiError error) {
        result.setErrorCode(error.error().code()).setErrorMessage(error.message());
    }

    private static CompletableFuture<DeleteAclsResponseData> delete(Call call, DeleteAclsRequestData request) {
        return read(call, request.filters().size())
                .thenCompose(grants -> Futures.throttled(
                        call, 1, request.filters(), filter -> revoke(call, grants.take(filterOf(filter)))))
                .thenApply(new DeleteAclsResponseData()::setFilterResults);
    }

    private static CompletableFuture<DeleteAclsFilterResult> revoke(Call call, Map<Grantee, Set<AclRight>> matched) {
        return Futures.throttled(call, 1, matched.entrySet(), each -> revoke(call, each.getKey(), each.getValue()))
                .thenApply(results -> new DeleteAclsFilterResult()
                        .setErrorMessage(null)
                        .setMatchingAcls(results.stream().flatMap(List::stream).toList()));
    }

    private static CompletableFuture<List<DeleteAclsMatchingAcl>> revoke(
            Call call, Grantee grantee, Set<AclRight> rights) {
        CompletableFuture<ApiError> outcome = grantee.includesQueues()
                ? CompletableFuture.completedFuture(new ApiError(
                        Errors.INVALID_REQUEST,
                        "the rule also applies to queues; remove it with \"corduroy acl revoke\""))
                : change(call, AdminVerb.ACL_REVOKE, grantee, rights);
        return outcome.thenApply(error -> AclGrants.bindings(grantee, rights).stream()
                .map(binding -> DeleteAclsResponse.matchingAcl(binding, error))
                .toList());
    }

    private static AclBindingFilter filterOf(DeleteAclsFilter filter) {
        return new AclBindingFilter(
                new ResourcePatternFilter(
                        ResourceType.fromCode(filter.resourceTypeFilter()),
                        filter.resourceNameFilter(),
                        PatternType.fromCode(filter.patternTypeFilter())),
                new AccessControlEntryFilter(
                        filter.principalFilter(),
                        filter.hostFilter(),
                        AclOperation.fromCode(filter.operation()),
                        AclPermissionType.fromCode(filter.permissionType())));
    }

    private static CompletableFuture<AclGrants> read(Call call, int entries) {
        if (entries > MAX_ENTRIES) {
            throw Errors.INVALID_REQUEST.exception("the request has more than " + MAX_ENTRIES + " entries");
        }
        return call.session()
                .admin(AdminVerb.ACL_STATUS, Map.of())
                .thenCompose(status -> {
                    if (!"on".equals(status.get(0).get(AdminColumn.ENFORCEMENT.key()))) {
                        throw Errors.SECURITY_DISABLED.exception(
                                "the access rules are not enforced; see \"corduroy acl enable\"");
                    }
                    return call.session().admin(AdminVerb.ACL_LIST, Map.of());
                })
                .handle((rows, failure) -> {
                    if (failure != null) {
                        throw errorOf(failure).exception();
                    }
                    return new AclGrants(rows);
                });
    }

    private static CompletableFuture<ApiError> change(
            Call call, AdminVerb verb, Grantee grantee, Set<AclRight> rights) {
        return rights.isEmpty()
                ? CompletableFuture.completedFuture(ApiError.NONE)
                : call.session()
                        .admin(verb, grantee.arguments(rights))
                        .handle((rows, failure) -> failure == null ? ApiError.NONE : errorOf(failure));
    }

    private static ApiError errorOf(Throwable failure) {
        ApiError error = KafkaErrors.of(failure);
        return switch (error.error()) {
            case TOPIC_AUTHORIZATION_FAILED -> new ApiError(Errors.CLUSTER_AUTHORIZATION_FAILED, error.message());
            case NOT_LEADER_OR_FOLLOWER -> new ApiError(Errors.REQUEST_TIMED_OUT, error.message());
            case KAFKA_STORAGE_ERROR -> new ApiError(Errors.POLICY_VIOLATION, error.message());
            default -> error;
        };
    }
}

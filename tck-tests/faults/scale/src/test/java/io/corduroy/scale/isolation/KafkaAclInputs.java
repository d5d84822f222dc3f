package io.corduroy.scale.isolation;

import static io.corduroy.scale.isolation.KafkaInputs.MAX_ENTRIES;
import static io.corduroy.scale.isolation.KafkaInputs.ask;
import static io.corduroy.scale.isolation.KafkaInputs.colliding;
import static io.corduroy.scale.isolation.KafkaInputs.input;
import static io.corduroy.scale.isolation.KafkaInputs.list;
import static io.corduroy.scale.isolation.Target.size;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.scale.isolation.Peer.Crowd;
import java.util.List;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.requests.CreateAclsRequest;
import org.apache.kafka.common.requests.DeleteAclsRequest;
import org.apache.kafka.common.requests.DescribeAclsRequest;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** The Kafka APIs that read and change access rules. */
final class KafkaAclInputs {
    private static final int ACLS = size(30, 1_000);

    private static final List<ResourceType> TYPES =
            List.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID);

    private KafkaAclInputs() {}

    static List<CostlyInput> all() {
        return List.of(input("CreateAcls DescribeAcls DeleteAcls", "the most ACLs, which collide", KafkaAclInputs::acls)
                .spoilingServer());
    }

    private static AclBinding acl(int number) {
        return new AclBinding(
                new ResourcePattern(TYPES.get(number % TYPES.size()), colliding(number), PatternType.PREFIXED),
                new AccessControlEntry("User:u", "*", AclOperation.ALL, AclPermissionType.ALLOW));
    }

    private static CreateAclsRequestData create(int count) {
        return new CreateAclsRequestData().setCreations(list(count, i -> CreateAclsRequest.aclCreation(acl(i))));
    }

    private static String acls(Target target) throws Exception {
        try (AdminCalls calls = new AdminCalls(target)) {
            calls.must(AdminVerb.ACL_GRANT, "principal", "anonymous", "rights", "admin");
            calls.must(AdminVerb.ACL_ENABLE);
        }
        ask(target, create(size(2_000, MAX_ENTRIES)), 3).is("INVALID_REQUEST");
        ask(target, create(ACLS), 3).is("NONE");
        KafkaPeer.Request describe = KafkaPeer.Request.of(
                new DescribeAclsRequest.Builder(AclBindingFilter.ANY).build().data(), 3);
        try (Crowd<KafkaPeer> crowd = KafkaInputs.crowd(target, size(4, 50))) {
            Tally.sum(crowd.each(peer -> peer.ask(describe))).is("NONE");
        }
        DeleteAclsRequestData delete = new DeleteAclsRequestData()
                .setFilters(list(ACLS, i -> DeleteAclsRequest.deleteAclsFilter(acl(i).toFilter())));
        return ask(target, delete, 3).is("NONE").toString();
    }
}

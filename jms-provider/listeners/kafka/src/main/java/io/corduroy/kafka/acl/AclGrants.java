package io.corduroy.kafka.acl;

import io.corduroy.protocol.admin.AdminColumn;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** One request's copy of the grants that Kafka can express. */
final class AclGrants {

    private final Map<Grantee, Set<AclRight>> grants = new TreeMap<>();

    /** From the rows of {@code acl list}. */
    AclGrants(List<Map<String, String>> rows) {
        for (Map<String, String> row : rows) {
            AclRight.named(AdminColumn.RULE.textIn(row))
                    .ifPresent(right -> Grantee.ofRule(
                                    right.type, AdminColumn.PRINCIPAL.textIn(row), AdminColumn.RULE_VALUE.textIn(row))
                            .ifPresent(grantee -> grants.computeIfAbsent(grantee, any -> EnumSet.noneOf(AclRight.class))
                                    .add(right)));
        }
    }

    Set<AclRight> of(Grantee grantee) {
        return grants.getOrDefault(grantee, Set.of());
    }

    /** The ACLs that stand for a grantee's rights. */
    static List<AclBinding> bindings(Grantee grantee, Set<AclRight> rights) {
        // "kafka-acls --producer" asks for both rights on a transactional ID, and expects to find them.
        return grantee.type() != ResourceType.TRANSACTIONAL_ID && AclRight.amountToAll(grantee.type(), rights)
                ? List.of(grantee.binding(AclOperation.ALL))
                : AclRight.operationsOf(rights).stream().map(grantee::binding).toList();
    }

    List<AclBinding> find(AclBindingFilter filter) {
        List<AclBinding> found = new ArrayList<>();
        grants.forEach((grantee, rights) ->
                bindings(grantee, rights).stream().filter(filter::matches).forEach(found::add));
        return found;
    }

    /** Removes and returns every right that permits an operation that the filter matches, so that none stays permitted. */
    Map<Grantee, Set<AclRight>> take(AclBindingFilter filter) {
        Map<Grantee, Set<AclRight>> taken = new LinkedHashMap<>();
        AclOperation operation = filter.entryFilter().operation();
        boolean any = operation == AclOperation.ANY;
        grants.forEach((grantee, rights) -> {
            if (!filter.matches(grantee.binding(any ? AclOperation.ALL : operation))) {
                return;
            }
            Set<AclRight> matched = EnumSet.copyOf(rights);
            if (!any && !(operation == AclOperation.ALL && AclRight.amountToAll(grantee.type(), rights))) {
                matched.removeIf(right -> !right.operations.contains(operation));
            }
            if (!matched.isEmpty()) {
                rights.removeAll(matched);
                taken.put(grantee, matched);
            }
        });
        return taken;
    }
}

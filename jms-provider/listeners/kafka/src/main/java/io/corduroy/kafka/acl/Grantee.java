package io.corduroy.kafka.acl;

import io.corduroy.protocol.admin.AdminArgument;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** A principal and a pattern of resources, both as the access rules spell them. */
record Grantee(ResourceType type, String principal, String pattern) implements Comparable<Grantee> {

    private static final String TOPIC = "topic:";
    private static final String ANY = "*";
    private static final String ANONYMOUS = "anonymous";
    private static final String KAFKA_ANONYMOUS = "User:ANONYMOUS";
    private static final Pattern KAFKA_PRINCIPAL = Pattern.compile("(User|Group|Role)(:.{1,1000})");
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9._-]{1,249}");
    private static final Pattern ID = Pattern.compile("[^*]{1,1024}");
    private static final Pattern EXPRESSIBLE = Pattern.compile("(?:topic:)?(?:\\*|" + NAME + "\\*?)");

    /** Empty unless the pattern is a name or a prefix, as those of Kafka are. */
    static Optional<Grantee> ofRule(ResourceType type, String principal, String pattern) {
        return type != ResourceType.TOPIC || EXPRESSIBLE.matcher(pattern).matches()
                ? Optional.of(new Grantee(type, principal, pattern))
                : Optional.empty();
    }

    /** Throws an {@code ApiException} that says why the access rules cannot express the ACL. */
    static Grantee of(AclCreation acl) {
        require(
                acl.permissionType() == AclPermissionType.ALLOW.code(),
                "access rules only allow; what they do not allow is denied");
        require(acl.host().equals(ANY), "access rules apply to every host; the host must be *");
        ResourceType type = ResourceType.fromCode(acl.resourceType());
        Matcher principal = KAFKA_PRINCIPAL.matcher(acl.principal());
        require(principal.matches(), "the principal must be User:NAME, Group:NAME or Role:NAME");
        return new Grantee(
                type,
                acl.principal().equals(KAFKA_ANONYMOUS)
                        ? ANONYMOUS
                        : principal.group(1).toLowerCase(Locale.ROOT) + principal.group(2),
                patternOf(type, acl.resourceName(), PatternType.fromCode(acl.resourcePatternType())));
    }

    private static String patternOf(ResourceType type, String name, PatternType form) {
        boolean prefixed = form == PatternType.PREFIXED;
        require(prefixed || form == PatternType.LITERAL, "the pattern type must be LITERAL or PREFIXED");
        boolean every = !prefixed && name.equals(ANY);
        String pattern = prefixed ? name + ANY : name;
        return switch (type) {
            case TOPIC -> {
                require(
                        every || NAME.matcher(name).matches(),
                        "the resource must be a topic's name, a prefix of one, or the literal *");
                yield TOPIC + pattern;
            }
            case GROUP, TRANSACTIONAL_ID -> {
                require(
                        every || ID.matcher(name).matches(),
                        "the resource must be 1 to 1,024 characters without *, or the literal *");
                yield pattern;
            }
            case CLUSTER -> {
                require(pattern.equals(Resource.CLUSTER_NAME), "the cluster's name is " + Resource.CLUSTER_NAME);
                yield "";
            }
            default -> throw Errors.INVALID_REQUEST.exception("there are no access rules on a " + type);
        };
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw Errors.INVALID_REQUEST.exception(problem);
        }
    }

    boolean includesQueues() {
        return type == ResourceType.TOPIC && !pattern.startsWith(TOPIC);
    }

    AclBinding binding(AclOperation operation) {
        String name = switch (type) {
            case TOPIC -> includesQueues() ? pattern : pattern.substring(TOPIC.length());
            case CLUSTER -> Resource.CLUSTER_NAME;
            default -> pattern;
        };
        ResourcePattern resources = name.endsWith(ANY) && !name.equals(ANY)
                ? new ResourcePattern(type, name.substring(0, name.length() - 1), PatternType.PREFIXED)
                : new ResourcePattern(type, name, PatternType.LITERAL);
        String kafkaPrincipal = principal.equals(ANONYMOUS)
                ? KAFKA_ANONYMOUS
                : Character.toUpperCase(principal.charAt(0)) + principal.substring(1);
        return new AclBinding(
                resources, new AccessControlEntry(kafkaPrincipal, ANY, operation, AclPermissionType.ALLOW));
    }

    /** The arguments of {@code acl grant} and {@code acl revoke}. */
    Map<String, String> arguments(Collection<AclRight> rights) {
        Map<String, String> arguments = new LinkedHashMap<>();
        arguments.put(AdminArgument.PRINCIPAL.key(), principal);
        arguments.put(
                AdminArgument.RIGHTS.key(),
                rights.stream().map(right -> right.key).collect(Collectors.joining(",")));
        if (type != ResourceType.CLUSTER) {
            arguments.put(AdminArgument.ON.key(), pattern);
        }
        return arguments;
    }

    @Override
    public int compareTo(Grantee other) {
        int order = type != other.type ? type.compareTo(other.type) : principal.compareTo(other.principal);
        return order != 0 ? order : pattern.compareTo(other.pattern);
    }
}

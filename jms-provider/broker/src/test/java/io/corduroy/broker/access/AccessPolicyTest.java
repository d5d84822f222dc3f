package io.corduroy.broker.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessPolicyTest {
    @ParameterizedTest
    @CsvSource({
        "orders,QUEUE,orders,true",
        "orders,TOPIC,orders,true",
        "orders,QUEUE,orders2,false",
        "queue:*,TOPIC,a,false",
        "topic:*,QUEUE,a,false",
        "a.*,QUEUE,ab,false",
        "a*a,QUEUE,a,false",
        "a*b*b,QUEUE,ab,false",
        "a*b*c,QUEUE,axbyc,true",
        "a*,TEMPORARY_QUEUE,a,false",
        "*,TEMPORARY_QUEUE,a,true",
        "temporary:*,QUEUE,temporary:a,false",
        "*,QUEUE,corduroy.outbox.7c1e94d3.x,false"
    })
    void matchesPatterns(String pattern, DestinationName.Kind kind, String name, boolean expected) {
        assertThat(new AclPattern(pattern).matches(new DestinationName(kind, name)))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "ACL_GRANT,ada,send,a,invalid principal",
        "ACL_GRANT,user:a*,send,a,invalid principal",
        "ACL_GRANT,user:a,write,a,unknown right",
        "ACL_GRANT,user:a,admin,a,cluster-wide",
        "ACL_GRANT,user:a,send,a.#,only wildcard",
        "ACL_GRANT,user:a,send,a\tb,control characters",
        "ACL_GRANT,user:a,consume,temporary:*,only create and send",
        "ACL_REVOKE,user:a,send,a,has no rule"
    })
    void rejectsRulesThatWouldHaveNoEffect(AdminVerb verb, String principal, String rights, String on, String error) {
        AdminRequest request = new AdminRequest(verb, Map.of("principal", principal, "rights", rights, "on", on));

        assertThatThrownBy(() -> PolicyEdits.apply(AccessPolicy.NONE, request, 0))
                .hasMessageContaining(error);
    }

    @Test
    void theMostSpecificLimitApplies() {
        String text = "on\ngroup:g\trate\t20\ngroup:g\trole\tr\nrole:r\trate\t30\nuser:*\trate\t99\nuser:ada\trate\t5";
        AccessPolicy policy = AccessPolicy.parse(1, text);

        assertThat(policy.text()).isEqualTo(text);
        assertThat(List.of(
                        new Subject("ada", Set.of("g"), false),
                        new Subject("bob", Set.of("g"), false),
                        new Subject("eve", Set.of(), false),
                        new Subject("", Set.of(), false),
                        new Subject("ada", Set.of(), true)))
                .map(subject -> policy.permissionsOf(subject).maxRate())
                .containsExactly(5L, 30L, 99L, 0L, 0L);
    }

    @Test
    void eachPrincipalHasOnlyItsOwnRules() {
        AccessPolicy policy = AccessPolicy.parse(
                1,
                "on\nuser:ab\tsend\tb\nuser:a\tsend\ta\nuser:a\tmanage\tm\nuser:a\tsend\ta\nuser:a\trole\tr\nrole:r\tbrowse\tb");
        Permissions user = policy.permissionsOf(new Subject("a", Set.of(), false));
        Function<String, List<Right>> rightsOn = name -> Stream.of(Right.values())
                .filter(right -> user.has(right, new DestinationName(DestinationName.Kind.QUEUE, name)))
                .toList();

        assertThat(policy.entries()).hasSize(5);
        assertThat(rightsOn.apply("a")).containsExactly(Right.SEND);
        assertThat(rightsOn.apply("b")).containsExactly(Right.BROWSE);
        assertThat(rightsOn.apply("m")).containsExactly(Right.CREATE, Right.MANAGE);
    }

    @Test
    void auditFieldsCannotBeForged() {
        assertThat(AuditLog.quote("a\" b\\\nc")).isEqualTo("\"a\\\" b\\\\\\" + "u000ac\"");
    }
}

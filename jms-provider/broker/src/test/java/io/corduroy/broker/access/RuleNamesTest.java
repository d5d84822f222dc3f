package io.corduroy.broker.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuleNamesTest {

    private static AccessPolicy apply(AccessPolicy policy, AdminVerb verb, String principal, String on)
            throws InvalidArgumentException {
        return PolicyEdits.apply(
                policy, AdminRequest.parse(verb, Map.of("principal", principal, "rights", "send", "on", on)), 0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            user:CN=orders,O=Example | queue:orders.*
            group:Smith, John        | queue:Queue:orders
            group:Domain Users       | urn:orders
            user:*                   | temporary:*
            anonymous                | new orders
            """)
    void acceptsUnusualNames(String principal, String on) throws InvalidArgumentException {
        assertThat(apply(AccessPolicy.NONE, AdminVerb.ACL_GRANT, principal, on).entries())
                .containsExactly(new AccessPolicy.Entry(principal, "send", on));
    }

    @ParameterizedTest
    @CsvSource({"qeue:a,queue", "Queeu:a,queue", "toipc:a.*,topic", "topc :a,topic", "temporay:*,temporary"})
    void refusesAMisspelledKindUnlessItIsStored(String on, String meant) throws InvalidArgumentException {
        assertThatThrownBy(() -> apply(AccessPolicy.NONE, AdminVerb.ACL_GRANT, "user:bob", on))
                .hasMessageContaining("did you mean \"" + meant + ":\"?");

        AccessPolicy stored = AccessPolicy.parse(1, "on\nuser:bob\tsend\t" + on);
        assertThat(apply(stored, AdminVerb.ACL_GRANT, "user:bob", "queue:" + on).entries())
                .hasSize(2);
        assertThat(apply(stored, AdminVerb.ACL_REVOKE, "user:bob", on).entries())
                .isEmpty();
    }

    @Test
    void aStoredRuleWithMistypedNamesBlocksNoChangeAndCanBeRevoked() throws InvalidArgumentException {
        AccessPolicy stored = AccessPolicy.parse(1, "on\nuser: bob\tsend\tQueue:orders,invoices");

        AccessPolicy extended = apply(stored, AdminVerb.ACL_GRANT, "user:bob", "orders");
        AccessPolicy corrected = apply(extended, AdminVerb.ACL_REVOKE, "user: bob", "Queue:orders,invoices");

        assertThat(extended.entries()).hasSize(2);
        assertThat(corrected.entries()).containsExactly(new AccessPolicy.Entry("user:bob", "send", "orders"));
    }
}

package io.corduroy.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.InvalidArgumentException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuleNamesTest {

    private static AccessPolicy apply(AccessPolicy policy, AdminVerb verb, String principal, String on)
            throws InvalidArgumentException {
        return PolicyEdits.apply(policy, verb.parse(Map.of("principal", principal, "rights", "send", "on", on)), 0);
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

    @Test
    void aStoredRuleWithMistypedNamesBlocksNoChangeAndCanBeRevoked() throws InvalidArgumentException {
        AccessPolicy stored = AccessPolicy.parse(1, "on\nuser: bob\tsend\tQueue:orders,invoices");

        AccessPolicy extended = apply(stored, AdminVerb.ACL_GRANT, "user:bob", "orders");
        AccessPolicy corrected = apply(extended, AdminVerb.ACL_REVOKE, "user: bob", "Queue:orders,invoices");

        assertThat(extended.entries()).hasSize(2);
        assertThat(corrected.entries()).containsExactly(new AccessPolicy.Entry("user:bob", "send", "orders"));
    }
}

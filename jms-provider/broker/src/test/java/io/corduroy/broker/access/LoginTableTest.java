package io.corduroy.broker.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.broker.access.LoginTable.Change;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LoginTableTest {
    /** As cluster level 5 stores it. */
    private static final String STORED =
            "on\nuser:ada\tadmin\t\n\tproof-key\tkey\nada\taccount\thash\nuser:bob\trevoked\t1000";

    private final AccessPolicy policy = AccessPolicy.parse(1_000, STORED);

    private AccessPolicy apply(Change change, int maxBytes, long nowMs) throws InvalidArgumentException {
        return PolicyEdits.apply(policy, Change.of(change.toArguments()), maxBytes, nowMs);
    }

    private static Change revoke(List<String> subjects) {
        return new Change("", "", "", subjects, "spare");
    }

    @Test
    void keepsItsFormatAndStaysOutOfTheRules() throws InvalidArgumentException {
        assertThat(policy.text()).isEqualTo(STORED);
        assertThat(policy.rows()).hasSize(1);
        assertThat(policy.toString()).doesNotContain("hash", "key");
        assertThat(PolicyEdits.apply(policy, AdminRequest.parse(AdminVerb.ACL_DISABLE, Map.of()), 0)
                        .logins())
                .isEqualTo(policy.logins());
    }

    /** Nodes offer a key by themselves, also to a partition 1 that has lost its policy and has yet to hear of the others'. */
    @Test
    void aKeyAloneOutranksNoRules() throws InvalidArgumentException {
        AccessPolicy keyed = PolicyEdits.apply(AccessPolicy.NONE, revoke(List.of()), 1_000, 2_000);

        assertThat(keyed.logins().proofKey()).isEqualTo("spare");
        assertThat(keyed.version()).isPositive().isLessThan(policy.version());
    }

    @Test
    void ofTwoConcurrentChangesOneFails() throws InvalidArgumentException {
        assertThat(apply(new Change("ada", "hash", "new", List.of(), "spare"), 1_000, 0)
                        .logins()
                        .accounts())
                .containsExactly(Map.entry("ada", "new"));
        assertThatThrownBy(() -> apply(new Change("ada", "", "new", List.of(), "spare"), 1_000, 0))
                .hasMessageContaining("changed meanwhile");
    }

    @Test
    void aFullPolicyTakesNoUserButStillEndsLogins() throws InvalidArgumentException {
        assertThatThrownBy(() -> apply(new Change("eve", "", "hash", List.of(), "spare"), STORED.length(), 0))
                .hasMessageContaining("would exceed");

        LoginTable after =
                apply(revoke(List.of("user:eve")), STORED.length(), 0).logins();
        assertThat(after.proofKey()).isEqualTo("spare");
        assertThat(after.revoked()).containsOnlyKeys("user:eve");
    }

    @Test
    void revocationsAreBounded() throws InvalidArgumentException {
        List<String> many =
                IntStream.range(0, 10_000).mapToObj(i -> "connection:" + i).toList();
        LoginTable after = apply(revoke(many), AccessPolicy.MAX_BYTES, 0).logins();
        assertThat(after.proofKey()).isEqualTo("spare");
        assertThat(after.revoked()).isEmpty();

        LoginTable later = apply(revoke(List.of("user:eve")), 1_000, 3 * LoginTable.PROOF_LIFE_MS)
                .logins();
        assertThat(later.proofKey()).isEqualTo("key");
        assertThat(later.revoked()).containsOnlyKeys("user:eve");
    }
}

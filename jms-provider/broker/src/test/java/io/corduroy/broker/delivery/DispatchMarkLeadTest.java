package io.corduroy.broker.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.tuning.Threshold;
import org.junit.jupiter.api.Test;

class DispatchMarkLeadTest {

    private static final int MIN_MESSAGES = Threshold.MIN_MARK_LEAD.standard();

    private final DispatchMarkLead ahead = new DispatchMarkLead(MIN_MESSAGES);
    private long nowMs = 1_000_000;

    private void renewAfter(long ms) {
        nowMs += ms;
        ahead.onRenewed(nowMs);
    }

    @Test
    void beginsNear() {
        ahead.onRenewed(nowMs);

        assertThat(ahead.messages(1)).isEqualTo(MIN_MESSAGES);
    }

    @Test
    void isNeverNearerThanWhatMayBeDispatchedAtOnce() {
        assertThat(ahead.messages(5_000)).isEqualTo(5_000);
    }

    @Test
    void runsFurtherAheadOfAFasterConsumer() {
        renewAfter(0);
        renewAfter(DispatchMarkLead.RENEWAL_MS - 1);
        assertThat(ahead.messages(1)).isEqualTo(2 * MIN_MESSAGES);

        for (int i = 0; i < 20; i++) {
            renewAfter(1);
        }
        assertThat(ahead.messages(1)).isEqualTo(DispatchMarkLead.MAX_MESSAGES);
    }

    @Test
    void comesBackWhenConsumersSlowDown() {
        for (int i = 0; i < 20; i++) {
            renewAfter(1);
        }
        renewAfter(2 * DispatchMarkLead.RENEWAL_MS);
        assertThat(ahead.messages(1)).isEqualTo(DispatchMarkLead.MAX_MESSAGES);

        renewAfter(5 * DispatchMarkLead.RENEWAL_MS);
        assertThat(ahead.messages(1)).isEqualTo(DispatchMarkLead.MAX_MESSAGES / 2);

        renewAfter(60_000);
        assertThat(ahead.messages(1)).isEqualTo(MIN_MESSAGES);
    }
}

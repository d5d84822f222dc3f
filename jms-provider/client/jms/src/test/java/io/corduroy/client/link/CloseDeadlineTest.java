package io.corduroy.client.link;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSException;
import org.junit.jupiter.api.Test;

class CloseDeadlineTest {
    private final ConnectionStatus status = new ConnectionStatus();
    private final CloseDeadline expiring = new CloseDeadline(0, status);
    private final CloseDeadline other = new CloseDeadline(3_600_000, status);

    private void expire() throws JMSException {
        expiring.await(new PendingResponse<>(), () -> false);
    }

    @Test
    void silenceUsesUpTheTimeOfOtherCallsUntilTheBrokerResponds() throws JMSException {
        expire();
        assertThat(other.remainingForSendsMs()).isZero();

        status.onFrame();
        assertThat(other.remainingMs()).isPositive();
    }

    @Test
    void aBrokerThatIsOnlySlowLeavesOtherCallsTheirTime() throws JMSException {
        status.onFrame();

        expire();

        assertThat(other.remainingMs()).isPositive();
    }

    @Test
    void aBlockedSendLeavesOtherCallsTheirTime() {
        assertThat(expiring.awaitSends(waitMs -> false)).isFalse();

        assertThat(other.remainingMs()).isPositive();
    }

    @Test
    void anUnavailablePartitionUsesUpTheTimeForRequestsButNotForSends() throws JMSException {
        status.onOutageBegun();
        expire();
        status.onFrame();
        assertThat(other.remainingMs()).isZero();
        assertThat(other.remainingForSendsMs()).isPositive();

        status.onOutageEnded();
        assertThat(other.remainingMs()).isPositive();
    }
}

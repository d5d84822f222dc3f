package io.corduroy.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each rule of the ledger rejects the smallest history that breaks it. */
class LedgerTest {
    private final Ledger ledger = new Ledger();

    @BeforeEach
    void sendTwo() {
        for (int id = 0; id < 2; id++) {
            ledger.sending(id, "q", false);
            ledger.sent(id);
        }
    }

    @Test
    void aMessageIsOwedUntilItIsAcknowledgedOrDead() {
        ledger.delivered(0, 1);
        assertThat(ledger.unseen("q")).containsExactly(1);
        assertThat(ledger.unsettled("q")).containsExactly(0, 1);

        ledger.delivered(1, 1);
        ledger.acknowledging(List.of(0));
        ledger.deadLetter(1, true);

        assertThat(ledger.unsettled("q")).isEmpty();
    }

    @Test
    void aStopFlagsAnUnseenMessageOnce() {
        ledger.stopping();

        ledger.delivered(0, 2);
        assertThatThrownBy(() -> ledger.delivered(1, 3)).hasMessageStartingWith("charged");
    }

    @Test
    void anUnseenMessageIsNeitherChargedNorBuried() {
        assertThatThrownBy(() -> ledger.delivered(0, 2)).hasMessageStartingWith("charged");
        assertThatThrownBy(() -> ledger.deadLetter(1, true)).hasMessageStartingWith("buried");
    }

    @Test
    void aDeadLetterNeedsACause() {
        ledger.delivered(0, 1);

        assertThatThrownBy(() -> ledger.deadLetter(0, false)).hasMessageStartingWith("buried");
    }

    @Test
    void aCommittedMessageDoesNotReturn() {
        ledger.delivered(0, 1);
        ledger.committed(List.of(0));

        assertThatThrownBy(() -> ledger.delivered(0, 2)).hasMessageStartingWith("repeated");
    }

    @Test
    void aWaivedCopyHasTheSameCount() {
        ledger.waiveCopies();
        ledger.delivered(0, 1);
        ledger.committed(List.of(0));

        assertThatThrownBy(() -> ledger.delivered(0, 2)).hasMessageStartingWith("repeated");
        ledger.delivered(0, 1);
    }

    @Test
    void aWaiverCoversOnlyItsNumberOfMessages() {
        ledger.waiveLosses("q", 1);

        assertThat(ledger.unsettled("q")).containsExactly(0, 1);
    }
}

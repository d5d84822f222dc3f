package io.corduroy.faults.diary;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Each kind of violation is found, and nothing else is taken for one. */
class JudgmentTest {
    private static final String SWALLOWED = " was seen, not acknowledged, and did not come again";

    private final List<Work> works = new ArrayList<>();

    /** Adds an application's diary. Each line is one nanosecond after the previous one, across all diaries. */
    private void diary(String who, String... lines) {
        List<String> timed = new ArrayList<>();
        for (String line : lines) {
            timed.add(++clockNs + " " + line);
        }
        works.addAll(Work.read(who, timed));
    }

    private long clockNs;

    private List<String> violations() {
        return new HistoryCheck(works, 0)
                .violations().stream()
                        .map(text -> text.substring(0, text.indexOf(';')))
                        .toList();
    }

    private void isSent(int count) {
        List<String> lines = new ArrayList<>(List.of("BEGAN PLAIN"));
        for (int number = 1; number <= count; number++) {
            lines.addAll(List.of("SENDING p/" + number, "ASKED", "DONE"));
        }
        diary("p", lines.toArray(String[]::new));
    }

    @Test
    void isContentWithOneDeliveryOfEachMessage() {
        isSent(2);
        diary("c", "BEGAN PLAIN", "RECEIVED p/1", "ASKED", "DONE", "RECEIVED p/2", "ASKED");

        assertThat(violations()).isEmpty();
        assertThat(new HistoryCheck(works, 0).outstanding()).isZero();
    }

    @Test
    void findsALostMessage() {
        isSent(1);

        assertThat(violations()).containsExactly("lost confirmed message p/1");
        assertThat(new HistoryCheck(works, 0).outstanding()).isEqualTo(1);
    }

    @Test
    void leavesOpenWhatBecameOfASendThatThrew() {
        diary("p", "BEGAN PLAIN", "SENDING p/1", "ASKED", "BEGAN PLAIN", "SENDING p/2", "ASKED");
        diary("c", "BEGAN PLAIN", "RECEIVED p/2", "ASKED", "DONE");

        assertThat(violations()).isEmpty();
    }

    @Test
    void waitsForAMessageThatAnUndecidedTransactionForwards() {
        isSent(1);
        diary("mover", "BEGAN TRANSACTED", "RECEIVED p/1", "SENDING mover/1", "ASKED");

        assertThat(new HistoryCheck(works, 0).outstanding()).isEqualTo(1);
    }

    @Test
    void findsWhatWasReleasedAndDidNotCome() {
        isSent(2);
        diary("c", "BEGAN TRANSACTED", "RECEIVED p/1", "UNDONE", "RECEIVED p/2", "BEGAN TRANSACTED");

        assertThat(violations()).containsExactly("swallowed: p/1" + SWALLOWED, "swallowed: p/2" + SWALLOWED);
        assertThat(new HistoryCheck(works, 0).outstanding()).isEqualTo(2);
    }

    @Test
    void findsAnAcknowledgedMessageThatComesAgainEvenMarked() {
        isSent(1);
        diary("c", "BEGAN PLAIN", "RECEIVED p/1", "ASKED", "DONE");
        diary("d", "BEGAN PLAIN", "RECEIVED p/1 AGAIN", "ASKED", "DONE");

        assertThat(violations()).containsExactly("acknowledged message came again: p/1 to d");
    }

    @Test
    void findsWhatTwoHadAtOnceWhenBothWereToldThatItIsTheirs() {
        isSent(1);
        diary("d", "BEGAN PLAIN", "RECEIVED p/1 AGAIN", "ASKED", "DONE");
        clockNs -= 6;
        diary("c", "BEGAN PLAIN", "RECEIVED p/1", "ASKED", "DONE");

        assertThat(violations()).containsExactly("acknowledged message came again: p/1 to d");
    }

    @Test
    void findsARepetitionWithoutMark() {
        isSent(1);
        diary("c", "BEGAN PLAIN", "RECEIVED p/1", "BEGAN PLAIN", "RECEIVED p/1", "ASKED", "DONE");

        assertThat(violations()).contains("seen before and not marked JMSRedelivered: p/1 to c (from session 1)");
    }

    @Test
    void findsADuplicateInASurvivingSessionButNotAfterARollback() {
        isSent(3);
        diary("c", "BEGAN PLAIN", "RECEIVED p/1", "ASKED", "DONE", "RECEIVED p/1 AGAIN", "ASKED", "DONE");
        diary("d", "BEGAN TRANSACTED", "RECEIVED p/2", "RECEIVED p/2 AGAIN", "ASKED", "DONE");
        diary("e", "BEGAN TRANSACTED", "RECEIVED p/3", "UNDONE", "RECEIVED p/3 AGAIN", "ASKED", "DONE");

        assertThat(violations())
                .filteredOn(text -> !text.startsWith("acknowledged message came again"))
                .containsExactly(
                        "given twice to a session that lived on: p/1", "given twice to a session that lived on: p/2");
    }

    @Test
    void findsWhatWasRolledBackAndWhatWasNeverSent() {
        diary("p", "BEGAN TRANSACTED", "SENDING p/1", "UNDONE", "SENDING p/2", "BEGAN TRANSACTED");
        diary("c", "BEGAN PLAIN", "RECEIVED p/1", "ASKED", "DONE", "RECEIVED p/2", "ASKED", "DONE");
        diary("d", "BEGAN PLAIN", "RECEIVED x/1", "ASKED", "DONE");

        assertThat(violations())
                .containsExactly(
                        "rolled back and delivered: p/1",
                        "rolled back and delivered: p/2",
                        "never sent, or sent by a call that never ended: x/1");
    }

    @Test
    void findsHalfATransactionOfUnknownFate() {
        diary("p", "BEGAN TRANSACTED", "SENDING p/1", "SENDING p/2", "ASKED");
        diary("c", "BEGAN TRANSACTED", "RECEIVED p/2", "ASKED", "DONE");

        assertThat(violations()).containsExactly("a transaction of which 1 of 2 messages count: p/1");
    }

    @Test
    void findsWhatWasMovedAndIsStillThere() {
        isSent(1);
        diary("m", "BEGAN TRANSACTED", "RECEIVED p/1", "SENDING m/1", "ASKED");
        diary("c", "BEGAN PLAIN", "RECEIVED m/1", "ASKED", "DONE");
        assertThat(violations()).isEmpty();

        diary("n", "BEGAN PLAIN", "RECEIVED p/1 AGAIN", "ASKED", "DONE");
        assertThat(violations()).containsExactly("a transaction of which 1 of 2 messages count: m/1");
    }

    @Test
    void findsDisorderOfFirstDeliveriesWhateverTheirFlagAndSession() {
        isSent(5);
        diary(
                "c",
                "BEGAN TRANSACTED",
                "RECEIVED p/2",
                "RECEIVED p/1 AGAIN",
                "RECEIVED p/5",
                "RECEIVED p/4",
                "ASKED",
                "DONE",
                "BEGAN TRANSACTED",
                "RECEIVED p/3",
                "ASKED",
                "DONE");

        assertThat(violations())
                .containsExactly(
                        "out of order: c (from session 1) got p/1 after 2",
                        "out of order: c (from session 1) got p/4 after 5",
                        "out of order: c (from session 1) got p/3 after 4");
    }

    @Test
    void knowsNoOrderBetweenTheSessionsOfASender() {
        diary("p", "BEGAN PLAIN", "SENDING p/1", "ASKED", "BEGAN PLAIN", "SENDING p/2", "ASKED", "DONE");
        diary("c", "BEGAN TRANSACTED", "RECEIVED p/2", "RECEIVED p/1", "ASKED", "DONE");

        assertThat(violations()).isEmpty();
    }

    @Test
    void knowsNoOrderWhereSeveralReceive() {
        isSent(3);
        diary("c", "BEGAN TRANSACTED", "RECEIVED p/2", "RECEIVED p/1", "ASKED", "DONE");
        diary("d", "BEGAN PLAIN", "RECEIVED p/3", "ASKED", "DONE");

        assertThat(violations()).isEmpty();
    }

    @Test
    void tellsAMessagesStory() {
        isSent(1);
        diary("c", "BEGAN PLAIN", "RECEIVED p/1", "BEGAN PLAIN");

        assertThat(new HistoryCheck(works, 0).violations())
                .containsExactly("swallowed: p/1" + SWALLOWED + "; sent at 0.000 s, done at 0.000 s;"
                        + " to c (session 1) at 0.000 s, undone");
    }
}

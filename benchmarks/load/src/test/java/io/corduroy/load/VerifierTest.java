package io.corduroy.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class VerifierTest {

    private static final Workload QUEUE = Workload.of("consumers=2");
    private static final Workload TOPIC = Workload.of("consumers=2", "destination=TOPIC");

    private final Receiver one = new Receiver(QUEUE, new Outstanding(QUEUE));
    private final Receiver other = new Receiver(QUEUE, new Outstanding(QUEUE));

    private Result judge(Workload workload, int sent) {
        BitSet confirmed = new BitSet();
        confirmed.set(0, sent);
        return new Verifier(workload, List.of(confirmed)).judge(List.of(one, other), 0, 1);
    }

    @Test
    void ofAQueueOneConsumerHasToHaveIt() {
        one.arrived(new Letter(0, 0, 0), false);
        other.arrived(new Letter(0, 1, 0), false);

        assertThat(judge(QUEUE, 2).isRight()).isTrue();
        assertThat(judge(QUEUE, 3).lost()).isEqualTo(1);
    }

    @Test
    void ofATopicEverySubscriberHasToHaveIt() {
        one.arrived(new Letter(0, 0, 0), false);

        assertThat(judge(TOPIC, 1).lost()).isEqualTo(1);
    }

    @Test
    void ofASharedSubscriptionOneConsumerHasToHaveIt() {
        one.arrived(new Letter(0, 0, 0), false);

        assertThat(judge(QUEUE.with("destination=SHARED", "shares=1"), 1).isRight())
                .isTrue();
        assertThat(judge(QUEUE.with("destination=SHARED", "shares=2"), 1).lost())
                .isEqualTo(1);
    }

    @Test
    void twoConsumersOfAQueueMustNotHaveTheSameUnlessTold() {
        one.arrived(new Letter(0, 0, 0), false);
        other.arrived(new Letter(0, 0, 0), false);
        one.arrived(new Letter(0, 1, 0), false);
        other.arrived(new Letter(0, 1, 0), true);

        assertThat(judge(QUEUE, 2).duplicates()).isEqualTo(1);
    }
}

package io.corduroy.client.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ClientFrame.OpenConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A connection that is not started holds neither messages nor credit. */
class StoppedConnectionTest extends EngineFixture {

    @ParameterizedTest
    @ValueSource(ints = {0, 10})
    void returnsItsPrefetchAndGetsItAgainWhenStarted(int prefetch) {
        connect();
        openConsumer(1, prefetch);
        send("a");
        broker.run();
        engine.pull(1);
        broker.run();
        assertThat(broker.unseen).hasSize(1);

        engine.stop();
        broker.run();
        engine.wanted(1);
        broker.cut();
        broker.run();
        assertThat(broker.unseen).isEmpty();

        engine.start();
        broker.run();
        assertThat(broker.unseen).hasSize(1);
    }

    @Test
    void aConsumerThatIsOpenedMeanwhileGetsNothing() {
        connect();
        engine.stop();

        openConsumer(1, 10);
        send("a");
        broker.run();

        assertThat(broker.unseen).isEmpty();
    }

    @Test
    void onlyAConsumerThatNeverHadCreditSaysSoWhenItResumes() {
        open();
        openConsumer(1, 10);
        broker.run();
        assertThat(resumesWithoutCredit()).isTrue();

        engine.start();
        engine.stop();
        broker.run();

        assertThat(resumesWithoutCredit()).isFalse();
    }

    private boolean resumesWithoutCredit() {
        broker.received.clear();
        broker.cut();
        broker.run();
        assertThat(broker.sent(OpenConsumer.class)).isOne();
        return broker.received.stream()
                .anyMatch(frame -> frame instanceof OpenConsumer open
                        && open.redelivery().containsKey(OpenConsumer.NO_CREDIT_YET_OPTION));
    }
}

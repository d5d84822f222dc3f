package io.corduroy.client.send;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.engine.Failure;
import io.corduroy.client.message.CorduroyMessage;
import jakarta.jms.CompletionListener;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SendCompletionsTest {
    private final SendWindow window = new SendWindow(() -> 10, 1_000, () -> {});
    private final ArrayDeque<Runnable> afterBurst = new ArrayDeque<>();
    private final ArrayDeque<Runnable> sessionThread = new ArrayDeque<>();
    private final SendCompletions completions = new SendCompletions(window, afterBurst::add, sessionThread::add);
    private final List<String> heard = new ArrayList<>();

    private SendCompletions.Call send(String name, Runnable action) throws JMSException {
        window.acquire(1, 0);
        CompletionListener listener = new CompletionListener() {
            @Override
            public void onCompletion(Message message) {
                heard.add(name + (Thread.currentThread().isInterrupted() ? " interrupted" : ""));
                action.run();
            }

            @Override
            public void onException(Message message, Exception exception) {
                heard.add(name + " failed");
            }
        };
        return completions.expect(listener, new CorduroyMessage());
    }

    @Test
    void aBurstIsOneTaskInSendOrderAndFreesTheWindowOnlyWhenThatIsQueued() throws JMSException {
        SendCompletions.Call first = send("a", () -> {});
        SendCompletions.Call second = send("b", () -> {});

        completions.complete(1, second, Failure.closed());
        completions.complete(1, first, null);

        assertThat(afterBurst).hasSize(1);
        assertThat(window.awaitEmpty(0)).isFalse();
        afterBurst.remove().run();
        assertThat(window.awaitEmpty(0)).isTrue();
        assertThat(sessionThread).hasSize(1);
        sessionThread.remove().run();
        assertThat(heard).containsExactly("a", "b failed");
    }

    @Test
    void aLaterSendWaitsForAnEarlierOneOnAnotherPartition() throws JMSException {
        SendCompletions.Call first = send("a", () -> {});
        completions.complete(1, send("b", () -> {}), null);
        afterBurst.remove().run();
        assertThat(sessionThread).isEmpty();

        completions.complete(1, first, null);
        afterBurst.remove().run();
        sessionThread.remove().run();

        assertThat(heard).containsExactly("a", "b");
    }

    @Test
    void aListenerThatThrowsOrInterruptsDoesNotAffectTheNext() throws JMSException {
        Runnable rude = () -> {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("as the test wants it");
        };
        completions.complete(1, send("a", rude), null);
        completions.complete(1, send("b", () -> {}), null);

        afterBurst.remove().run();
        sessionThread.remove().run();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(heard).containsExactly("a", "b");
    }
}

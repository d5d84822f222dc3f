package io.corduroy.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import jakarta.jms.JMSContext;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Each class has its own launcher and thread, so that this test decides how their lifetimes overlap. */
class ParallelClassesTest {

    private static final CompletableFuture<String> FIRST_BEGAN = new CompletableFuture<>();
    private static final CompletableFuture<String> SECOND_BEGAN = new CompletableFuture<>();
    private static final CompletableFuture<TestExecutionSummary> FIRST_ENDED = new CompletableFuture<>();

    abstract static class Base {
        @RegisterExtension
        static final CorduroyExtension BROKER = new CorduroyExtension();
    }

    static class First extends Base {
        @Test
        void sendsAndEndsWhileTheSecondRuns() throws Exception {
            try (JMSContext jms = BROKER.connectionFactory().createContext()) {
                jms.createProducer().send(jms.createQueue("orders"), "from the first");
            }
            FIRST_BEGAN.complete(BROKER.url());
            SECOND_BEGAN.get();
        }
    }

    static class Second extends Base {
        @Test
        void receivesAfterTheFirstHasEnded() throws Exception {
            SECOND_BEGAN.complete(BROKER.url());
            FIRST_ENDED.get();
            try (JMSContext jms = BROKER.connectionFactory().createContext()) {
                assertThat(jms.createConsumer(jms.createQueue("orders")).receiveBody(String.class, 20_000))
                        .isEqualTo("from the first");
            }
        }
    }

    private static TestExecutionSummary run(Class<?> tests) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(tests))
                                .build(),
                        listener);
        return listener.getSummary();
    }

    @Test
    void anInheritedBrokerRunsUntilTheLastClassEnds() throws Exception {
        new Thread(() -> FIRST_ENDED.complete(run(First.class)), "first-class").start();
        String url = FIRST_BEGAN.get();

        TestExecutionSummary second = run(Second.class);

        assertThat(second.getFailures())
                .extracting(TestExecutionSummary.Failure::getException)
                .isEmpty();
        assertThat(second.getTestsSucceededCount()).isOne();
        assertThat(FIRST_ENDED.get().getTestsSucceededCount()).isOne();
        assertThatThrownBy(Base.BROKER::url).hasMessageContaining("not running");
        assertThat(Path.of(url.substring("corduroy:embedded:".length()))).doesNotExist();
    }
}

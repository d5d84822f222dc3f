package io.corduroy.tck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class TckHarnessTest {
    private static final String LISTED = "com.sun.ts.tests.jms.core20.sessiontests.ClientIT#jMSExceptionTests";
    private static final TckResult PASSED = new TckResult("a.jms.b.C#passes", "", 0);

    @Test
    void theListNamesOnlyTestsOfTheTck() throws IOException {
        assertThat(TckHarness.classicFailures()).hasSize(87).allMatch(test -> test.startsWith("com.sun.ts.tests.jms."));
    }

    @Test
    void onlyAListedTestMayFailAndOnlyThroughClassicsClient() {
        List<TckResult> listed = List.of(PASSED, new TckResult(LISTED, "failed", 0));
        List<TckResult> other = List.of(PASSED, new TckResult("a.jms.b.C#other", "failed", 0));

        assertThatCode(() -> TckHarness.judge(Provider.OPENWIRE, listed)).doesNotThrowAnyException();
        assertThatThrownBy(() -> TckHarness.judge(Provider.AMQP, listed)).hasMessageContaining(LISTED);
        assertThatThrownBy(() -> TckHarness.judge(Provider.OPENWIRE, other)).hasMessageContaining("C#other");
    }

    @Test
    void aListedTestThatPassesOnClassicIsReported() {
        assertThatThrownBy(() -> TckHarness.judge(Provider.CLASSIC, List.of(new TckResult(LISTED, "", 0))))
                .hasMessageContaining("classic-failures.txt");
    }
}

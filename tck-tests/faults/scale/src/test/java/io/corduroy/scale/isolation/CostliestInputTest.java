package io.corduroy.scale.isolation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** No input stops the server or harms another client. {@code -Dinputs=REGEX} selects inputs by name. */
@Tag("slow")
class CostliestInputTest {
    private static final Trials TRIALS = new Trials(false, false, Runnable::run);

    @AfterAll
    static void stopServer() throws IOException {
        TRIALS.close();
    }

    @Test
    void everyEntryPointHasACostlyInput() {
        for (Catalogue catalogue : Catalogue.ALL) {
            assertThat(catalogue.inputs().stream()
                            .flatMap(input -> input.entryPoints().stream())
                            .distinct())
                    .as("entry points with an input in " + catalogue.getClass().getSimpleName())
                    .containsExactlyInAnyOrderElementsOf(catalogue.entryPoints());
        }
        assertThat(Catalogue.selectedInputs()).extracting(CostlyInput::name).doesNotHaveDuplicates();
    }

    /** The inputs that hold the most memory in each protocol, all at once. */
    @Test
    @Tag("full")
    void costlyClientsOfAllProtocolsFitIntoOneHeap() throws Exception {
        try (Trials trials = new Trials(false, false, Runnable::run, 256)) {
            for (String kind : List.of(
                    "that do not read",
                    "the largest(,| messages| sends)|largest sends|compressed, on|small frames that inflate")) {
                List<CostlyInput> inputs = Catalogue.inputsNamed(kind);
                assertThat(inputs).hasSizeGreaterThanOrEqualTo(5);

                System.out.println(trials.run(CostlyInput.together(inputs)).outcome());
            }
        }
    }

    @TestFactory
    @Tag("full")
    Stream<DynamicTest> theServerAndTheBystanderSurvive() {
        return Catalogue.selectedInputs().stream().map(input -> dynamicTest(input.name(), () -> TRIALS.run(input)));
    }
}

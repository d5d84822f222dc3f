package io.corduroy.conformance.artemis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.ClassNameFilter.includeClassNamePatterns;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectPackage;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs the tests by section through Artemis' client on Corduroy. {@code -Dsections=Section8_3} runs a part. */
@Tag("full")
class CoreSectionsTest {

    /** Most tests that fail wait ten seconds first. */
    private static final Map<String, String> SIDE_BY_SIDE = Map.of(
            "junit.jupiter.execution.parallel.enabled", "true",
            "junit.jupiter.execution.parallel.mode.default", "concurrent",
            "junit.jupiter.execution.parallel.config.strategy", "fixed",
            "junit.jupiter.execution.parallel.config.fixed.parallelism", "12",
            "junit.jupiter.extensions.autodetection.enabled", "false",
            "junit.jupiter.execution.timeout.testable.method.default", "60");

    /** These use unprepared work from a second connection, for which {@code isSameRM} is false here. */
    private static final List<String> OF_SECOND_CONNECTION = List.of(
            "thoseOfOneDomainMakeSessionsOfIt",
            "itJoinsTheBranchOfASession",
            "connectionsOfOneProviderAreOneResourceManagerAndJoinABranch",
            "joinedWorkIsUndoneAsOne",
            "anotherConnectionDecidesAboutWorkOfAClosedOne");

    /** The tests' outcomes by their unique IDs, which are the same for each provider. */
    private static final class Results implements TestExecutionListener {
        private final Set<String> passed = ConcurrentHashMap.newKeySet();
        private final Map<String, String> failed = new ConcurrentSkipListMap<>();

        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            if (result.getStatus() != TestExecutionResult.Status.SUCCESSFUL) {
                String cause = result.getThrowable().map(Throwable::toString).orElse("aborted");
                failed.put(test.getUniqueId(), cause.replaceAll("\\s+", " "));
            } else if (test.isTest()) {
                passed.add(test.getUniqueId());
            }
        }
    }

    @Test
    void whatFailsOnCorduroyFailsOnArtemisToo() {
        Results ours = run(CoreOnCorduroy.class, List.of(selectPackage("io.corduroy.conformance.section")));
        System.out.printf("Corduroy: %d passed, %d not%n", ours.passed.size(), ours.failed.size());
        Results theirs = run(
                ArtemisUnderTest.class,
                ours.failed.keySet().stream()
                        .map(DiscoverySelectors::selectUniqueId)
                        .toList());
        System.out.printf("Of those, on Artemis: %d passed, %d not%n", theirs.passed.size(), theirs.failed.size());

        theirs.failed.forEach((test, cause) ->
                System.out.printf("%s%n    Corduroy: %s%n    Artemis: %s%n", test, ours.failed.remove(test), cause));
        assertThat(ours.passed).isNotEmpty().noneMatch(CoreSectionsTest::isRefused);
        ours.failed.keySet().removeIf(CoreSectionsTest::isRefused);
        assertThat(ours.failed).as("tests that fail only on Corduroy").isEmpty();
    }

    private static boolean isRefused(String test) {
        return OF_SECOND_CONNECTION.stream().anyMatch(method -> test.contains("[method:" + method + "()]"));
    }

    private static Results run(Class<?> provider, List<? extends DiscoverySelector> tests) {
        System.setProperty("conformance.providers", provider.getName());
        String classes = ".*\\." + System.getProperty("sections", "Section") + "[0-9_]*[A-Z]\\w*Test";
        Results results = new Results();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(tests)
                                .filters(includeClassNamePatterns(classes))
                                .configurationParameters(SIDE_BY_SIDE)
                                .build(),
                        results);
        return results;
    }
}

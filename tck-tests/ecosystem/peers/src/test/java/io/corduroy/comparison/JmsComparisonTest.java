package io.corduroy.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.comparison.Manual.Result;
import io.corduroy.features.Broker;
import io.corduroy.features.Brokers;
import jakarta.jms.CompletionListener;
import jakarta.jms.ExceptionListener;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.ServerSession;
import jakarta.jms.ServerSessionPool;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.jms.client.ActiveMQJMSConnectionFactory;
import org.apache.activemq.artemis.jms.client.ActiveMQXAConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class JmsComparisonTest {
    static final Path ROWS = Path.of("src/test/resources/jms-differences.md");
    private static final Path PAGE = Path.of("../../../docs/reference/jms-differences.md");
    private static final Path RESULTS = Path.of("target/jms-comparison.txt");

    /** A busy machine can make a call seem blocked, so an unexplained difference is tried again with longer waits. */
    static final long FIRST_WAIT_MS = 150;

    static final List<Long> LATER_WAITS_MS = List.of(1_000L, 5_000L);

    /** The application or its server implements these. */
    private static final Set<Class<?>> CALLBACKS = Set.of(
            MessageListener.class,
            ExceptionListener.class,
            CompletionListener.class,
            ServerSession.class,
            ServerSessionPool.class);

    @Test
    void everyMethodThatAProviderImplementsIsCalled() throws Exception {
        List<Method> methods = new ArrayList<>();
        Path api = Path.of(Message.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        try (JarFile jar = new JarFile(api.toFile())) {
            for (JarEntry entry : Collections.list(jar.entries())) {
                if (entry.getName().matches("jakarta/jms/\\w+\\.class")) {
                    Class<?> type =
                            Class.forName(entry.getName().replace(".class", "").replace('/', '.'));
                    if (type.isInterface() && !type.isAnnotation() && !CALLBACKS.contains(type)) {
                        methods.addAll(List.of(type.getDeclaredMethods()));
                    }
                }
            }
        }

        System.out.println(methods.size() + " methods");
        assertThat(MethodCalls.byMethod().keySet()).isNotEmpty().hasSameElementsAs(methods);
    }

    @Test
    void thePageHasTheSentenceOfEachRow() throws IOException {
        List<String> sentences = new Manual(Files.readAllLines(ROWS)).unusedRows();

        assertThat(Files.readAllLines(PAGE))
                .filteredOn(line -> line.startsWith("- "))
                .isNotEmpty()
                .isEqualTo(sentences.stream().map(text -> "- " + text + ".").toList());
    }

    @Test
    void aRowExplainsOnlyItsCallsAndOutcomes() throws IOException {
        Manual manual = new Manual(Files.readAllLines(ROWS));
        String call = "Session.close() [listener]";
        String refused = "IllegalStateException";

        assertThat(manual.explains(new Result(call, refused, "ok", refused))).isTrue();
        assertThat(manual.explains(new Result(call, refused, "ok", "ok"))).isFalse();
        assertThat(manual.explains(new Result(call, refused, refused, "ok"))).isFalse();
        assertThat(manual.explains(new Result(call, "blocks", "ok", "blocks"))).isFalse();
        assertThat(manual.explains(new Result("Session.close() [open]", refused, "ok", refused)))
                .isFalse();
    }

    @Test
    @Tag("full")
    void theManualListsExactlyTheDifferences(@TempDir Path directory) throws Exception {
        Manual manual = new Manual(Files.readAllLines(ROWS));
        String only = System.getProperty("comparison.only", "");
        List<Call> calls = calls(only);
        List<Result> results = new ArrayList<>();

        try (Broker corduroy = Brokers.corduroy();
                Broker classic = Brokers.classic(directory.resolve("classic"));
                Broker artemis = Brokers.artemis(directory.resolve("artemis"));
                Provider ours =
                        new Provider(corduroy, CorduroyConnectionFactory::new, CorduroyXAConnectionFactory::new);
                Provider first = new Provider(
                        classic, ActiveMQConnectionFactory::new, org.apache.activemq.ActiveMQXAConnectionFactory::new);
                Provider second =
                        new Provider(artemis, ActiveMQJMSConnectionFactory::new, ActiveMQXAConnectionFactory::new)) {
            List<Provider> providers = List.of(ours, first, second);
            results.addAll(compare(providers, calls, FIRST_WAIT_MS));
            for (long waitMs : LATER_WAITS_MS) {
                for (int i = 0; i < calls.size(); i++) {
                    if (!manual.explains(results.get(i))) {
                        System.out.println("again: " + results.get(i));
                        results.set(
                                i,
                                compare(providers, List.of(calls.get(i)), waitMs)
                                        .get(0));
                    }
                }
            }
        }

        Files.write(RESULTS, results.stream().map(Result::toString).toList());
        System.out.printf(
                "%d calls; %d differ from Classic or Artemis, %d of them where those agree%n",
                results.size(),
                results.stream().filter(Result::differs).count(),
                results.stream()
                        .filter(Result::differs)
                        .filter(Result::peersAgree)
                        .count());
        assertThat(results)
                .isNotEmpty()
                .filteredOn(result -> result.corduroy().equals(Outcomes.UNAVAILABLE))
                .isEmpty();
        assertThat(results.stream().filter(result -> !manual.explains(result)))
                .as("differences without a row in %s (call | Corduroy | Classic | Artemis)", ROWS)
                .isEmpty();
        if (only.isEmpty()) {
            assertThat(manual.unusedRows()).as("rows without a difference").isEmpty();
        }
    }

    /** The calls whose names contain a text. */
    static List<Call> calls(String only) throws Exception {
        return Stream.concat(
                        MethodCalls.byMethod().values().stream(),
                        Stream.of(PropertyCalls.all(), SequenceCalls.all(), SelectorCalls.all()))
                .flatMap(List::stream)
                .filter(call -> call.name().contains(only))
                .toList();
    }

    private static List<Result> compare(List<Provider> providers, List<Call> calls, long waitMs) throws Exception {
        List<Future<List<String>>> runs = providers.stream()
                .map(provider -> provider.start(calls, waitMs))
                .toList();
        List<String> corduroy = runs.get(0).get();
        List<String> classic = runs.get(1).get();
        List<String> artemis = runs.get(2).get();
        return IntStream.range(0, calls.size())
                .mapToObj(i -> new Result(calls.get(i).name(), corduroy.get(i), classic.get(i), artemis.get(i)))
                .toList();
    }
}

package io.corduroy.tck;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.corduroy.transport.LocalPorts;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs one test class against a broker of its own. */
final class ClassRun implements TestExecutionListener {
    private final Provider provider;
    private final String className;
    private final Path folder;
    private final int port = LocalPorts.reserve();
    private final List<TckResult> results = new ArrayList<>();
    private Provider.Broker broker;
    private @Nullable Exception failedCleanUp;
    private long startMs;

    ClassRun(Provider provider, String className, Path folder) throws Exception {
        this.provider = provider;
        this.className = className;
        this.folder = Files.createDirectories(folder);
        broker = provider.start(folder, port);
    }

    /** Runs the tests and stops the broker. */
    List<TckResult> run(List<Path> classPath) throws Exception {
        ClassLoader previous = Thread.currentThread().getContextClassLoader();
        try (TckLoader loader = new TckLoader(folder, classPath)) {
            try (Writer out = Files.newBufferedWriter(folder.resolve("jndi.properties"))) {
                AdministeredObjects.forClass(className, broker.jndi()).store(out, null);
            }
            Thread.currentThread().setContextClassLoader(loader);
            var request = LauncherDiscoveryRequestBuilder.request()
                    .enableImplicitConfigurationParameters(false)
                    .configurationParameter("junit.jupiter.execution.timeout.default", "120 s")
                    .configurationParameter("junit.jupiter.execution.timeout.thread.mode.default", "SEPARATE_THREAD")
                    .selectors(selectClass(loader.loadClass(className)));
            LauncherFactory.create().execute(request.build(), this);
        } finally {
            Thread.currentThread().setContextClassLoader(previous);
            broker.stop().close();
        }
        if (failedCleanUp != null) {
            throw failedCleanUp;
        }
        return results;
    }

    @Override
    public void executionStarted(TestIdentifier identifier) {
        startMs = System.currentTimeMillis();
    }

    @Override
    public void executionFinished(TestIdentifier identifier, TestExecutionResult outcome) {
        String failure = outcome.getStatus() == TestExecutionResult.Status.SUCCESSFUL
                ? ""
                : outcome.getThrowable()
                        .map(ClassRun::describe)
                        .orElse(outcome.getStatus().toString());
        if (identifier.getSource().orElse(null) instanceof MethodSource method) {
            TckResult result = new TckResult(
                    className + '#' + method.getMethodName(), failure, System.currentTimeMillis() - startMs);
            results.add(result);
            System.out.println(provider + (result.passed() ? " passed " : " failed ") + result.test() + " " + failure);
            cleanUpAfter(result);
        } else if (!failure.isEmpty()) {
            results.add(new TckResult(className + '#', failure, 0));
        }
    }

    private static String describe(Throwable failure) {
        return failure + (failure.getCause() == null ? "" : ", caused by " + describe(failure.getCause()));
    }

    /** A failed test may keep its client identifier, which would fail the next ones. JORAM always expects a new broker. */
    private void cleanUpAfter(TckResult result) {
        try {
            if (!result.passed() || className.startsWith(JoramAdmin.TESTS)) {
                broker.stop().close();
                broker = provider.start(folder, port);
            } else if (className.contains(".txtopictests.")) {
                unsubscribe();
            }
        } catch (Exception e) {
            failedCleanUp = e; // JUnit only logs what a listener throws
        }
    }

    /** Two tests leave their durable subscription behind, whose backlog the next ones would get from any provider. */
    @SuppressWarnings("BanJNDI")
    private static void unsubscribe() throws JMSException, NamingException {
        ConnectionFactory factory = InitialContext.doLookup(AdministeredObjects.DURABLE_FACTORY);
        try (Connection connection = factory.createConnection()) {
            connection.createSession().unsubscribe("TxTopicTestSubscription");
        } catch (InvalidDestinationException e) {
            // this one left nothing
        }
    }
}

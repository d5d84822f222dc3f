package io.corduroy.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyConnectionListener;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.server.ControlledBroker;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.XAConnectionFactory;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.messaginghub.pooled.jms.JmsPoolConnectionFactory;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.actuate.health.Status;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.jms.JmsAutoConfiguration;
import org.springframework.boot.jms.XAConnectionFactoryWrapper;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.jms.core.JmsTemplate;

@Tag("slow")
class CorduroyAutoConfigurationTest {

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(CorduroyAutoConfiguration.class, JmsAutoConfiguration.class))
            .withPropertyValues("spring.jms.template.receive-timeout=20s");

    private static void assertRoundTrip(JmsTemplate jms) {
        jms.convertAndSend("orders", "one");
        assertThat(jms.receiveAndConvert("orders")).isEqualTo("one");
    }

    @Test
    void anEmbeddedBrokerKeepsMessagesBetweenConnections() {
        for (ApplicationContextRunner each :
                List.of(runner, runner.withPropertyValues("corduroy.url=corduroy:embedded:"))) {
            each.withPropertyValues("spring.jms.cache.enabled=false").run(context -> {
                assertThat(context).hasSingleBean(CorduroyConnectionFactory.class);
                assertRoundTrip(context.getBean(JmsTemplate.class));
            });
        }
    }

    @Test
    void closingTheContextButNotItsChildBeginsTheFactorysShutdown() {
        runner.withPropertyValues("spring.jms.cache.enabled=false").run(context -> {
            CorduroyConnectionFactory factory = context.getBean(CorduroyConnectionFactory.class);
            try (GenericApplicationContext child =
                    new GenericApplicationContext(context.getSourceApplicationContext())) {
                child.refresh();
            }
            assertThat(factory.isShuttingDown()).isFalse();

            context.close();

            assertThat(factory.isShuttingDown()).isTrue();
        });
    }

    @Test
    void aConnectionListenerBeanIsSetOnTheFactory() {
        CorduroyConnectionListener listener = new CorduroyConnectionListener() {};

        runner.withPropertyValues("spring.jms.cache.enabled=false")
                .withBean(CorduroyConnectionListener.class, () -> listener)
                .run(context -> assertThat(
                                context.getBean(CorduroyConnectionFactory.class).getConnectionListener())
                        .isSameAs(listener));
    }

    @Test
    void eachContextHasItsOwnBroker() {
        runner.run(first -> {
            first.getBean(JmsTemplate.class).convertAndSend("orders", "of the first context");
            runner.run(second -> assertRoundTrip(second.getBean(JmsTemplate.class)));
        });
    }

    @Test
    void closingTheContextReleasesTheDirectoryWithItsMessages(@TempDir Path parent) throws IOException {
        Path directory = parent.resolve("100% a+b");
        runner.withPropertyValues(
                        "corduroy.embedded.data-directory=" + directory,
                        "corduroy.embedded.settings.log.segment-size=8MiB")
                .run(context -> context.getBean(JmsTemplate.class).convertAndSend("orders", "kept"));

        try (ControlledBroker broker = ControlledBroker.start(directory, Map.of());
                JMSContext jms = new CorduroyConnectionFactory(broker.url()).createContext()) {
            assertThat(jms.createConsumer(jms.createQueue("orders")).receiveBody(String.class, 20_000))
                    .isEqualTo("kept");
        }
    }

    @Test
    void cachesByDefaultAndAppliesCredentialsAndOptions() {
        runner.withPropertyValues(
                        "corduroy.user=alice",
                        "corduroy.password=secret",
                        "corduroy.options.sendWindow=7",
                        "spring.jms.cache.session-cache-size=3")
                .run(context -> {
                    CachingConnectionFactory cache = context.getBean(CachingConnectionFactory.class);
                    assertThat(cache.getSessionCacheSize()).isEqualTo(3);
                    assertThat(cache.getTargetConnectionFactory())
                            .isInstanceOfSatisfying(
                                    CorduroyConnectionFactory.class,
                                    factory -> assertThat(Stream.of("user", "password", "sendWindow", "routing")
                                                    .map(factory::getOption))
                                            .containsExactly("alice", "secret", "7", "true"));
                    assertThat(context.getBean(CorduroyProperties.class).toString())
                            .doesNotContain("secret");
                });
    }

    @Test
    void aFailedStartShowsNoPasswordFromTheUrl() {
        runner.withPropertyValues("corduroy.url=corduroy://ada:s3cret@127.0.0.1")
                .run(context -> {
                    StringWriter trace = new StringWriter();
                    context.getStartupFailure().printStackTrace(new PrintWriter(trace));
                    assertThat(trace.toString()).contains("ada:***@").doesNotContain("s3cret");
                });
    }

    @Test
    void poolsOnRequest() {
        runner.withPropertyValues("corduroy.pool.enabled=TRUE", "corduroy.pool.max-connections=4")
                .run(context -> {
                    assertThat(context.getBean(JmsPoolConnectionFactory.class).getMaxConnections())
                            .isEqualTo(4);
                    assertRoundTrip(context.getBean(JmsTemplate.class));
                });
    }

    @Test
    void givesAnXaFactoryToTheTransactionManagersWrapper() {
        XAConnectionFactoryWrapper wrapper = xa -> new CachingConnectionFactory((CorduroyXAConnectionFactory) xa);

        runner.withBean(XAConnectionFactoryWrapper.class, () -> wrapper).run(context -> {
            assertThat(context.getBean(JmsTemplate.class).getConnectionFactory())
                    .isInstanceOf(CachingConnectionFactory.class)
                    .isSameAs(context.getBean("xaJmsConnectionFactory"));
            assertThat(context.getBean("nonXaJmsConnectionFactory")).isNotInstanceOf(XAConnectionFactory.class);
            assertRoundTrip(context.getBean(JmsTemplate.class));
        });
    }

    @Test
    void backsOffForTheApplicationsOwnFactory() {
        runner.withBean(ConnectionFactory.class, () -> new CorduroyConnectionFactory("corduroy:embedded:"))
                .run(context -> assertThat(context)
                        .hasSingleBean(ConnectionFactory.class)
                        .doesNotHaveBean(ConfiguredBroker.class)
                        .doesNotHaveBean(HealthIndicator.class));
    }

    @Test
    void healthIsDownWhileTheCachedConnectionReconnects() throws IOException {
        Node node = Node.start(
                NodeConfig.defaults().with("node.data", "", "test").with("listen.address", "127.0.0.1:0", "test"));
        try {
            runner.withPropertyValues("corduroy.url=" + node.listen() + "?clientID=only-one&closeTimeoutMs=100")
                    .run(context -> {
                        HealthIndicator health = context.getBean(HealthIndicator.class);
                        assertRoundTrip(context.getBean(JmsTemplate.class));
                        assertThat(health.health().getStatus()).isEqualTo(Status.UP);

                        node.close();

                        assertThat(health.health().getStatus()).isEqualTo(Status.DOWN);
                    });
        } finally {
            node.close();
        }
    }

    @Test
    void mistakesFailTheStartInsteadOfSelectingTheInMemoryBroker() {
        Map.of(
                        "corduroy.url=",
                        "corduroy.url is empty",
                        "corduroy.broker-url=corduroy:embedded:",
                        "corduroy.broker-url",
                        "spring.artemis.broker-url=vm://0",
                        "rename it to corduroy.url",
                        "corduroy.embedded.enabled=false",
                        "corduroy.url is required",
                        "corduroy.embedded.data-directory=",
                        "data-directory is empty",
                        "corduroy.embedded.settings.node.data=messages",
                        "node.data is not a setting",
                        "corduroy.embedded.settings.node.partitons=2",
                        "node.partitons",
                        "corduroy.options.prefech=1",
                        "prefech")
                .forEach((property, error) -> runner.withPropertyValues(property)
                        .run(context ->
                                assertThat(context).getFailure().rootCause().hasMessageContaining(error)));
    }

    @Test
    void aDirectoryBesideAnInMemoryUrlFailsTheStart() {
        runner.withPropertyValues("corduroy.url=corduroy:embedded:", "corduroy.embedded.data-directory=messages")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContainingAll("corduroy.embedded.data-directory", "in-memory"));
    }

    @Test
    void namesTheMissingStarterOfBoot4() {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(CorduroyAutoConfiguration.class))
                .withClassLoader(new FilteredClassLoader(JmsAutoConfiguration.class, XAConnectionFactoryWrapper.class))
                .run(context -> assertThat(context).getFailure().hasMessageContaining("spring-boot-starter-jms"));
    }

    @Test
    void describesItsPropertiesForIdes() {
        assertThat(Path.of("target/classes/META-INF/spring-configuration-metadata.json"))
                .content()
                .contains("corduroy.url", "corduroy.embedded.data-directory", "Maximum number of connections.");
    }
}

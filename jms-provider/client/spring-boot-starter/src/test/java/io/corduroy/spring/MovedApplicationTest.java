package io.corduroy.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.CorduroyConnectionFactory;
import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.messaginghub.pooled.jms.JmsPoolConnectionFactory;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.jms.JmsAutoConfiguration;
import org.springframework.boot.autoconfigure.jms.activemq.ActiveMQConnectionDetails;
import org.springframework.boot.test.context.ConfigDataApplicationContextInitializer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jms.core.JmsTemplate;

/** Applications that keep their Artemis or ActiveMQ configuration, on a running broker. */
class MovedApplicationTest {

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(CorduroyAutoConfiguration.class, JmsAutoConfiguration.class))
            .withPropertyValues("spring.jms.template.receive-timeout=20s");

    record Order(int number) implements Serializable {}

    record Details(String getBrokerUrl, String getUser, String getPassword) implements ActiveMQConnectionDetails {}

    private ApplicationContextRunner withVariables(String... assignments) {
        return runner.withInitializer(context -> context.getEnvironment()
                .getPropertySources()
                .replace("systemEnvironment", Start.variables(assignments)));
    }

    @Test
    void aPersistentProfileInYamlKeepsMessagesAndDeclaredDestinations(@TempDir Path directory) throws IOException {
        Path yaml = Files.writeString(directory.resolve("application.yaml"), """
                corduroy.embedded.settings:
                  log.segment-size: 8MiB
                  destinations.auto-create: false
                spring:
                  artemis:
                    mode: embedded
                    user:
                    pool.enabled:
                    embedded:
                      queues: [orders, invoices]
                      topics:
                        - prices
                ---
                spring.config.activate.on-profile: durable
                spring.artemis.embedded:
                  persistent: true
                  dataDirectory: ${base}/data
                ---
                spring.config.activate.on-profile: inactive
                spring.artemis.mode: native
                """);
        ApplicationContextRunner application = runner.withInitializer(new ConfigDataApplicationContextInitializer())
                .withPropertyValues(
                        "spring.config.location=" + yaml.toUri(),
                        "spring.profiles.active=durable",
                        "base=" + directory);

        application.run(context -> {
            JmsTemplate jms = context.getBean(JmsTemplate.class);
            jms.convertAndSend("orders", "kept");
            jms.convertAndSend("invoices", "declared");
            jms.setPubSubDomain(true);
            jms.convertAndSend("prices", "declared");
        });

        application.run(context -> assertThat(context.getBean(JmsTemplate.class).receiveAndConvert("orders"))
                .isEqualTo("kept"));
    }

    @Test
    void anEmbeddedArtemisKeepsItsVmUrlAndExpiryQueue() {
        runner.withPropertyValues("spring.artemis.mode=embedded", "spring.artemis.embedded.server-id=4711")
                .run(context -> {
                    try (JMSContext other = new CorduroyConnectionFactory("vm://4711").createContext()) {
                        other.createProducer()
                                .setTimeToLive(1)
                                .setDeliveryDelay(5)
                                .send(other.createQueue("orders"), "stale");
                        other.createConsumer(other.createQueue("orders"));

                        assertThat(context.getBean(JmsTemplate.class).receiveAndConvert("ExpiryQueue"))
                                .isEqualTo("stale");
                    }
                });
    }

    @Test
    void classicsTrustedPackagesAndPoolApply() {
        runner.withPropertyValues(
                        "corduroy.url=corduroy:embedded:",
                        "spring.activemq.packages.trust-all=true",
                        "spring.activemq.pool.enabled=true",
                        "spring.activemq.pool.max-connections=3")
                .run(context -> {
                    JmsTemplate jms = context.getBean(JmsTemplate.class);
                    jms.convertAndSend("orders", new Order(1));

                    assertThat(jms.receiveAndConvert("orders")).isEqualTo(new Order(1));
                    assertThat(context.getBean(JmsPoolConnectionFactory.class).getMaxConnections())
                            .isEqualTo(3);
                });
    }

    @Test
    void optionsAndSettingsComeFromTheEnvironment() {
        withVariables(
                        "CORDUROY_OPTIONS_SENDTIMEOUTMS=50000",
                        "CORDUROY_EMBEDDED_SETTINGS_DESTINATIONS_AUTOCREATE=false",
                        "SPRING_JMS_CACHE_ENABLED=false")
                .withPropertyValues("corduroy.options.sendWindow=7")
                .run(context -> {
                    CorduroyConnectionFactory factory = context.getBean(CorduroyConnectionFactory.class);
                    assertThat(factory.getOption("sendTimeoutMs")).isEqualTo("50000");
                    assertThat(factory.getSendWindow()).isEqualTo(7);
                    try (JMSContext jms = factory.createContext()) {
                        assertThatThrownBy(() -> jms.createProducer().send(jms.createQueue("undeclared"), "x"))
                                .isInstanceOf(InvalidDestinationRuntimeException.class);
                    }
                });
    }

    @Test
    void aRefusalFailsALazyStartToo() {
        withVariables("SPRING_ARTEMIS_MODE=NATIVE")
                .withInitializer(context ->
                        context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
                .run(context -> assertThat(context).getFailure().hasMessageContaining("spring.artemis.mode asks for"));
    }

    @Test
    void connectionDetailsAreRefusedInsteadOfSelectingTheInMemoryBroker() {
        runner.withBean(
                        "container",
                        ActiveMQConnectionDetails.class,
                        () -> new Details("tcp://localhost:61616", "", ""))
                .run(context ->
                        assertThat(context).getFailure().hasMessageContainingAll("\"container\"", "corduroy.url"));
    }
}

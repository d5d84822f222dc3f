package io.corduroy.contender;

import io.corduroy.load.Provider;
import io.corduroy.load.Workload;
import org.springframework.boot.Banner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.config.SimpleJmsListenerEndpoint;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.listener.DefaultMessageListenerContainer;

/** A Spring Boot application with the starter's defaults: a {@link JmsTemplate}, and listeners that commit each message. */
public final class SpringProvider implements Provider {

    private final ApplicationContext application;

    @EnableAutoConfiguration
    static final class Application {}

    /** Starts the application. */
    public SpringProvider(String url) {
        application = new SpringApplicationBuilder(Application.class)
                .bannerMode(Banner.Mode.OFF)
                .run("--corduroy.url=" + url, "--logging.level.root=warn");
    }

    @Override
    public LoadProducer outlet(Workload workload, int number) {
        JmsTemplate template = application.getBean(JmsTemplate.class);
        return new BlockingProducer(
                letter -> template.convertAndSend(workload.destinationName(0), workload.body(letter)), () -> {});
    }

    @Override
    public LoadConsumer inlet(Workload workload, int number, Arrivals arrivals) {
        SimpleJmsListenerEndpoint endpoint = new SimpleJmsListenerEndpoint();
        endpoint.setDestination(workload.destinationName(0));
        endpoint.setMessageListener(new ArrivalListener(arrivals));
        DefaultMessageListenerContainer container =
                application.getBean(DefaultJmsListenerContainerFactory.class).createListenerContainer(endpoint);
        container.afterPropertiesSet();
        return new LoadConsumer() {
            @Override
            public void start() {
                container.start();
            }

            @Override
            public void close() {
                container.shutdown();
            }
        };
    }
}

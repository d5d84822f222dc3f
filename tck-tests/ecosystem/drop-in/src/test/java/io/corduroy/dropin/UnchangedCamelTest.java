package io.corduroy.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.camel.CamelContext;
import org.apache.camel.ProducerTemplate;
import org.apache.camel.builder.LambdaRouteBuilder;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.jms.JmsComponent;
import org.apache.camel.impl.DefaultCamelContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.messaginghub.pooled.jms.JmsPoolConnectionFactory;

/** Camel routes on Classic's and Artemis' clients. The caller and the service use different nodes. */
@Tag("full")
@ParameterizedClass
@MethodSource(Target.ALL)
class UnchangedCamelTest {
    private static final List<String> TEXTS = Target.numbers(30);

    private final CamelContext camel = new DefaultCamelContext();
    private final JmsPoolConnectionFactory pool = new JmsPoolConnectionFactory();
    private final Target broker;

    UnchangedCamelTest(Target broker) {
        this.broker = broker;
    }

    private ProducerTemplate start(LambdaRouteBuilder routes) throws Exception {
        pool.setConnectionFactory(broker.client().factory(broker.failoverUrl()));
        JmsComponent caller = JmsComponent.jmsComponent(pool);
        caller.getConfiguration().setRequestTimeout(Target.WAIT_MS);
        camel.addComponent("caller", caller);
        camel.addComponent("service", JmsComponent.jmsComponent(broker.client().factory(broker.url(2))));
        RouteBuilder.addRoutes(camel, routes);
        camel.start();
        return camel.createProducerTemplate();
    }

    @AfterEach
    void stop() {
        camel.stop();
        pool.stop();
    }

    @Test
    void forwardsInOrderWithHeaders() throws Exception {
        ProducerTemplate caller = start(routes ->
                routes.from("service:in").setBody(routes.header("order.id")).to("service:out"));

        TEXTS.forEach(text -> caller.sendBodyAndHeader("caller:in", new byte[100], "order.id", text));

        assertThat(broker.drain("out", TEXTS.size())).isEqualTo(TEXTS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "replyToType=Temporary",
                "useMessageIDAsCorrelationID=true",
                "replyTo=exclusive&replyToType=Exclusive",
                "replyTo=shared&receiveTimeout=50",
                "replyTo=by-id&receiveTimeout=50&useMessageIDAsCorrelationID=true"
            })
    void getsReplies(String options) throws Exception {
        String byId = "?useMessageIDAsCorrelationID=" + options.contains("useMessageID");
        ProducerTemplate caller = start(routes ->
                routes.from("service:questions" + byId).transform(routes.body().prepend("re ")));

        for (String text : TEXTS) {
            assertThat(caller.requestBody("caller:questions?" + options, text)).isEqualTo("re " + text);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"CACHE_NONE", "CACHE_CONSUMER"})
    void undoesTheSendsOfAFailedExchange(String cache) throws Exception {
        Set<String> failed = ConcurrentHashMap.newKeySet();
        ProducerTemplate caller = start(routes -> routes.from(
                        "service:orders?transacted=true&concurrentConsumers=2&cacheLevelName=" + cache)
                .to("service:shipped", "service:billed")
                .process(exchange -> {
                    String order = exchange.getIn().getBody(String.class);
                    if (order.endsWith("7") && failed.add(order)) {
                        throw new IllegalStateException("on purpose: " + order);
                    }
                }));

        TEXTS.forEach(text -> caller.sendBody("caller:orders", text));

        assertThat(broker.drain("shipped", TEXTS.size())).containsExactlyInAnyOrderElementsOf(TEXTS);
        assertThat(broker.drain("billed", TEXTS.size())).containsExactlyInAnyOrderElementsOf(TEXTS);
        assertThat(failed).hasSize(3);
    }
}

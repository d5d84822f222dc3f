package io.corduroy.client.url;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A foreign URL warns wherever the translation behaves differently from the original. */
class UrlWarningsTest {
    private static List<String> warningsOf(String url) {
        List<String> warnings = new ArrayList<>();
        assertThat(ForeignUrls.toOurs(url, warnings::add)).isPresent();
        return warnings;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tcp://a:1                                                   | no redelivery policy
            failover:(tcp://a:1)                                        | no redelivery policy
            vm://a?broker.persistent=false                              | no redelivery policy
            tcp://a:1?jms.redeliveryPolicy.initialRedeliveryDelay=0     | Classic waits 0 ms first and then 1000 ms
            tcp://a:1?jms.redeliveryPolicy.redeliveryDelay=9000         | Classic waits 1000 ms first and then 9000 ms
            tcp://a:1?jms.redeliveryPolicy.initialRedeliveryDelay=0&jms.redeliveryPolicy.useExponentialBackOff=true | not immediate
            tcp://a:1?maxDeliveries=3&jms.useAsyncSend=true             | jms.useAsyncSend has no effect
            tcp://a:1?maxDeliveries=3&jms.optimizeAcknowledge=true      | jms.optimizeAcknowledge has no effect
            (tcp://a:1)?connectionTTL=5000                              | connectionTTL has no effect
            """)
    void warns(String url, String text) {
        assertThat(warningsOf(url)).singleElement().asString().contains(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tcp://a:1?jms.redeliveryPolicy.maximumRedeliveries=6",
                "tcp://a:1?jms.nonBlockingRedelivery=true",
                "tcp://a:1?reconnectAttempts=3",
                "(tcp://a:1,tcp://b:1)",
                "vm://0"
            })
    void doesNotWarn(String url) {
        assertThat(warningsOf(url)).isEmpty();
    }
}

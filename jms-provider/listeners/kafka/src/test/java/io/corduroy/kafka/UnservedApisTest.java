package io.corduroy.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnservedApisTest extends SharedBroker {
    private static final Path PAGE = Path.of("../../../docs/kafka.md");
    private static final String LEAD = "These APIs are not served: ";

    @Test
    void theManualListsThem() throws IOException {
        ApiVersionsResponseData served;
        try (RawClient client = new RawClient(broker.bootstrap())) {
            served = (ApiVersionsResponseData)
                    client.send(new ApiVersionsRequestData(), 0).receive().data();
        }
        String line = ApiKeys.brokerApis().stream()
                .filter(key -> served.apiKeys().find(key.id) == null)
                .map(key -> key.name)
                .sorted()
                .collect(Collectors.joining(", ", LEAD, "."));
        if (Boolean.getBoolean("docs.update")) {
            Files.writeString(PAGE, Files.readString(PAGE).replaceFirst(LEAD + ".*", line));
        }

        assertThat(Files.readAllLines(PAGE))
                .as("run with -Ddocs.update=true")
                .filteredOn(each -> each.startsWith(LEAD))
                .containsExactly(line);
    }

    @ParameterizedTest
    @ValueSource(strings = {"__consumer_offsets", "__transaction_state"})
    void kafkasInternalTopicsExistOnlyIfCreatedOnPurpose(String name) throws Exception {
        try (var consumer = broker.consumer()) {
            assertThat(consumer.partitionsFor(name)).isEmpty();

            Clients.create(admin, name, 2);
            assertThat(consumer.partitionsFor(name)).hasSize(2);
        }
    }
}

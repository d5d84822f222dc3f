package io.corduroy.stomp;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.StompClient;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The operator overrides what senders ask for. */
@Tag("slow")
class ForcedPersistenceTest extends StompFixture {
    ForcedPersistenceTest() {
        super(Map.of("stomp.force-persistent", "true"));
    }

    @Test
    void aMessageThatSaysOtherwiseIsPersistentToo() throws IOException {
        StompClient client = connect();

        client.send(queue, "a", "persistent:false");

        client.subscribe(queue);
        assertThat(client.receive().headers()).containsEntry("persistent", "true");
    }
}

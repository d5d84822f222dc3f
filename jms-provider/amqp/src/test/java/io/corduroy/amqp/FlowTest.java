package io.corduroy.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FlowTest extends ListenerFixture {
    @Test
    void drainsInOrder() throws Exception {
        send(queue, "a", "b");

        assertThat(rest(queue)).containsExactly("a", "b");
        assertThat(rest(queue)).isEmpty();
    }
}

package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;

/** Leaves what an operator can store from cluster level 5: a binding, idle times and a dead-letter setting. */
record AdministeredWorkload(String name) {
    private static final long TIMEOUT_MS = 60_000;

    void write(Build client, String url) throws Exception {
        run(client, url, "topic create NAME-source --subscription-idle-time 9d");
        run(client, url, "queue create NAME-bound --delete-after-idle 8d --dead-letter-non-persistent false");
        run(client, url, "topic bind NAME-source NAME-bound --selector wanted=TRUE");
        try (JMSContext context = client.client(url).createContext()) {
            publish(context, "before");
        }
    }

    void check(Build client, String url) throws Exception {
        assertThat(run(client, url, "topic stat NAME-source")).containsPattern("SUBSCRIPTION-IDLE-TIME\\W+9d");
        assertThat(run(client, url, "queue stat NAME-bound"))
                .containsPattern("DELETE-AFTER-IDLE\\W+8d")
                .containsPattern("DEAD-LETTER-NON-PERSISTENT\\W+false")
                .containsPattern("BOUND\\W+true");
        try (JMSContext context = client.client(url).createContext()) {
            publish(context, "after");
            JMSConsumer consumer = context.createConsumer(context.createQueue(name + "-bound"));
            assertThat(consumer.receiveBody(String.class, TIMEOUT_MS)).isEqualTo("before");
            assertThat(consumer.receiveBody(String.class, TIMEOUT_MS)).isEqualTo("after");
        }
    }

    private void publish(JMSContext context, String text) {
        context.createProducer().send(context.createTopic(name + "-source"), "not selected");
        context.createProducer().setProperty("wanted", true).send(context.createTopic(name + "-source"), text);
    }

    private String run(Build client, String url, String command) throws Exception {
        return client.corduroy((command.replace("NAME", name) + " --url " + url).split(" ", -1))
                .succeeded();
    }
}

package io.corduroy.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.BrokerProcess;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/** What the application does is seen from outside, by what it sends. */
@ExtendWith(ArquillianExtension.class)
@RunAsClient
class ApplicationServerTest {

    private static final BrokerProcess BROKER = start();

    /** Before the server, and until this VM ends. */
    private static BrokerProcess start() {
        try {
            Database.start();
            BrokerProcess broker = Brokers.one();
            broker.start();
            return broker;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Deployment(testable = false)
    static WebArchive application() {
        return Application.archive("tested");
    }

    private static void send(JMSContext context, String text) {
        context.createProducer().send(context.createQueue("orders"), text);
    }

    private static String next(String queue) {
        try (JMSContext context = Brokers.clients(BROKER.url()).createContext()) {
            return context.createConsumer(context.createQueue(queue)).receiveBody(String.class, 20_000);
        }
    }

    private static String order(URL application, String parameters) throws Exception {
        return answer(application, "orders?" + parameters);
    }

    private static String answer(URL application, String request) throws Exception {
        URI uri = URI.create(application + request);
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    @Test
    void aServletSendsWithTheTransactionOfTheServer(@ArquillianResource URL application) throws Exception {
        assertThat(order(application, "text=first&commit=false")).isEqualTo("ok");
        assertThat(order(application, "text=second&commit=true")).isEqualTo("ok");

        assertThat(next("from the web")).isEqualTo("second");
        assertThat(Database.done()).contains("second").doesNotContain("first");
    }

    @Test
    void aContextThatIsOpenedBeforeATransactionIsInIt(@ArquillianResource URL application) throws Exception {
        assertThat(answer(application, "early?text=first&commit=false")).isEqualTo("ok");
        assertThat(answer(application, "early?text=second&commit=true")).isEqualTo("ok");

        assertThat(next("early")).isEqualTo("second");
    }

    @Test
    @DisabledIfSystemProperty(
            named = "resource.adapter",
            matches = "none",
            disabledReason = "the server passes over it")
    void anApplicationDefinesWhatItNeeds(@ArquillianResource URL application) throws Exception {
        assertThat(answer(application, "defined?text=first&commit=false")).isEqualTo("ok");
        assertThat(answer(application, "defined?text=second&commit=true")).isEqualTo("ok");

        assertThat(next("defined")).isEqualTo("second");
    }

    @Test
    @DisabledIfSystemProperty(
            named = "resource.adapter",
            matches = "none",
            disabledReason = "TomEE ignores the adapter of a definition")
    void anAnnotatedFactoryIsTransactionalAndHasItsOwnUrlAndUser(@ArquillianResource URL application) throws Exception {
        assertThat(answer(application, "defined?factory=annotated&text=first&commit=false"))
                .isEqualTo("ok");
        assertThat(answer(application, "defined?factory=annotated&text=second&commit=true"))
                .isEqualTo("ok");

        try (JMSContext context = Brokers.clients(BROKER.url()).createContext()) {
            Message message =
                    context.createConsumer(context.createQueue("defined")).receive(20_000);
            assertThat(message.getBody(String.class)).isEqualTo("second");
            assertThat(message.getStringProperty("JMSXUserID")).isEqualTo("test");
        }
    }

    @Test
    @DisabledIfSystemProperty(
            named = "resource.adapter",
            matches = "none",
            disabledReason = "TomEE ignores the adapter of a definition")
    void anAnnotatedFactoryCanStayOutOfTransactions(@ArquillianResource URL application) throws Exception {
        assertThat(answer(application, "defined?factory=immediate&text=immediate&commit=false"))
                .isEqualTo("ok");

        assertThat(next("defined")).isEqualTo("immediate");
    }

    @Test
    void contextsAndXaSessionsOutliveTransactions(@ArquillianResource URL application) throws Exception {
        assertThat(answer(application, "handles")).isEqualTo("ok");

        assertThat(Arrays.asList(next("handles"), next("handles"), next("handles"), next("handles")))
                .containsExactly("before", "committed", "outside", "after");
    }

    @Test
    void aSessionIsTransactedOnlyInsideATransaction(@ArquillianResource URL application) throws Exception {
        assertThat(answer(application, "mode"))
                .isEqualTo("inside transacted=true mode=0, outside transacted=false mode=1");

        assertThat(next("modes")).isEqualTo("outside");
    }

    @Test
    void aLocalTransactionReturnsAFailedJob(@ArquillianResource URL application) throws Exception {
        assertThat(answer(application, "local")).isEqualTo("job, job");

        assertThat(next("local jobs")).isEqualTo("job");
    }

    @Test
    void aTimedOutTransactionNeitherSendsNorConsumes(@ArquillianResource URL application) throws Exception {
        for (String state : List.of("used", "open", "absent")) {
            try (JMSContext context = Brokers.clients(BROKER.url()).createContext()) {
                context.createProducer().send(context.createQueue("timeout in"), "one");
                context.createProducer().send(context.createQueue("timeout in"), "two");
            }

            assertThat(answer(application, "timeout?context=" + state))
                    .as(state)
                    .isEqualTo("rolled back");

            assertThat(next("timeout out")).as(state).isEqualTo("after the transaction");
            assertThat(Arrays.asList(next("timeout in"), next("timeout in")))
                    .as(state)
                    .containsExactly("one", "two");
        }
    }

    @Test
    void anApplicationConnectsAsAnyUserThatTheBrokerKnows(@ArquillianResource URL application) throws Exception {
        assertThat(order(application, "text=third&commit=true&user=test&password=wrong"))
                .isEqualTo("refused");
        assertThat(order(application, "text=fourth&commit=true&user=test&password=test"))
                .isEqualTo("ok");

        assertThat(next("from the web")).isEqualTo("fourth");
    }

    @Test
    void beansHaveSharedAndDurableSubscriptionsAndSelectWhatTheyGet() {
        try (JMSContext context = Brokers.clients(BROKER.url()).createContext()) {
            for (String colour : List.of("blue", "red")) {
                context.createProducer().setProperty("colour", colour).send(context.createTopic("news"), colour);
            }
        }
        assertThat(next("red news")).isEqualTo("red");
        assertThat(List.of(next("archived news"), next("archived news"))).containsExactlyInAnyOrder("blue", "red");
        assertThat(List.of(next("audited news"), next("audited news"))).containsExactlyInAnyOrder("blue", "red");
    }

    @Test
    void aBeanMayHaveTransactionsOfItsOwn() {
        try (JMSContext context = Brokers.clients(BROKER.url()).createContext()) {
            context.createProducer().send(context.createQueue("own"), "hello");
        }
        assertThat(next("own answers")).isEqualTo("done");
    }

    @Test
    void whatABeanNeverDoesGoesToTheDeadLetterQueue() throws Exception {
        try (JMSContext context = Brokers.clients(BROKER.url()).createContext()) {
            send(context, "poison, fails always");
        }
        assertThat(next("DLQ")).isEqualTo("poison, fails always");
        assertThat(Database.done()).doesNotContain("poison, fails always");
    }

    @Test
    void withoutATransactionABeanThatFailsGetsItsMessageAgain() {
        try (JMSContext context = Brokers.clients(BROKER.url()).createContext()) {
            context.createProducer().send(context.createQueue("loose"), "hello");

            JMSConsumer answers = context.createConsumer(context.createQueue("loose answers"));
            for (int i = 1; i <= 3; i++) {
                assertThat(answers.receiveBody(String.class, 20_000)).isEqualTo("time " + i);
            }
        }
    }

    @Test
    void aMessageDrivenBeanAnswersEachOrderOnceAlsoIfItFailsTheFirstTime() {
        try (JMSContext context = Brokers.clients(BROKER.url()).createContext()) {
            JMSConsumer answers = context.createConsumer(context.createQueue("answers"));
            for (int i = 0; i < 100; i++) {
                send(context, "order " + i + (i % 10 == 0 ? ", fails once" : ""));
            }

            List<String> texts = new ArrayList<>();
            for (int i = 0; i < 100; i++) {
                texts.add(answers.receiveBody(String.class, 20_000));
            }

            assertThat(texts).doesNotContainNull().doesNotHaveDuplicates();
            assertThat(answers.receiveBody(String.class, 100)).isNull();
        }
    }
}

package io.corduroy.amqp;

import static io.corduroy.harness.AmqpClient.receiver;
import static io.corduroy.harness.AmqpClient.sender;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.harness.AmqpClient;
import io.corduroy.protocol.AdminVerb;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.UnknownDescribedType;
import org.apache.qpid.protonj2.types.UnsignedLong;
import org.apache.qpid.protonj2.types.messaging.Source;
import org.apache.qpid.protonj2.types.messaging.Target;
import org.apache.qpid.protonj2.types.messaging.TerminusDurability;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.Attach;
import org.apache.qpid.protonj2.types.transport.Detach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What outlives a link. */
class TerminusTest extends ListenerFixture {
    private static void detach(AmqpClient client, boolean closes) throws IOException {
        client.send(new Detach().setHandle(0).setClosed(closes));
        Detach response = client.next(Detach.class);
        assertThat(response.getError()).isNull();
        assertThat(response.getClosed()).isEqualTo(closes);
    }

    @ParameterizedTest
    @CsvSource({".a,false", ".a,true", ".*,false", ".>,true", ".#,false"})
    void aSubscriptionOutlivesDetachAndLookupButNotClose(String suffix, boolean shared) throws Exception {
        String selector = " x IS NULL\nOR x = '\t" + "é".repeat(1_500) + "' ";
        Map<Symbol, Object> filters = new HashMap<>();
        filters.put(
                Symbol.valueOf("jms-selector"),
                new UnknownDescribedType(UnsignedLong.valueOf(0x468c_0000_0004L), selector));
        if (!shared) {
            filters.put(
                    Symbol.valueOf("no-local"),
                    new UnknownDescribedType(UnsignedLong.valueOf(0x468c_0000_0003L), List.of()));
        }
        Symbol[] capabilities = shared ? new Symbol[] {Symbol.valueOf("shared"), Symbol.valueOf("global")} : null;
        AmqpClient client = attached(receiver(0, "")
                .setName(queue)
                .setSource(new Source()
                        .setAddress("topic://" + queue + suffix)
                        .setDurable(TerminusDurability.UNSETTLED_STATE)
                        .setCapabilities(capabilities)
                        .setFilter(filters)));
        detach(client, false);
        send("topic://" + queue + ".a", "kept");
        Attach lookup = receiver(0, "")
                .setName(shared ? queue + "|global" : queue)
                .setSource(null)
                .setDesiredCapabilities(capabilities);

        Source found = client.attach(lookup).getSource();

        assertThat(found.getFilter()).isEqualTo(filters);
        assertThat(drain(client, 0)).containsExactly("kept");
        detach(client, false);
        client.attach(lookup.copy().setSource(found));
        assertThat(drain(client, 0)).containsExactly("kept*");
        detach(client, true);
        assertThat(client.attach(lookup).getSource()).isNull();
        assertThat(client.next(Detach.class).getError().getCondition()).isEqualTo(AmqpError.NOT_FOUND);
    }

    @Test
    void aTemporaryQueueEndsWhenItsLinkCloses() throws Exception {
        AmqpClient client = attached();
        String address = client.attach(receiver(0, "").setSource(new Source().setDynamic(true)))
                .getSource()
                .getAddress();
        send(address, "a");
        assertThat(drain(client, 0)).containsExactly("a");

        detach(client, true);

        assertThat(attached(sender(0, address)).next(Detach.class).getError().getCondition())
                .isEqualTo(AmqpError.NOT_FOUND);
    }

    @Test
    void aLinkNeedsOnlyTheTerminusAtTheBroker() throws Exception {
        AmqpClient client =
                attached(sender(0, queue).setSource(null), receiver(1, queue).setTarget((Target) null));

        client.ask(client.transfer(0), AmqpClient.text("a"));

        assertThat(drain(client, 1)).containsExactly("a");
    }

    @Test
    void aSenderWithoutATargetEndsOnlyItsLink() throws Exception {
        AmqpClient client = attached(receiver(1, queue), sender(0, queue).setTarget((Target) null));

        assertThat(client.next(Detach.class).getError().getDescription()).contains("needs a target");
        assertThat(drain(client, 1)).isEmpty();
    }

    @Test
    void aDeletedQueueEndsOnlyItsLink() throws Exception {
        AmqpClient client = attached(receiver(0, queue), receiver(1, queue + "x"));

        ((AdminConnection) ours()).administer(AdminVerb.QUEUE_DELETE, Map.of("name", queue, "force", "true"));

        assertThat(client.next(Detach.class).getError().getCondition()).isEqualTo(AmqpError.RESOURCE_DELETED);
        client.send(client.flow(0, 1), new Detach().setHandle(0).setClosed(true));
        assertThat(drain(client, 1)).isEmpty();
    }

    private Attach durable(String address, String... capabilities) {
        return receiver(0, "")
                .setName(queue)
                .setSource(new Source()
                        .setAddress(address)
                        .setDurable(TerminusDurability.UNSETTLED_STATE)
                        .setCapabilities(
                                Stream.of(capabilities).map(Symbol::valueOf).toArray(Symbol[]::new)));
    }

    @Test
    void onlyTheLastCloseDeletesASharedSubscription() throws Exception {
        Attach shared = durable(queue, "topic", "shared", "global");
        AmqpClient leaving = attached(shared);
        AmqpClient staying = attached(shared);

        detach(leaving, true);
        send("topic://" + queue, "a");
        assertThat(drain(staying, 0)).containsExactly("a");
        detach(staying, true);

        assertThat(drain(attached(shared), 0)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"topic", "shared"})
    void aDurableSourceMayNameItsSubscriptionWhichOutlivesAClose(String capability) throws Exception {
        Attach qualified = durable(queue + "::audit" + queue, capability);

        detach(attached(qualified), true);
        send("topic://" + queue, "a");

        assertThat(drain(attached(qualified), 0)).containsExactly("a");
    }
}

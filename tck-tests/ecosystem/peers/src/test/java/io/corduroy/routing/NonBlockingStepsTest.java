package io.corduroy.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.engine.AsyncLoop;
import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.EngineCalls;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.engine.routing.ConsumerTarget;
import io.corduroy.client.engine.routing.NameSyntax;
import io.corduroy.client.engine.routing.NameText;
import io.corduroy.client.engine.routing.NameTranslator;
import io.corduroy.client.engine.xa.BranchCompletion;
import io.corduroy.client.engine.xa.BranchRequests;
import io.corduroy.client.engine.xa.XAOutcome;
import io.corduroy.client.session.CorduroySession;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Names and XA as the gateway uses them: each step continues inside the engine's callback of the one before. */
@Tag("slow")
class NonBlockingStepsTest extends BrokerFixture {
    private final AtomicInteger ids = new AtomicInteger(1_000);

    @Override
    Broker start(Path directory) throws Exception {
        Node node = Node.start(NodeConfig.parse("test", "node: {partitions: 3}")
                .withAssignment("listen.address=127.0.0.1:0")
                .withAssignment("log.segment-size=8MiB"));
        return new Broker(new CorduroyConnectionFactory(node.listen() + "?routing=false"), 0, node);
    }

    @Test
    void bindsAConsumerQueueAndThenKnowsItAtOnce() throws Exception {
        NameTranslator names = names();
        DestinationName written = queue("Consumer.A.VirtualTopic.$,$");

        List<DestinationName> targets = ask((engine, reply) -> names.targetsOf(written, reply));

        assertThat(targets).containsExactly(queue("Consumer.A.VirtualTopic.$"), queue("$"));
        List<DestinationName> atOnce = ask((engine, reply) -> {
            List<DestinationName> found = new ArrayList<>();
            names.targetsOf(written, reply.after(found::addAll));
            reply.onDone(List.copyOf(found));
        });
        assertThat(atOnce).isEqualTo(targets);
        client.send("t:VirtualTopic.$", "one");
        client.expect(client.consumer("q:Consumer.A.VirtualTopic.$"), "one");
    }

    @Test
    void opensAConsumerAgainIfItsDestinationWasUnknown() throws Exception {
        NameTranslator names = names();
        this.<Integer>ask((engine, reply) -> engine.openDestination(queue("$"), true, reply));
        int sessionId = ((CorduroySession) client.session).id();
        List<Integer> prefetches = new ArrayList<>();

        this.<Nothing>ask((engine, reply) -> names.openConsumer(
                target(queue("$?consumer.prefetchSize=7")),
                (target, opened) -> {
                    prefetches.add(target.prefetch());
                    if (prefetches.size() == 1) { // the broker refuses this, as it does a consumer of a deleted queue
                        engine.openDestination(
                                queue("$.missing"), false, opened.after(found -> opened.onDone(Nothing.NOTHING)));
                        return;
                    }
                    engine.openConsumer(target.spec(ids.incrementAndGet(), sessionId, 1_000, Map.of()), opened);
                },
                reply));

        assertThat(prefetches).containsExactly(7, 7);
    }

    @Test
    void refusesInvalidNames() throws Exception {
        NameTranslator names = names();
        for (String name :
                List.of("", "a".repeat(1_025), "a,".repeat(101), ",", "a?b=%", "a.>", "ActiveMQ.Statistics.Broker")) {
            assertThatThrownBy(() ->
                            this.<List<DestinationName>>ask((engine, reply) -> names.targetsOf(queue(name), reply)))
                    .isInstanceOf(InvalidDestinationException.class);
            assertThatThrownBy(() ->
                            this.<ConsumerTarget>ask((engine, reply) -> names.forBrowser(target(queue(name)), reply)))
                    .isInstanceOf(InvalidDestinationException.class);
        }
    }

    @Test
    void recoversAndCommitsAPreparedBranch() throws Exception {
        BranchCompletion branch = branch(false, "q:$.a", "q:$.b", "q:$.c");
        List<Integer> overlapping = new ArrayList<>();
        List<BranchId> found = new ArrayList<>();

        assertThat(codeOf((broker, done) -> {
                    branch.prepare(broker, done);
                    branch.commit(broker, false, outcome -> overlapping.add(outcome.code()));
                }))
                .isEqualTo(XAResource.XA_OK);
        assertThat(codeOf((broker, done) -> broker.recover(found::add, done))).isEqualTo(XAResource.XA_OK);
        assertThat(codeOf((broker, done) -> broker.decide(found.get(0), true, done)))
                .isEqualTo(XAResource.XA_OK);

        assertThat(overlapping).containsExactly(XAException.XAER_PROTO);
        assertThat(codeOf(branch::rollBack)).isEqualTo(XAException.XA_HEURCOM);
        client.expect(client.consumer("q:$.b"), "one");
    }

    @Test
    void commitsSeveralPartitionsInOnePhase() throws Exception {
        BranchCompletion branch = branch(false, "q:$.a", "q:$.b", "q:$.c");

        assertThat(codeOf((broker, done) -> branch.commit(broker, true, done))).isEqualTo(XAResource.XA_OK);

        client.expect(client.consumer("q:$.c"), "one");
    }

    @Test
    void aRollbackOnlyBranchRollsBackEvenIfNothingReachedTheBroker() throws Exception {
        assertThat(codeOf(branch(false)::prepare)).isEqualTo(XAResource.XA_RDONLY);
        assertThat(codeOf(branch(true, "q:$")::prepare)).isEqualTo(XAException.XA_RBROLLBACK);
        assertThat(codeOf(branch(true)::prepare)).isEqualTo(XAException.XA_RBROLLBACK);
        client.expect(client.consumer("q:$"));
    }

    @Test
    void stepsThatFinishAtOnceDoNotGrowTheStack() {
        AtomicInteger ends = new AtomicInteger();

        AsyncLoop.forEach(Collections.nCopies(100_000, 0), (item, next) -> next.run(), ends::incrementAndGet);

        assertThat(ends).hasValue(1);
    }

    /** A branch with one send to each destination. */
    private BranchCompletion branch(boolean rollbackOnly, String... destinations) throws JMSException {
        CorduroySession session = (CorduroySession) client.transacted();
        session.core().post(engine -> engine.enterBranch(session.id()));
        for (String destination : destinations) {
            client.send(session, destination, "one");
        }
        byte[] id = String.valueOf(ids.incrementAndGet()).getBytes(StandardCharsets.UTF_8);
        BranchCompletion branch = new BranchCompletion(new BranchId(1, id, id));
        return ask((engine, reply) -> {
            if (rollbackOnly) {
                engine.setRollbackOnly(session.id(), Failure.invalid("a send failed"));
            }
            engine.leaveBranch(session.id(), 1, Map.of());
            branch.add(EngineCalls.direct(engine), session.id(), 1, Map.of(), held -> {});
            reply.onDone(branch);
        });
    }

    private int codeOf(BiConsumer<BranchRequests, Consumer<XAOutcome>> step) throws JMSException {
        return this.<XAOutcome>ask(
                        (engine, reply) -> step.accept(new BranchRequests(EngineCalls.direct(engine)), reply::onDone))
                .code();
    }

    private NameTranslator names() throws JMSException {
        return ask((engine, reply) -> reply.onDone(
                NameTranslator.interpreting(engine, NameSyntax.MIXED, ids::incrementAndGet, ids::incrementAndGet)));
    }

    private DestinationName queue(String name) {
        return NameText.queue(name.replace("$", client.word));
    }

    private static ConsumerTarget target(DestinationName queue) {
        return new ConsumerTarget(queue, SubscriptionSpec.OF_QUEUE, "", false, 1);
    }

    private <T> T ask(BiConsumer<ClientEngine, Completion<T>> request) throws JMSException {
        return ((CorduroySession) client.session).core().askInterruptibly(request);
    }
}

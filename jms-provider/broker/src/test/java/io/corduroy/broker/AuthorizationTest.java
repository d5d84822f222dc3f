package io.corduroy.broker;

import static io.corduroy.broker.TestClient.NEWS;
import static io.corduroy.broker.TestClient.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.command.FrameRules;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Indirect ways to another user's data, with frames that the client library would not send, and across crashes. */
class AuthorizationTest {
    private static final BranchId BRANCH = new BranchId(1, new byte[] {1}, new byte[] {2});
    private static final SubscriptionSpec DURABLE =
            new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "archive", false);

    private final TestPartitions partitions = new TestPartitions(2, BrokerConfig.defaults());
    private final TestPartition partition = partitions.of(1);
    private int services;

    @BeforeEach
    void enable() {
        change("acl.grant", "user:*", "create,send,consume,browse", "*");
        submit("acl.enable", Map.of()).take(ServerFrame.Rows.class);
    }

    private TestClient submit(String verb, Map<String, String> arguments) {
        TestClient service = new TestClient(partition, ClientInstanceId.internal(++services), "", false);
        service.attach();
        service.tell(service.admin(verb, arguments));
        partitions.settle();
        return service;
    }

    private void change(String verb, String principal, String rights, String pattern) {
        submit(verb, Map.of("principal", principal, "rights", rights, "on", pattern))
                .take(ServerFrame.Rows.class);
    }

    private TestClient user(String name) {
        TestClient client = new TestClient(partition);
        client.user = name;
        client.attach();
        client.resumed();
        return client;
    }

    private void restart() {
        partition.assertRebuilt();
        partition.crash();
    }

    private static void assertDenied(TestClient client, ClientFrame.Command command) {
        assertThat(client.failed(command).code()).isEqualTo(ErrorCode.NOT_AUTHORIZED);
    }

    @Test
    void everyClientFrameHasARule() {
        assertThat(ClientFrame.class.getPermittedSubclasses())
                .containsOnly(
                        ClientFrame.Hello.class,
                        ClientFrame.Reauthenticate.class,
                        ClientFrame.MirrorCall.class,
                        ClientFrame.Bye.class,
                        ClientFrame.Command.class);
        assertThat(ClientFrame.Command.class.getPermittedSubclasses())
                .isNotEmpty()
                .allMatch(FrameRules::covers);
    }

    @Test
    void aChangeIsNotConfirmedUntilEveryPartitionHasItAndSpreadsAfterACrash() {
        partitions.loses = () -> true;
        TestClient service = submit("acl.disable", Map.of());
        assertThat(service.received).isEmpty();
        partitions.advance(11_000);
        assertThat(service.take(ServerFrame.Failed.class).text()).contains("partitions [2]");

        restart();
        partitions.loses = () -> false;
        partitions.advance(1_000);

        assertThat(partitions.of(2).engine.state().access().policy())
                .isEqualTo(partition.engine.state().access().policy())
                .matches(policy -> !policy.enforced());
        int said = partitions.said;
        partitions.advance(5_000);
        assertThat(partitions.said).isEqualTo(said);
    }

    @Test
    void policyMessagesKeepTheirEncoding() {
        ByteBuffer golden = ByteBuffer.wrap(HexFormat.of().parseHex("050000000100000000000000026f6e"));
        PartitionMessage message = new PartitionMessage.Policy(1, 2, "on");

        assertThat(PartitionMessageCodec.encode(message)).isEqualTo(golden);
        assertThat(PartitionMessageCodec.decode(golden)).isEqualTo(message);
    }

    @Test
    void gatheringTopicsNeedsTheRightToSubscribeToTheirPattern() {
        DestinationName pattern = new DestinationName(DestinationName.Kind.TOPIC, TopicPattern.PREFIX + "a.*");
        ClientFrame.Command gather = new ClientFrame.GatherTopics(1, 99, pattern);
        change("acl.revoke", "user:*", "consume", "*");
        change("acl.grant", "user:ada", "consume", "a.*");

        user("ada").done(gather);
        assertDenied(user("eve"), gather);
    }

    @Test
    void onlyItsUserResumesAConnection() {
        TestClient ada = user("ada");
        restart();

        assertThat(partition.engine.admits(ada.id, "ada")).isTrue();
        assertThat(partition.engine.admits(ada.id, "eve")).isFalse();
        assertThat(partition.engine.admits(ada.id, "")).isFalse();
        ada.tell(new ClientFrame.Attach(
                1, 1, ada.attachedAs(), false)); // already on its way from the refused connection
        ada.tell(new ClientFrame.OpenDestination(1, 2, ORDERS, true));
        partition.settle();
        assertThat(partition.engine.state().destination(ORDERS)).isNull();
    }

    @Test
    void aStoredSendIsConfirmedAgainAfterARevocationAndANewOneIsDenied() {
        TestClient ada = user("ada");
        int queue = ada.open(ORDERS);
        long producer = ada.producer(1);
        ClientFrame.Send stored = ada.message(producer, queue, "one");
        ada.ask(stored, ServerFrame.SendConfirmed.class);

        change("acl.revoke", "user:*", "send,create", "*");

        assertThat(ada.ask(stored, ServerFrame.SendConfirmed.class).lastSequence())
                .isEqualTo(1);
        for (ClientFrame.Command next : List.of(
                ada.message(producer, queue, "two"),
                new ClientFrame.SendChunk(1, producer, 3, 0, true, ByteBuffer.allocate(9)))) {
            assertThat(ada.ask(next, ServerFrame.SendRejected.class).code()).isEqualTo(ErrorCode.NOT_AUTHORIZED);
        }
    }

    @Test
    void aRevocationClosesConsumersAndBrowsersAndReturnsTheirMessagesInOrder() {
        TestClient eve = user("eve");
        int queue = eve.open(ORDERS);
        eve.send(eve.producer(1), queue, "one", "two", "three");
        eve.consume(1, queue, 2);
        eve.done(TestFrames.openConsumer(
                1, 99, 2, 1, queue, SubscriptionSpec.OF_QUEUE, "", 0, ClientFrame.OpenConsumer.Mode.BROWSE, List.of()));
        change("acl.grant", "user:ada", "consume", "orders");
        assertThat(eve.all(ServerFrame.ConsumerClosed.class)).isEmpty();

        change("acl.revoke", "user:*", "consume,browse", "*");

        assertThat(eve.all(ServerFrame.ConsumerClosed.class)).hasSize(2);
        eve.failed(eve.acknowledgment(1, 0, eve.takeDeliveries()));
        TestClient ada = user("ada");
        ada.consume(1, queue, 10);
        assertThat(ada.takeTexts()).containsExactly("one", "two", "three");
    }

    @Test
    void anotherUsersSubscriptionCannotBeReadReplacedOrDeleted() {
        TestClient ada = user("ada");
        int topic = ada.open(NEWS);
        ada.subscribe(1, topic, DURABLE, "");
        partition.disconnect(ada, true);
        restart();
        change("acl.grant", "user:eve", "manage", "other");
        TestClient eve = user("eve");
        int other = eve.open(new DestinationName(DestinationName.Kind.TOPIC, "other"));

        assertDenied(eve, eve.consumer(1, 1, topic, DURABLE, "", 1, List.of()));
        assertDenied(eve, eve.consumer(1, 1, other, DURABLE, "", 1, List.of()));
        assertDenied(eve, new ClientFrame.Unsubscribe(1, 99, DURABLE, true, ""));
        user("ada").done(new ClientFrame.Unsubscribe(1, 99, DURABLE, true, ""));
    }

    @Test
    void aTemporaryQueueBelongsToItsConnection() {
        TestClient ada = user("ada");
        TestClient eve = user("eve");
        DestinationName name = new DestinationName(DestinationName.Kind.TEMPORARY_QUEUE, ada.id + "-1-1");
        int queue = ada.open(name);
        Map<String, String> delete = Map.of("name", name.name(), "force", "true");

        eve.send(eve.producer(1), eve.open(name), "reply");
        assertDenied(eve, eve.consumer(1, 1, queue, "", 1));
        assertDenied(eve, eve.admin("queue.delete", delete));
        ada.consume(1, queue, 1);
        assertThat(ada.takeTexts()).containsExactly("reply");
        ada.done(ada.admin("queue.delete", delete));
        assertDenied(eve, new ClientFrame.OpenDestination(1, 99, name, true));
    }

    @Test
    void aChosenTemporaryNameIsFreeOnlyWhenItsConnectionHasEnded() {
        TestClient first = user("ada");
        TestClient second = user("ada");
        DestinationName name = new DestinationName(DestinationName.Kind.TEMPORARY_QUEUE, "ID:host-1234-1:1:1");
        ClientFrame.Command create = new ClientFrame.OpenDestination(1, 99, name, true);

        first.tell(create);
        assertThat(second.failed(create).code()).isEqualTo(ErrorCode.IN_USE);
        partition.disconnect(first, false);
        assertThat(user("eve").failed(create).code()).isEqualTo(ErrorCode.IN_USE);
        assertThat(second.failed(create).code()).isEqualTo(ErrorCode.IN_USE);

        partition.advance(600_000);
        int queue = second.open(name);
        second.consume(1, queue, 1);
        assertDenied(
                second,
                new ClientFrame.OpenDestination(1, 99, new DestinationName(name.kind(), first.id + "-1"), true));
    }

    @Test
    void withoutRulesTooOnlyTheOwnerConsumesOrDeletesItsTemporaryQueue() {
        TestPartition open = new TestPartition();
        TestClient owner = TestClient.attached(open);
        TestClient other = TestClient.attached(open);
        int lasting = owner.open(TestClient.ORDERS);
        DestinationName name = new DestinationName(DestinationName.Kind.TEMPORARY_QUEUE, "orders");
        int queue = owner.open(name);
        Map<String, String> delete = Map.of("name", "orders", "force", "true", AdminRequest.OWN_TEMPORARY, "true");

        assertThat(other.failed(other.consumer(1, 1, queue, "", 1)).code()).isEqualTo(ErrorCode.NOT_AUTHORIZED);
        other.failed(other.admin("queue.delete", delete));
        owner.done(owner.admin("queue.delete", delete));
        int next = other.open(name);
        assertThat(owner.failed(owner.admin("queue.delete", delete)).code()).isEqualTo(ErrorCode.DESTINATION_UNKNOWN);

        assertThat(other.open(name)).isEqualTo(next).isNotEqualTo(queue);
        assertThat(other.open(TestClient.ORDERS)).isEqualTo(lasting);
    }

    @Test
    void aShareCannotRedirectMessages() {
        partition.placement = name -> 2;
        change("acl.revoke", "user:*", "create,send", "*");
        change("acl.grant", "user:eve", "send", "*");
        change("acl.grant", "user:ada", "create", "orders");
        ClientFrame.Command open = new ClientFrame.OpenDestination(
                1, 99, ORDERS, true, Map.of("partitions", "2", "expiry-queue", "other"), false);

        assertDenied(user("eve"), open);
        assertDenied(user("ada"), open);
    }

    @Test
    void anXaBranchIsLeftToItsUserAndToRecovery() {
        TestClient ada = user("ada");
        ada.sendIn(2, ada.producer(1), ada.open(ORDERS), "one");
        ada.done(ada.prepare(BRANCH, 1, 2, 1, 0, 1));
        partition.disconnect(ada, true);
        restart();
        submit("acl.grant", Map.of("principal", "user:tm", "rights", "recover"));
        TestClient eve = user("eve");

        assertThat(eve.recover()).isEmpty();
        assertDenied(eve, new ClientFrame.DecideBranch(1, 99, BRANCH, false));
        assertDenied(eve, eve.commitAtOnce(BRANCH, 2, 0, 0));
        assertThat(user("ada").recover()).hasSize(1);
        assertThat(user("tm").recover()).hasSize(1);
        user("tm").rows("transaction.commit", Map.of("branch", BRANCH.toString()));
        assertDenied(eve, new ClientFrame.ForgetBranch(1, 99, BRANCH));
        assertThat(user("ada").forget(BRANCH).isHeuristic()).isTrue();
    }
}

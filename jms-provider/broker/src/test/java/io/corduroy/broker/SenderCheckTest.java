package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.access.Subject;
import io.corduroy.broker.port.ClientIdentity;
import io.corduroy.broker.send.SenderCheck;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.ProtocolVersion;
import java.nio.ByteBuffer;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SenderCheckTest {
    private static final ClientIdentity ALICE =
            new ClientIdentity(true, "", "alice", false, ProtocolVersion.NEWEST, new Subject("alice", Set.of(), false));
    private static final ClientIdentity NONE = requiringUserId("");

    private static ClientIdentity requiringUserId(String user) {
        return new ClientIdentity(true, "", user, true, ProtocolVersion.NEWEST, new Subject(user, Set.of(), false));
    }

    private static ByteBuffer from(String user) {
        return MessageEncoder.encode(new MessageFields()
                .property("colour", "brown")
                .property("JMSXUserID", user)
                .text("hello"));
    }

    private static ByteBuffer withoutUser() {
        return MessageEncoder.encode(new MessageFields().property("colour", "brown"));
    }

    @Test
    void takesAMessageInTheNameOfItsSender() {
        assertThat(SenderCheck.validationError(ALICE, from("alice"))).isNull();
    }

    @Test
    void acceptsAMessageWithoutAUser() {
        assertThat(SenderCheck.validationError(ALICE, withoutUser())).isNull();
        assertThat(SenderCheck.validationError(NONE, withoutUser())).isNull();
    }

    @Test
    void refusesAMessageInTheNameOfAnotherUser() {
        assertThat(SenderCheck.validationError(ALICE, from("bob"))).contains("\"bob\"", "\"alice\"");
        assertThat(SenderCheck.validationError(ALICE, from(""))).isNotNull();
        assertThat(SenderCheck.validationError(NONE, from("alice"))).contains("not authenticated");
        assertThat(SenderCheck.validationError(NONE, from(""))).contains("not authenticated");
    }

    @Test
    void refusesANameThatIsNoText() {
        ByteBuffer message = MessageEncoder.encode(new MessageFields().property("JMSXUserID", null));

        assertThat(SenderCheck.validationError(ALICE, message)).isNotNull();
    }

    @Test
    void refusesAMessageWithoutAUserIfOneIsRequired() {
        ClientIdentity strict = requiringUserId("alice");

        assertThat(SenderCheck.validationError(strict, withoutUser())).contains("login.populate-user-id");
        assertThat(SenderCheck.validationError(strict, from("alice"))).isNull();
    }

    private static ServerFrame send(TestPartition partition, TestClient client, String user) {
        int queue = client.open(TestClient.ORDERS);
        long producer = client.producer(1);
        client.received.clear();
        client.tell(client.message(producer, client.nextSequence(producer), queue, 0, true, 4, from(user)));
        partition.settle();
        return client.received.get(0);
    }

    @Test
    void aPartitionRefusesASendInAnotherName() {
        TestPartition partition = new TestPartition();
        TestClient client = new TestClient(partition);
        client.user = "bob";
        client.attach();

        assertThat(send(partition, client, "alice"))
                .isInstanceOfSatisfying(
                        ServerFrame.SendRejected.class,
                        rejected -> assertThat(rejected.code()).isEqualTo(ErrorCode.INVALID_ARGUMENT));
    }

    @Test
    void whoComesBackAfterARestartIsKnownAgain() {
        TestPartition partition = new TestPartition();
        TestClient client = new TestClient(partition);
        client.user = "alice";
        client.attach();
        partition.crash();
        client.attach();

        assertThat(send(partition, client, "alice")).isInstanceOf(ServerFrame.SendConfirmed.class);
        assertThat(send(partition, client, "bob")).isInstanceOf(ServerFrame.SendRejected.class);
    }

    @Test
    void leavesWhatCannotBeReadToItsConsumers() {
        ByteBuffer noMessage = ByteBuffer.wrap(new byte[] {(byte) 0x40, 0x7f});

        assertThat(SenderCheck.validationError(ALICE, noMessage)).isNull();
    }
}

package io.corduroy.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.Servers;
import jakarta.jms.Message;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.nio.file.Path;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.apache.activemq.ActiveMQXAConnectionFactory;
import org.apache.activemq.command.XATransactionId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Atomikos joins a branch from any connection of its pool, and completes it through the last one. */
@Tag("full")
class OpenWireJoinTest {
    @Test
    void aBranchOnTwoNodesRollsBackInsteadOfCommittingHalf(@TempDir Path directory) throws Exception {
        try (Servers cluster = new ClusterBuilder(directory, 3)
                        .set("node.partitions=3")
                        .listeners("openwire")
                        .processes()
                        .startTogether();
                XAConnection first = new ActiveMQXAConnectionFactory(
                                "tcp://" + cluster.layout().address("openwire", 1))
                        .createXAConnection();
                XAConnection second = new ActiveMQXAConnectionFactory(
                                "tcp://" + cluster.layout().address("openwire", 2))
                        .createXAConnection()) {
            sendIn(first, 1, XAResource.TMNOFLAGS);
            XAResource last = sendIn(second, 1, XAResource.TMJOIN);
            assertThatThrownBy(() -> last.commit(xid(1), true)).hasMessageContaining("several connections");

            cluster.node(3).signal("STOP");
            XAResource alone = sendIn(first, 2, XAResource.TMNOFLAGS);
            cluster.node(3).signal("CONT");
            alone.commit(xid(2), true);

            first.start();
            XASession session = first.createXASession();
            session.getXAResource().start(xid(3), XAResource.TMNOFLAGS);
            Message stored =
                    session.createConsumer(session.createQueue("orders")).receive(30_000);
            assertThat(stored.getBody(String.class)).isEqualTo("2");
        }
    }

    private static XAResource sendIn(XAConnection connection, int branch, int flag) throws Exception {
        XASession session = connection.createXASession();
        session.getXAResource().start(xid(branch), flag);
        session.createProducer(session.createQueue("orders")).send(session.createTextMessage(String.valueOf(branch)));
        session.getXAResource().end(xid(branch), XAResource.TMSUCCESS);
        return session.getXAResource();
    }

    private static Xid xid(int branch) {
        XATransactionId xid = new XATransactionId();
        xid.setFormatId(0x41544F4D);
        xid.setGlobalTransactionId(new byte[] {(byte) branch});
        xid.setBranchQualifier(new byte[] {1});
        return xid;
    }
}

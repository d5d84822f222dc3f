package io.corduroy.global;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.arjuna.ats.arjuna.common.ObjectStoreEnvironmentBean;
import com.arjuna.ats.arjuna.common.arjPropertyManager;
import com.arjuna.common.internal.util.propertyservice.BeanPopulator;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.harness.Await;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.TransactionRolledBackException;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionManager;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Narayana rolls back on its reaper thread while the application still works. */
@Tag("slow")
class TimeoutTest {
    @Test
    void workAfterTheTimeoutIsRefusedUntilTheNextTransaction(@TempDir Path log) throws Exception {
        TransactionManager manager = manager(log);
        try (XAConnection connection =
                new CorduroyXAConnectionFactory("corduroy:embedded:?node.partitions=4").createXAConnection()) {
            connection.start();
            XASession session = connection.createXASession();
            Queue in = session.createQueue("in");
            Queue out = session.createQueue("out");
            MessageProducer producer = session.createProducer(null);
            producer.send(in, session.createTextMessage("order"));
            MessageConsumer orders = session.createConsumer(in);
            MessageConsumer results = session.createConsumer(out);

            manager.setTransactionTimeout(1);
            manager.begin();
            manager.getTransaction().enlistResource(session.getXAResource());
            assertThatThrownBy(results::receive)
                    .as("a blocked receive")
                    .isInstanceOf(TransactionRolledBackException.class);
            assertThatThrownBy(orders::receive).isInstanceOf(TransactionRolledBackException.class);
            assertThatThrownBy(() -> producer.send(out, session.createTextMessage("late")))
                    .isInstanceOf(TransactionRolledBackException.class);
            Await.until("the manager has rolled back", () -> manager.getStatus() == Status.STATUS_ROLLEDBACK);
            assertThatThrownBy(manager::commit).isInstanceOf(RollbackException.class);

            manager.setTransactionTimeout(60);
            manager.begin();
            manager.getTransaction().enlistResource(session.getXAResource());
            producer.send(out, orders.receive());
            manager.commit();

            assertThat(results.receive().getBody(String.class)).isEqualTo("order");
            assertThat(results.receiveNoWait()).isNull();
            assertThat(orders.receiveNoWait()).isNull();
        }
    }

    private static TransactionManager manager(Path log) throws Exception {
        arjPropertyManager.getCoreEnvironmentBean().setNodeIdentifier("timeout");
        arjPropertyManager.getCoordinatorEnvironmentBean().setTransactionStatusManagerEnable(false);
        arjPropertyManager.getObjectStoreEnvironmentBean().setObjectStoreDir(log.toString());
        for (String store : List.of("communicationStore", "stateStore")) {
            BeanPopulator.getNamedInstance(ObjectStoreEnvironmentBean.class, store)
                    .setObjectStoreDir(log.toString());
        }
        return com.arjuna.ats.jta.TransactionManager.transactionManager();
    }
}

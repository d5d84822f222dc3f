package io.corduroy.faults.openwire;

import io.corduroy.harness.Await;
import jakarta.jms.Connection;
import java.lang.reflect.Field;
import org.apache.activemq.ActiveMQConnection;
import org.apache.activemq.transport.failover.FailoverTransport;

/**
 * The task with which Classic's client reconnects. It runs once more after it has connected. If that run meets a failing socket,
 * the client reconnects without clearing its consumers' buffers, and tells any broker to dead-letter the redeliveries as duplicates.
 */
final class FailoverWorker {
    private FailoverWorker() {}

    /** Waits until a new connection is ready for its first failure. */
    static void awaitIdle(Connection connection) {
        Object task =
                read(((ActiveMQConnection) connection).getTransport().narrow(FailoverTransport.class), "reconnectTask");
        Await.until("the failover worker is idle", () -> {
            synchronized (read(task, "runable")) {
                return !(boolean) read(task, "queued") && !(boolean) read(task, "iterating");
            }
        });
    }

    private static Object read(Object owner, String name) {
        try {
            Field field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of Classic's client has no field " + name, e);
        }
    }
}

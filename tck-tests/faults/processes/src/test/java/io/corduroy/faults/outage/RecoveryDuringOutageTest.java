package io.corduroy.faults.outage;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.faults.Branch;
import io.corduroy.harness.Await;
import jakarta.jms.JMSException;
import jakarta.jms.XASession;
import java.io.IOException;
import java.util.Collections;
import java.util.Enumeration;
import java.util.concurrent.FutureTask;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** XA recovery over a working connection, while the branch's own decision waits on another. */
class RecoveryDuringOutageTest extends OutageFixture {
    RecoveryDuringOutageTest() throws IOException, JMSException {}

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void recoveryDoesNotWaitForTheOtherConnection(boolean commit) throws Exception {
        XASession cutOff = sessionAt(patientUrl(proxy, "reconnectTimeoutMs=-1"));
        XAResource own = cutOff.getXAResource();
        Xid branch = new Branch(name, 1);
        own.start(branch, XAResource.TMNOFLAGS);
        cutOff.createProducer(queue).send(cutOff.createMessage());
        own.end(branch, XAResource.TMSUCCESS);
        own.prepare(branch);
        proxy.refuse();
        Thread waiting = new Thread(decision(own, branch, commit));
        waiting.start();
        Await.until("the decision waits", () -> waiting.getState() == Thread.State.TIMED_WAITING);

        XAResource recovery = sessionAt(directUrl).getXAResource();
        assertThat(recovery.recover(XAResource.TMSTARTRSCAN)).hasSize(1);
        FutureTask<?> recovered = decision(recovery, branch, commit);
        assertReturns(recovered::run);
        recovered.get();

        proxy.release();
        assertReturns(waiting::join);
        assertThat(recovery.recover(XAResource.TMSTARTRSCAN)).isEmpty();
        Enumeration<?> stored = directSession.createBrowser(queue).getEnumeration();
        assertThat(Collections.list(stored)).hasSize(commit ? 1 : 0);
    }

    private XASession sessionAt(String url) throws JMSException {
        return started(new CorduroyXAConnectionFactory(url).createXAConnection())
                .createXASession();
    }

    private static FutureTask<?> decision(XAResource resource, Xid branch, boolean commit) {
        return new FutureTask<>(() -> {
            if (commit) {
                resource.commit(branch, false);
            } else {
                resource.rollback(branch);
            }
            return branch;
        });
    }
}

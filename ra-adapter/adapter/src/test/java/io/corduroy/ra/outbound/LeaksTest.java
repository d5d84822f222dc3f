package io.corduroy.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.ra.BrokerAccess;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A context that the server takes back is a leak only if it is not closed afterwards. */
class LeaksTest {
    private final AtomicLong nowNs = new AtomicLong();
    private final PoolFigures figures = new PoolFigures("broker", new Leaks(nowNs::get));
    private final ManagedSession pooled;
    private final PooledConnectionFactory factory;

    LeaksTest() throws JMSException {
        BrokerAccess access = new BrokerAccess("corduroy:embedded:", null, null, null);
        ManagedSession session = new ManagedSession(access, access.factory(), figures);
        pooled = session;
        factory = new PooledConnectionFactory(
                new CorduroyManagedConnectionFactory(), (ignored, request) -> session.getConnection(null, request));
    }

    @AfterEach
    void close() throws Exception {
        pooled.destroy();
    }

    @Test
    void anInjectedContextIsClosedAfterItsTransactionAndIsNoLeak() {
        JMSContext injected = factory.createContext();

        pooled.cleanup();
        injected.close();
        nowNs.addAndGet(Leaks.GRACE_NS);

        assertThat(figures.getLeaksFound()).isZero();
    }

    @Test
    void aContextThatIsNeverClosedIsReportedOnce() throws Exception {
        factory.createContext();
        pooled.getConnection(null, null); // as WildFly's recovery does, which closes none

        pooled.cleanup();
        assertThat(figures.getLeaksFound()).isZero();
        nowNs.addAndGet(Leaks.GRACE_NS);

        assertThat(figures.getLeaksFound()).isEqualTo(1);
        assertThat(figures.getLeaksFound()).isEqualTo(1);
    }

    @Test
    void theSuspectsAreBounded() {
        for (int i = 0; i < Leaks.MAX_SUSPECTS + 2; i++) {
            factory.createContext();
            pooled.cleanup();
        }

        assertThat(figures.getLeaksFound()).isEqualTo(2);
    }
}

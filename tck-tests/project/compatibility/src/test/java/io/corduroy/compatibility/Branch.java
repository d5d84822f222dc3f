package io.corduroy.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSContext;
import jakarta.jms.XAJMSContext;
import java.util.function.Consumer;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** An XA branch that one client prepares and another commits. */
record Branch(String name) implements Xid {
    void prepare(Build client, String url, Consumer<JMSContext> work) throws Exception {
        try (XAJMSContext context = client.xaClient(url).createXAContext()) {
            context.getXAResource().start(this, XAResource.TMNOFLAGS);
            work.accept(context);
            context.getXAResource().end(this, XAResource.TMSUCCESS);
            context.getXAResource().prepare(this);
        }
    }

    void commit(Build client, String url) throws Exception {
        try (XAJMSContext context = client.xaClient(url).createXAContext()) {
            assertThat(context.getXAResource().recover(XAResource.TMSTARTRSCAN))
                    .extracting(Xid::getGlobalTransactionId)
                    .contains(getGlobalTransactionId());
            context.getXAResource().commit(this, false);
        }
    }

    @Override
    public int getFormatId() {
        return 1;
    }

    @Override
    public byte[] getGlobalTransactionId() {
        return name.getBytes(UTF_8);
    }

    @Override
    public byte[] getBranchQualifier() {
        return new byte[] {1};
    }
}

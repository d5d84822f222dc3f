package io.corduroy.routing;

import java.nio.charset.StandardCharsets;
import javax.transaction.xa.Xid;

/** The ID of an XA branch. */
record Branch(String name) implements Xid {
    @Override
    public int getFormatId() {
        return 1;
    }

    @Override
    public byte[] getGlobalTransactionId() {
        return name.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public byte[] getBranchQualifier() {
        return new byte[] {1};
    }
}

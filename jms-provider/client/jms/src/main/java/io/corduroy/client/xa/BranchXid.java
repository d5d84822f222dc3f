package io.corduroy.client.xa;

import io.corduroy.protocol.value.BranchId;
import javax.transaction.xa.Xid;

/** The XID of a branch that the broker has listed for recovery. */
record BranchXid(BranchId id) implements Xid {

    @Override
    public int getFormatId() {
        return id.formatId();
    }

    @Override
    public byte[] getGlobalTransactionId() {
        return id.globalTransaction();
    }

    @Override
    public byte[] getBranchQualifier() {
        return id.qualifier();
    }

    @Override
    public String toString() {
        return id.toString();
    }
}

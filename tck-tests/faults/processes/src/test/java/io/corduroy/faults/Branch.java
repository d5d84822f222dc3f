package io.corduroy.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import javax.transaction.xa.XAException;
import javax.transaction.xa.Xid;

/** The XA branch of an application's attempt at a transaction. */
public record Branch(String application, long attempt) implements Xid {

    public static Branch of(Xid recovered) {
        return new Branch(
                new String(recovered.getGlobalTransactionId(), UTF_8).replaceFirst("/.*", ""),
                Long.parseLong(new String(recovered.getBranchQualifier(), UTF_8)));
    }

    /** Any other failure leaves the outcome unknown, which no application here expects. */
    public static void requireRolledBack(XAException failure) throws XAException {
        if (failure.errorCode < XAException.XA_RBBASE || failure.errorCode > XAException.XA_RBEND) {
            throw failure;
        }
    }

    @Override
    public int getFormatId() {
        return 1;
    }

    @Override
    public byte[] getGlobalTransactionId() {
        return (application + "/" + attempt).getBytes(UTF_8);
    }

    @Override
    public byte[] getBranchQualifier() {
        return String.valueOf(attempt).getBytes(UTF_8);
    }
}

package io.corduroy.servers;

import io.corduroy.harness.Await;
import jakarta.jms.XAConnection;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** Branches that are prepared, and neither committed nor rolled back. */
final class InDoubt {

    private InDoubt() {}

    /** Of the broker and of the database, each by its two identifiers. */
    static Set<String> at(String url) throws Exception {
        Set<String> all = atBroker(url);
        javax.sql.XAConnection connection = Database.connectXa();
        try {
            add("database", connection.getXAResource(), all);
        } finally {
            connection.close();
        }
        return all;
    }

    static Set<String> atBroker(String url) throws Exception {
        Set<String> all = new HashSet<>();
        try (XAConnection connection = Brokers.clients(url).createXAConnection()) {
            add("broker", connection.createXASession().getXAResource(), all);
        }
        return all;
    }

    private static void add(String where, XAResource resource, Set<String> all) throws XAException {
        HexFormat hex = HexFormat.of();
        for (Xid xid : resource.recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN)) {
            all.add("%s %s %s"
                    .formatted(
                            where,
                            hex.formatHex(xid.getGlobalTransactionId()),
                            hex.formatHex(xid.getBranchQualifier())));
        }
    }

    /** Gives the server's recovery time to end them all, and returns what it has not ended. */
    static Set<String> afterRecovery(String url, long patienceMs) throws Exception {
        return Await.atMost(patienceMs, () -> at(url).isEmpty()) ? Set.of() : at(url);
    }
}

package io.corduroy.dropin;

import com.arjuna.ats.arjuna.common.CoreEnvironmentBeanException;
import com.arjuna.ats.arjuna.common.ObjectStoreEnvironmentBean;
import com.arjuna.ats.arjuna.common.arjPropertyManager;
import com.arjuna.common.internal.util.propertyservice.BeanPopulator;
import jakarta.transaction.TransactionManager;
import java.util.List;

/** The JVM's one transaction manager, with its log under {@code target}. */
final class Narayana {
    private static final String LOG = "target/transactions";

    private Narayana() {}

    static TransactionManager manager() {
        try {
            arjPropertyManager.getCoreEnvironmentBean().setNodeIdentifier("spring");
        } catch (CoreEnvironmentBeanException e) {
            throw new IllegalStateException(e);
        }
        arjPropertyManager.getObjectStoreEnvironmentBean().setObjectStoreDir(LOG);
        for (String store : List.of("stateStore", "communicationStore")) {
            BeanPopulator.getNamedInstance(ObjectStoreEnvironmentBean.class, store)
                    .setObjectStoreDir(LOG);
        }
        return com.arjuna.ats.jta.TransactionManager.transactionManager();
    }
}

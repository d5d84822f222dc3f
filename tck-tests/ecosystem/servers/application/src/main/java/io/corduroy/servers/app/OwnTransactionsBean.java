package io.corduroy.servers.app;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.transaction.UserTransaction;
import org.jboss.ejb3.annotation.ResourceAdapter;

/** Begins and ends transactions by itself, none of which has the message that it gets. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "own"),
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue"),
            @ActivationConfigProperty(propertyName = "acknowledgeMode", propertyValue = "Auto-acknowledge")
        })
@ResourceAdapter("corduroy-ra.rar")
@TransactionManagement(TransactionManagementType.BEAN)
public class OwnTransactionsBean implements MessageListener {

    @Resource(name = "jms/corduroy")
    private ConnectionFactory connections;

    @Resource
    private UserTransaction transaction;

    @Override
    public void onMessage(Message message) {
        try {
            transaction.begin();
            answer("undone");
            transaction.rollback();
            transaction.begin();
            answer("done");
            transaction.commit();
        } catch (Exception e) {
            throw new EJBException(e);
        }
    }

    private void answer(String text) {
        try (JMSContext context = connections.createContext()) {
            context.createProducer().send(context.createQueue("own answers"), text);
        }
    }
}

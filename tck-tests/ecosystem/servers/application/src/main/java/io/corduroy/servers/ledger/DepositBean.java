package io.corduroy.servers.ledger;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.MessageDrivenContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/** Reads the balance of a group's account without a lock, and writes it back raised by one. A marked deposit rolls back once. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "deposits"),
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue")
        })
public class DepositBean implements MessageListener {

    @Resource(lookup = "java:app/jdbc/ledger")
    private DataSource database;

    @Resource
    private MessageDrivenContext context;

    @Override
    public void onMessage(Message deposit) {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            int account = deposit.getIntProperty("JMSXGroupID");
            int balance;
            try (ResultSet row = statement.executeQuery("select balance from accounts where id = " + account)) {
                row.next();
                balance = row.getInt(1);
            }
            statement.executeUpdate("update accounts set deposits = deposits + 1, balance = " + (balance + 1)
                    + " where id = " + account);
            if (deposit.getBooleanProperty("rollsBack") && !deposit.getJMSRedelivered()) {
                context.setRollbackOnly();
            }
        } catch (JMSException | SQLException e) {
            throw new EJBException(e);
        }
    }
}

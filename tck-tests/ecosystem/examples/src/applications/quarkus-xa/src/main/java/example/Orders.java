package example;

import io.quarkus.runtime.QuarkusApplication;
import io.quarkus.runtime.annotations.QuarkusMain;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/** Sends an order, waits for its confirmation, counts the stored orders and exits. */
@QuarkusMain
public class Orders implements QuarkusApplication {

    @Inject
    ConnectionFactory factory;

    @Inject
    DataSource database;

    @Override
    public int run(String... arguments) throws JMSException, SQLException, InterruptedException {
        try (JMSContext jms = factory.createContext();
                Connection connection = database.getConnection();
                Statement sql = connection.createStatement()) {
            sql.execute("create table orders (text varchar(100))");
            jms.createProducer().send(jms.createQueue("xa.orders"), "order 1");
            JMSConsumer confirmations = jms.createConsumer(jms.createQueue("xa.confirmations"));
            System.out.println("received: " + confirmations.receive(30_000).getBody(String.class));
            // The two resources commit one after the other, so the message can arrive before the row.
            for (int attempt = 0; attempt < 300 && rows(sql) == 0; attempt++) {
                Thread.sleep(100);
            }
            System.out.println("rows: " + rows(sql));
        }
        return 0;
    }

    private static int rows(Statement sql) throws SQLException {
        try (ResultSet count = sql.executeQuery("select count(*) from orders")) {
            count.next();
            return count.getInt(1);
        }
    }
}

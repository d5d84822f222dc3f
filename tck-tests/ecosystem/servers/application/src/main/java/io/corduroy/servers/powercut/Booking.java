package io.corduroy.servers.powercut;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.sql.DataSource;

/** The two halves of a booking. */
final class Booking {

    private Booking() {}

    static void write(DataSource database, String text) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement statement = connection.prepareStatement("insert into bookings values (?)")) {
            statement.setString(1, text);
            statement.executeUpdate();
        }
    }

    static void send(ConnectionFactory connections, String text) {
        try (JMSContext context = connections.createContext()) {
            context.createProducer().send(context.createQueue("bookings"), text);
        }
    }
}

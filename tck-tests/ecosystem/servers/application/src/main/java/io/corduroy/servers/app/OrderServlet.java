package io.corduroy.servers.app;

import jakarta.annotation.Resource;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.Session;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import javax.sql.DataSource;

/** Sends orders in a transaction of its own, which it commits or rolls back as it is told. */
@WebServlet("/orders")
public class OrderServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Resource(name = "jms/corduroy")
    private transient ConnectionFactory connections;

    @Resource(name = "jdbc/orders")
    private transient DataSource database;

    @Resource
    private transient UserTransaction transaction;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        boolean commit = Boolean.parseBoolean(request.getParameter("commit"));
        String end = "ok";
        try {
            transaction.begin();
            try (Connection connection = connect(request.getParameter("user"), request.getParameter("password"))) {
                Session session = connection.createSession();
                String text = request.getParameter("text");
                session.createProducer(session.createQueue("from the web")).send(session.createTextMessage(text));
                Done.write(database, text);
            } catch (JMSSecurityException e) {
                commit = false;
                end = "refused";
            }
            if (commit) {
                transaction.commit();
            } else {
                transaction.rollback();
            }
        } catch (Exception e) {
            throw new IOException(e);
        }
        response.getWriter().print(end);
    }

    /** As the server does it, or as the application wants. */
    private Connection connect(String user, String password) throws JMSException {
        return user == null ? connections.createConnection() : connections.createConnection(user, password);
    }
}

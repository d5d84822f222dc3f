package io.corduroy.servers.app;

import jakarta.annotation.Resource;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** Allows local transactions for one request, in which it commits a job, and fails it twice. */
@WebServlet("/local")
public class LocalServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private static final String OPTION = "corduroy.allow-local-transactions";

    @Resource(name = "jms/corduroy")
    private transient ConnectionFactory connections;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        System.setProperty(OPTION, "true");
        try (Connection connection = connections.createConnection()) {
            Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
            Queue jobs = session.createQueue("local jobs");
            MessageProducer producer = session.createProducer(jobs);
            producer.send(session.createTextMessage("rolled back"));
            session.rollback();
            producer.send(session.createTextMessage("job"));
            session.commit();

            MessageConsumer consumer = session.createConsumer(jobs);
            connection.start();
            String first = consumer.receive(20_000).getBody(String.class);
            session.rollback();
            response.getWriter().print(first + ", " + consumer.receive(20_000).getBody(String.class));
        } catch (JMSException e) {
            throw new IOException(e);
        } finally {
            System.clearProperty(OPTION);
        }
    }
}

package io.corduroy.servers.app;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XAConnectionFactory;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.io.IOException;

/** Keeps an injected context and an XA session across two transactions. */
@WebServlet("/handles")
public class HandlesServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Resource(name = "jms/corduroy")
    private transient ConnectionFactory connections;

    @Inject
    private transient JMSContext injected;

    @Resource
    private transient UserTransaction transaction;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        Queue queue = injected.createQueue("handles");
        injected.createProducer().send(queue, "before");
        try (XAConnection connection = ((XAConnectionFactory) connections).createXAConnection()) {
            transaction.begin();
            Session session = connection.createXASession();
            var producer = session.createProducer(queue);
            producer.send(session.createTextMessage("committed"));
            transaction.commit();

            transaction.begin();
            producer.send(session.createTextMessage("rolled back"));
            transaction.rollback();

            producer.send(session.createTextMessage("outside"));
        } catch (Exception e) {
            throw new IOException(e);
        }
        injected.createProducer().send(queue, "after");
        response.getWriter().print("ok");
    }
}

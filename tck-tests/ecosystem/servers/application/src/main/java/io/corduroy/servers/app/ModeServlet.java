package io.corduroy.servers.app;

import jakarta.annotation.Resource;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Session;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.io.IOException;

/** Asks for a transacted session inside a transaction and then outside, and reports what it gets. */
@WebServlet("/mode")
public class ModeServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Resource(name = "jms/corduroy")
    private transient ConnectionFactory connections;

    @Resource
    private transient UserTransaction transaction;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        try {
            transaction.begin();
            String inside = send("inside");
            transaction.rollback();
            response.getWriter().print(inside + ", " + send("outside"));
        } catch (Exception e) {
            throw new IOException(e);
        }
    }

    private String send(String text) throws Exception {
        try (Connection connection = connections.createConnection()) {
            Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
            String mode = text + " transacted=" + session.getTransacted() + " mode=" + session.getAcknowledgeMode();
            session.createProducer(session.createQueue("modes")).send(session.createTextMessage(text));
            return mode;
        }
    }
}

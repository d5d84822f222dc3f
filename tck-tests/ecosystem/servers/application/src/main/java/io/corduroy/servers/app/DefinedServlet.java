package io.corduroy.servers.app;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import javax.naming.InitialContext;

/** Sends with a connection factory and to the queue that the application defines. Looked up late, since not every server has them. */
@WebServlet("/defined")
public class DefinedServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Resource
    private transient UserTransaction transaction;

    @Override
    @SuppressWarnings("BanJNDI") // the names are its own
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        try {
            ConnectionFactory connections = InitialContext.doLookup(
                    switch (String.valueOf(request.getParameter("factory"))) {
                        case "annotated" -> "java:app/jms/annotated";
                        case "immediate" -> "java:app/jms/immediate";
                        default -> "java:app/jms/defined";
                    });
            Queue queue = InitialContext.doLookup("java:app/jms/queue");
            transaction.begin();
            try (JMSContext context = connections.createContext()) {
                context.createProducer().send(queue, request.getParameter("text"));
            }
            if (Boolean.parseBoolean(request.getParameter("commit"))) {
                transaction.commit();
            } else {
                transaction.rollback();
            }
        } catch (Exception e) {
            throw new IOException(e);
        }
        response.getWriter().print("ok");
    }
}

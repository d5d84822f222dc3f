package io.corduroy.servers.app;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.io.IOException;

/** Opens a context first, and begins the transaction in which it sends with it afterwards. */
@WebServlet("/early")
public class EarlyServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Resource(name = "jms/corduroy")
    private transient ConnectionFactory connections;

    @Resource
    private transient UserTransaction transaction;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        try (JMSContext context = connections.createContext()) {
            transaction.begin();
            context.createProducer().send(context.createQueue("early"), request.getParameter("text"));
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

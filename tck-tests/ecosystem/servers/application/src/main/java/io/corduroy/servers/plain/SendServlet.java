package io.corduroy.servers.plain;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.jms.JMSConnectionFactoryDefinitions;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.JMSDestinationDefinitions;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Sends a text in a transaction, through the factory and to the destination that the request names. */
@JMSDestinationDefinitions({
    @JMSDestinationDefinition(
            name = "java:app/jms/jobs",
            interfaceName = "jakarta.jms.Queue",
            destinationName = "plain.jobs"),
    @JMSDestinationDefinition(name = "java:app/jms/unnamed", interfaceName = "jakarta.jms.Queue"),
    @JMSDestinationDefinition(
            name = "java:global/jms/notices",
            interfaceName = "jakarta.jms.Topic",
            destinationName = "plain.notices")
})
@JMSConnectionFactoryDefinitions({
    @JMSConnectionFactoryDefinition(name = "java:app/jms/annotatedFactory"),
    @JMSConnectionFactoryDefinition(name = "java:app/jms/detachedFactory", transactional = false)
})
@WebServlet("/send")
public class SendServlet extends HttpServlet {

    @Inject
    private JMSContext injected;

    @Resource
    private ConnectionFactory unmapped;

    @Resource
    private UserTransaction transaction;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        try {
            transaction.begin();
            try {
                send(request.getParameter("factory"), request.getParameter("to"), request.getParameter("text"));
            } finally {
                if (Boolean.parseBoolean(request.getParameter("commit"))) {
                    transaction.commit();
                } else {
                    transaction.rollback();
                }
            }
            response.getWriter().print("ok");
        } catch (Exception e) {
            e.printStackTrace(response.getWriter());
        }
    }

    @SuppressWarnings("BanJNDI") // the names come from the test
    private void send(String through, String to, String text) throws NamingException {
        Destination destination = InitialContext.doLookup(to);
        if (through.equals("injected")) {
            injected.createProducer().send(destination, text);
            return;
        }
        ConnectionFactory factory = through.equals("unmapped") ? unmapped : InitialContext.doLookup(through);
        try (JMSContext context = factory.createContext()) {
            context.createProducer().send(destination, text);
        }
    }
}

package io.corduroy.servers.definitions;

import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;

/** Definitions for Open Liberty, which names the resource adapter by its id in server.xml. */
@JMSConnectionFactoryDefinition(
        name = "java:app/jms/annotated",
        resourceAdapter = "corduroy",
        user = "test",
        password = "test",
        properties = "url=corduroy://127.0.0.1:19750?jmsxProperties=JMSXUserID")
@JMSConnectionFactoryDefinition(
        name = "java:app/jms/immediate",
        resourceAdapter = "corduroy",
        transactional = false,
        properties = "transactionSupportLevel=NoTransaction")
@WebServlet("/definitions")
public class LibertyDefinitions extends HttpServlet {
    private static final long serialVersionUID = 1L;
}

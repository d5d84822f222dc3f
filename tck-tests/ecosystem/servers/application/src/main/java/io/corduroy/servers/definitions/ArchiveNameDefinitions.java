package io.corduroy.servers.definitions;

import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;

/** Definitions for servers that name the resource adapter after its archive. */
@JMSConnectionFactoryDefinition(
        name = "java:app/jms/annotated",
        resourceAdapter = "corduroy-ra",
        user = "test",
        password = "test",
        properties = "url=corduroy://127.0.0.1:19750?jmsxProperties=JMSXUserID")
@JMSConnectionFactoryDefinition(
        name = "java:app/jms/immediate",
        resourceAdapter = "corduroy-ra",
        transactional = false,
        properties = "transactionSupportLevel=NoTransaction")
@WebServlet("/definitions")
public class ArchiveNameDefinitions extends HttpServlet {
    private static final long serialVersionUID = 1L;
}

package io.corduroy.servers.plain;

import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.MessageListener;

/** A bean written for GlassFish's built-in adapter. The server's descriptor binds it to its queue. */
@JMSConnectionFactoryDefinition(name = "java:app/jms/builtInFactory", resourceAdapter = "jmsra")
@JMSDestinationDefinition(
        name = "java:module/jms/bound",
        interfaceName = "jakarta.jms.Queue",
        resourceAdapter = "jmsra",
        destinationName = "plain.bound")
@MessageDriven
public class BoundBean extends Forwarder implements MessageListener {}

package io.corduroy.servers.plain;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.MessageListener;

/** A bean written for TomEE's built-in adapter. */
@JMSConnectionFactoryDefinition(name = "java:app/jms/builtInFactory", resourceAdapter = "Default JMS Resource Adapter")
@JMSDestinationDefinition(
        name = "java:app/jms/builtIn",
        interfaceName = "jakarta.jms.Queue",
        resourceAdapter = "Default JMS Resource Adapter",
        destinationName = "plain.bound")
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:app/jms/builtIn"),
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue")
        })
public class TomEeBean extends Forwarder implements MessageListener {}

package io.corduroy.servers.plain;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.MessageListener;

/** A bean written for Open Liberty's built-in adapter. The descriptor overrides that name. */
@JMSConnectionFactoryDefinition(name = "java:app/jms/builtInFactory", resourceAdapter = "wasJms")
@JMSDestinationDefinition(
        name = "java:app/jms/builtIn",
        interfaceName = "jakarta.jms.Queue",
        resourceAdapter = "wasJms",
        destinationName = "plain.bound")
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:app/jms/builtIn"),
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue")
        })
public class LibertyBean extends Forwarder implements MessageListener {}

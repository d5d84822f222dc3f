package io.corduroy.servers.plain;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.MessageListener;
import org.jboss.ejb3.annotation.ResourceAdapter;

/** A bean written for WildFly's built-in adapter, with both spellings of its name. */
@JMSConnectionFactoryDefinition(name = "java:app/jms/builtInFactory", resourceAdapter = "activemq-ra")
@JMSDestinationDefinition(
        name = "java:app/jms/builtIn",
        interfaceName = "jakarta.jms.Queue",
        resourceAdapter = "activemq-ra",
        destinationName = "plain.bound")
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destinationLookup", propertyValue = "java:app/jms/builtIn"),
            @ActivationConfigProperty(propertyName = "destinationType", propertyValue = "jakarta.jms.Queue")
        })
@ResourceAdapter("activemq-ra.rar")
public class WildFlyBean extends Forwarder implements MessageListener {}

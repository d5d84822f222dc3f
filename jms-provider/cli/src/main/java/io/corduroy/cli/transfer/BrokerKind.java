package io.corduroy.cli.transfer;

/** The brokers that messages can be migrated from, and back to. */
enum BrokerKind {
    ARTEMIS("org.apache.activemq.artemis.jms.client.", "org.apache.activemq.artemis.jms.client."),
    CLASSIC("org.apache.activemq.", "org.apache.activemq.command.");

    final String factoryClass;
    final String queueClass;
    final String topicClass;

    BrokerKind(String factoryPackage, String destinationPackage) {
        factoryClass = factoryPackage + "ActiveMQConnectionFactory";
        queueClass = destinationPackage + "ActiveMQQueue";
        topicClass = destinationPackage + "ActiveMQTopic";
    }
}

package io.corduroy.tck.container;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Creates the server's resources when an application first refers to them. Their types follow from the TCK's names. */
final class Resources {

    private static final Pattern TOPIC = Pattern.compile("TOPIC|DURABLE|^testT");
    private static final String DEFAULT_FACTORY = "jms/__defaultConnectionFactory";

    private final GlassFish server;
    private final Set<String> destinations = new HashSet<>(); // guarded by this

    Resources(GlassFish server) {
        this.server = server;
    }

    /** Creates those that annotations and the platform's default refer to. */
    void createDefaults(Shard shard) throws IOException, InterruptedException {
        for (String name :
                List.of("jms/ConnectionFactory", "jms/QueueConnectionFactory", "jms/TopicConnectionFactory")) {
            factory(name, shard);
        }
        server.run("create-connector-resource --poolname " + shard.poolOf("jms/ConnectionFactory") + " "
                + DEFAULT_FACTORY);
        for (String name : List.of("MY_QUEUE", "MY_TOPIC", "MDB_QUEUE", "MDB_QUEUE_REPLY")) {
            destination(name);
        }
    }

    /** Returns the JNDI name of the shard's factory. */
    String factory(String name, Shard shard) throws IOException, InterruptedException {
        return shard.factory(name, server);
    }

    synchronized void destination(String name) throws IOException, InterruptedException {
        if (destinations.add(name)) {
            server.run("create-admin-object --raname " + Shard.ADAPTER + " --restype jakarta.jms."
                    + (TOPIC.matcher(name).find() ? "Topic" : "Queue") + " --property Name=" + name + " " + name);
        }
    }
}

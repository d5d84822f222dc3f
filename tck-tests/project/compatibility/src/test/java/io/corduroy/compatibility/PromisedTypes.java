package io.corduroy.compatibility;

import java.util.Set;
import java.util.stream.Collectors;

/** The types that the manual tells applications to use ({@code docs/clients.md}, "Supported Java API"). */
final class PromisedTypes {
    private static final Set<String> NAMED = Set.of(
            "client.AdminConnection",
            "client.CorduroyConnectionFactory",
            "client.CorduroyConnectionListener",
            "client.CorduroyDestination",
            "client.CorduroyMigrationSetters",
            "client.CorduroyQueue",
            "client.CorduroyTokenProvider",
            "client.CorduroyTopic",
            "client.CorduroyXAConnectionFactory",
            "client.jndi.AdministeredObjects",
            "client.jndi.CorduroyInitialContextFactory",
            "junit.CorduroyExtension",
            "protocol.AdminVerb",
            "ra.AdministeredObject",
            "ra.AdministeredQueue",
            "ra.AdministeredTopic",
            "ra.BrokerProperties",
            "ra.CorduroyResourceAdapter",
            "ra.inbound.CorduroyActivationSpec",
            "ra.inbound.PeerProperties",
            "ra.outbound.CorduroyManagedConnectionFactory",
            "ra.outbound.PooledConnectionFactory",
            "ra.outbound.QueueManagedConnectionFactory",
            "ra.outbound.TopicManagedConnectionFactory",
            "server.ControlledBroker",
            "server.EmbeddedBroker",
            "server.login.LdapLoginModule",
            "spring.CorduroyAutoConfiguration",
            "spring.CorduroyProperties");

    private static final String ROOT = "io.corduroy.";

    private PromisedTypes() {}

    /** Takes a binary name, such as {@code a.Outer$Inner}. */
    static boolean contains(String type) {
        return NAMED.contains(type.split("\\$", 2)[0].substring(ROOT.length()));
    }

    /** Whether a type is ours, and not for applications. They cannot call a method that takes one. */
    static boolean isInternal(String type) {
        return type.startsWith(ROOT) && !contains(type);
    }

    static Set<String> named() {
        return NAMED.stream().map(name -> ROOT + name).collect(Collectors.toSet());
    }
}

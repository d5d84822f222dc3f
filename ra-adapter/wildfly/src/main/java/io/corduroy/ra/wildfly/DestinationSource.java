package io.corduroy.ra.wildfly;

import java.util.Objects;
import org.jboss.as.ee.resource.definition.ResourceDefinitionInjectionSource;
import org.jboss.as.naming.ImmediateManagedReference;
import org.jboss.as.naming.ManagedReferenceFactory;
import org.jboss.as.server.deployment.DeploymentPhaseContext;
import org.jboss.msc.service.ServiceBuilder;
import org.jspecify.annotations.Nullable;

/** Supplies a queue or topic of Corduroy to a JNDI binding. */
final class DestinationSource extends ResourceDefinitionInjectionSource {

    private final boolean topic;
    private final String name;

    /** With an empty name, the destination is named after its JNDI name. */
    DestinationSource(String jndiName, boolean topic, String name) {
        super(jndiName);
        this.topic = topic;
        this.name = name;
    }

    @Override
    @SuppressWarnings("deprecation") // WildFly's signature
    public void getResourceValue(
            ResolutionContext context,
            ServiceBuilder<?> binder,
            DeploymentPhaseContext phase,
            org.jboss.msc.inject.Injector<ManagedReferenceFactory> injector) {
        String onBroker = name.isEmpty() ? scope(context) + jndiName : name;
        injector.inject(() -> new ImmediateManagedReference(Adapter.destination(topic, onBroker)));
    }

    /** A prefix that keeps equal JNDI names of different applications, modules and components apart. */
    private String scope(ResolutionContext context) {
        String application = context.getApplicationName() + "_";
        String module = application + context.getModuleName() + "_";
        return switch (jndiName.substring(0, jndiName.indexOf('/') + 1)) {
            case "java:app/" -> application;
            case "java:module/" -> module;
            case "java:comp/" -> context.isCompUsesModule() ? module : module + context.getComponentName() + "_";
            default -> "";
        };
    }

    /** WildFly accepts a second definition of a JNDI name if it equals the first. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof DestinationSource source && topic == source.topic && name.equals(source.name);
    }

    @Override
    public int hashCode() {
        return Objects.hash(topic, name);
    }
}

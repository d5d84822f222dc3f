package io.corduroy.ra.wildfly;

import java.lang.reflect.Proxy;
import java.util.List;
import org.jboss.as.ee.component.InjectionSource;
import org.jboss.as.naming.ManagedReferenceFactory;
import org.jboss.as.server.deployment.DeploymentPhaseContext;
import org.jboss.as.server.deployment.DeploymentUnitProcessingException;
import org.jboss.as.server.deployment.Services;
import org.jboss.msc.service.ServiceBuilder;
import org.jspecify.annotations.Nullable;

/** Has WildFly create the pool for a connection factory definition with Corduroy's adapter. */
final class FactorySource extends InjectionSource {

    private final InjectionSource definition;

    FactorySource(InjectionSource definition) {
        this.definition = definition;
        Fields fields = Fields.of(definition);
        fields.set("resourceAdapter", Adapter.ARCHIVE);
        // WildFly fails on the nulls of a descriptor when the adapter is not its own.
        List.of("user", "password", "clientId").forEach(name -> fields.set(name, fields.text(name)));
    }

    @Override
    @SuppressWarnings("deprecation") // WildFly's signature
    public void getResourceValue(
            ResolutionContext context,
            ServiceBuilder<?> binder,
            DeploymentPhaseContext phase,
            org.jboss.msc.inject.Injector<ManagedReferenceFactory> injector)
            throws DeploymentUnitProcessingException {
        // WildFly loads the adapter's classes from the phase's deployment. Presenting the archive as that deployment
        // keeps the archive's libraries off the application's class path.
        Object archive = phase.getServiceRegistry()
                .getRequiredService(Services.deploymentUnitName(Adapter.ARCHIVE))
                .getValue();
        DeploymentPhaseContext inArchive = (DeploymentPhaseContext) Proxy.newProxyInstance(
                DeploymentPhaseContext.class.getClassLoader(),
                new Class<?>[] {DeploymentPhaseContext.class},
                (proxy, method, arguments) ->
                        method.getName().equals("getDeploymentUnit") ? archive : method.invoke(phase, arguments));
        definition.getResourceValue(context, binder, inArchive, injector);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof FactorySource source && definition.equals(source.definition);
    }

    @Override
    public int hashCode() {
        return definition.hashCode();
    }
}

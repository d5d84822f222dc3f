package io.corduroy.ra.wildfly;

import static org.jboss.as.ee.component.Attachments.EE_MODULE_DESCRIPTION;
import static org.jboss.as.server.deployment.Attachments.NEXT_PHASE_DEPS;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jboss.as.ee.component.BindingConfiguration;
import org.jboss.as.ee.component.ComponentDescription;
import org.jboss.as.ee.component.EEModuleDescription;
import org.jboss.as.ee.component.InjectionSource;
import org.jboss.as.ee.resource.definition.ResourceDefinitionInjectionSource;
import org.jboss.as.naming.deployment.ContextNames;
import org.jboss.as.server.deployment.AttachmentKey;
import org.jboss.as.server.deployment.DeploymentPhaseContext;
import org.jboss.as.server.deployment.DeploymentUnit;
import org.jboss.as.server.deployment.DeploymentUnitProcessor;
import org.jboss.dmr.ModelNode;
import org.wildfly.extension.messaging.activemq.deployment.JMSConnectionFactoryDefinitionInjectionSource;
import org.wildfly.extension.messaging.activemq.deployment.JMSDestinationDefinitionInjectionSource;
import org.wildfly.extension.messaging.activemq.deployment.MessagingAttachments;

/** Moves to Corduroy a deployment's beans, and what it defines in annotations, descriptors and {@code *-jms.xml} files. */
final class Definitions implements DeploymentUnitProcessor {

    @Override
    public void deploy(DeploymentPhaseContext phase) {
        EEModuleDescription module = phase.getDeploymentUnit().getAttachment(EE_MODULE_DESCRIPTION);
        if (module == null) {
            return;
        }
        UnaryOperator<BindingConfiguration> move = binding -> moved(binding, phase);
        module.getBindingConfigurations().replaceAll(move);
        module.getClassDescriptions()
                .forEach(type -> type.getBindingConfigurations().replaceAll(move));
        for (ComponentDescription bean : module.getComponentDescriptions()) {
            bean.getBindingConfigurations().replaceAll(move);
            assign(bean, phase);
        }

        for (Object file : takeJmsXml(phase.getDeploymentUnit())) {
            bind(Fields.of(file).get("queues", List.class), false, module);
            bind(Fields.of(file).get("topics", List.class), true, module);
        }
    }

    /** WildFly has merged {@code @ResourceAdapter} and {@code jboss-ejb3.xml} into the description by now. */
    private static void assign(ComponentDescription bean, DeploymentPhaseContext phase) {
        Fields description = Fields.of(bean);
        if (bean.getClass().getSimpleName().equals("MessageDrivenComponentDescription")
                && Adapter.serves(description.text("resourceAdapterName"), phase.getServiceRegistry())) {
            description.set("resourceAdapterName", Adapter.ARCHIVE);
        }
    }

    private static BindingConfiguration moved(BindingConfiguration binding, DeploymentPhaseContext phase) {
        InjectionSource source = binding.getSource();
        Fields definition = Fields.of(source);
        if (source instanceof JMSConnectionFactoryDefinitionInjectionSource
                && Adapter.serves(definition.text("resourceAdapter"), phase.getServiceRegistry())) {
            phase.addToAttachmentList(
                    NEXT_PHASE_DEPS,
                    ContextNames.bindInfoFor(Adapter.POOLED_FACTORY).getBinderServiceName());
            return new BindingConfiguration(binding.getName(), new FactorySource(source));
        }
        if (source instanceof JMSDestinationDefinitionInjectionSource
                && Adapter.serves(definition.text("resourceAdapter"), phase.getServiceRegistry())) {
            return new BindingConfiguration(binding.getName(), destination(binding.getName(), source));
        }
        return binding;
    }

    private static DestinationSource destination(String jndiName, InjectionSource source) {
        Fields definition = Fields.of(source);
        Map<?, ?> properties = new Fields(ResourceDefinitionInjectionSource.class, source).get("properties", Map.class);
        if (properties.containsKey("selector")) {
            throw hasSelector(jndiName);
        }
        // Without this extension only the adapter's properties name the destination, so they take precedence.
        String name = properties.entrySet().stream()
                .filter(property -> String.valueOf(property.getKey()).matches("(?i)(destination|queue|topic)?name"))
                .map(property -> String.valueOf(property.getValue()))
                .findFirst()
                .orElse(definition.text("destinationName"));
        return new DestinationSource(jndiName, definition.text("interfaceName").endsWith(".Topic"), name);
    }

    /** Removes the parsed files from the deployment, so that WildFly does not look for its own broker. */
    private static List<?> takeJmsXml(DeploymentUnit deployment) {
        AttachmentKey<?> key = new Fields(MessagingAttachments.class, null).get("PARSE_RESULT", AttachmentKey.class);
        return deployment.removeAttachment(key) instanceof List<?> files ? files : List.of();
    }

    private static void bind(List<?> destinations, boolean topic, EEModuleDescription module) {
        for (Object destination : destinations) {
            String name = Fields.of(destination).text("name");
            ModelNode attributes =
                    Fields.of(destination).get("destination", ModelNode.class).resolve();
            if (attributes.hasDefined("selector")) {
                throw hasSelector(name);
            }
            for (ModelNode entry : attributes.get("entries").asListOrEmpty()) {
                String jndiName = entry.asString().replaceFirst("^(?!java:)/?", "java:/");
                module.getBindingConfigurations()
                        .add(new BindingConfiguration(jndiName, new DestinationSource(jndiName, topic, name)));
            }
        }
    }

    private static IllegalArgumentException hasSelector(String queue) {
        return new IllegalArgumentException("the definition of " + queue
                + " has a selector, which a Corduroy queue cannot have; set the selector on its consumers");
    }
}

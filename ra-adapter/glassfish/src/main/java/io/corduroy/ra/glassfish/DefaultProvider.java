package io.corduroy.ra.glassfish;

import com.sun.enterprise.deployment.Application;
import com.sun.enterprise.deployment.BundleDescriptor;
import com.sun.enterprise.deployment.EjbBundleDescriptor;
import com.sun.enterprise.deployment.EjbMessageBeanDescriptor;
import com.sun.enterprise.deployment.EnvironmentProperty;
import com.sun.enterprise.deployment.JMSConnectionFactoryDefinitionDescriptor;
import com.sun.enterprise.deployment.JMSDestinationDefinitionDescriptor;
import com.sun.enterprise.deployment.JndiNameEnvironment;
import com.sun.enterprise.deployment.NamedDescriptor;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.glassfish.deployment.common.JavaEEResourceType;
import org.glassfish.internal.deployment.ApplicationLifecycleInterceptor;
import org.glassfish.internal.deployment.ExtendedDeploymentContext;
import org.jspecify.annotations.Nullable;

/**
 * Assigns to Corduroy the message-driven beans and resource definitions that name no adapter, or the built-in one. All
 * domains of an installation load the module, so it acts only where the system property
 * {@code corduroy.default-provider} is true.
 */
public final class DefaultProvider implements ApplicationLifecycleInterceptor {

    private static final String ADAPTER = "corduroy-ra";
    private static final String TRANSACTION_SUPPORT = "org.glassfish.connector-connection-pool.transaction-support";

    /** Called by the server. */
    public DefaultProvider() {}

    @Override
    public void before(ExtendedDeploymentContext.Phase phase, ExtendedDeploymentContext deployment) {
        if (phase != ExtendedDeploymentContext.Phase.PREPARE || !Boolean.getBoolean("corduroy.default-provider")) {
            return;
        }
        Application application = deployment.getModuleMetaData(Application.class);
        if (application == null) {
            return;
        }
        for (JndiNameEnvironment part : parts(application)) {
            part.getResourceDescriptors(JavaEEResourceType.JMSDD)
                    .forEach(each -> assignDestination((JMSDestinationDefinitionDescriptor) each, application));
            part.getResourceDescriptors(JavaEEResourceType.JMSCFDD)
                    .forEach(each -> assignFactory((JMSConnectionFactoryDefinitionDescriptor) each));
            if (part instanceof EjbMessageBeanDescriptor bean) {
                assignBean(bean);
            }
        }
    }

    @Override
    public void after(ExtendedDeploymentContext.Phase phase, ExtendedDeploymentContext deployment) {}

    /** Everything in a module that can define resources. */
    private static List<JndiNameEnvironment> parts(BundleDescriptor module) {
        List<JndiNameEnvironment> parts = new ArrayList<>(module.getManagedBeans());
        if (module instanceof JndiNameEnvironment itself) {
            parts.add(itself);
        }
        if (module instanceof Application application) {
            application.getBundleDescriptors().forEach(each -> parts.addAll(parts(each)));
        } else if (module instanceof EjbBundleDescriptor beans) {
            parts.addAll(beans.getEjbs());
            parts.addAll(beans.getInterceptors());
        } else {
            module.getExtensionsDescriptors(EjbBundleDescriptor.class).forEach(each -> parts.addAll(parts(each)));
        }
        return parts;
    }

    private static void assignDestination(JMSDestinationDefinitionDescriptor destination, Application application) {
        if (!isDefault(destination.getResourceAdapter())) {
            return;
        }
        destination.setResourceAdapter(ADAPTER);
        destination.setClassName(null);
        if (isUnset(destination.getDestinationName())
                && destination.getProperties().stringPropertyNames().stream().noneMatch("Name"::equalsIgnoreCase)) {
            String jndiName = destination.getName();
            destination.setDestinationName(
                    jndiName.startsWith("java:global/") ? jndiName : application.getAppName() + "_" + jndiName);
        }
    }

    private static void assignFactory(JMSConnectionFactoryDefinitionDescriptor factory) {
        if (!isDefault(factory.getResourceAdapter())) {
            return;
        }
        factory.setResourceAdapter(ADAPTER);
        // GlassFish reads only this property, and not the attribute "transactional".
        if (factory.isTransactional()) {
            factory.getProperties().putIfAbsent(TRANSACTION_SUPPORT, "XATransaction");
        } else {
            factory.addProperty(TRANSACTION_SUPPORT, "NoTransaction");
        }
    }

    private static void assignBean(EjbMessageBeanDescriptor bean) {
        if (!isDefault(bean.getResourceAdapterMid())
                || !String.valueOf(bean.getMessageListenerType()).matches("(jakarta|javax)\\.jms\\.MessageListener")) {
            return;
        }
        bean.setResourceAdapterMid(ADAPTER);
        // The server passes mappedName, or jndi-name in glassfish-ejb-jar.xml, only to its built-in adapter.
        String jndiName = jndiName(bean);
        boolean hasDestination = Stream.concat(
                        bean.getActivationConfigProperties().stream(),
                        bean.getRuntimeActivationConfigProperties().stream())
                .anyMatch(property -> property.getName().matches("(?i)destination(Lookup)?"));
        if (!hasDestination && !jndiName.isEmpty()) {
            bean.putRuntimeActivationConfigProperty(new EnvironmentProperty("destinationLookup", jndiName, null));
        }
    }

    /** The method's return type differs between GlassFish and Payara. */
    private static String jndiName(NamedDescriptor bean) {
        try {
            return Objects.toString(
                    NamedDescriptor.class.getMethod("getJndiName").invoke(bean), "");
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read the JNDI name of the bean " + bean.getName(), e);
        }
    }

    private static boolean isDefault(@Nullable String adapter) {
        return isUnset(adapter) || "jmsra".equals(adapter);
    }

    private static boolean isUnset(@Nullable String value) {
        return value == null || value.isEmpty();
    }
}

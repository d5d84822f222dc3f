package io.corduroy.ra.wildfly;

import java.util.List;
import org.jboss.as.controller.AbstractBoottimeAddStepHandler;
import org.jboss.as.controller.Extension;
import org.jboss.as.controller.ExtensionContext;
import org.jboss.as.controller.ModelVersion;
import org.jboss.as.controller.OperationContext;
import org.jboss.as.controller.PathAddress;
import org.jboss.as.controller.PathElement;
import org.jboss.as.controller.ReloadRequiredRemoveStepHandler;
import org.jboss.as.controller.SimpleResourceDefinition;
import org.jboss.as.controller.SubsystemRegistration;
import org.jboss.as.controller.descriptions.NonResolvingResourceDescriptionResolver;
import org.jboss.as.controller.operations.common.GenericSubsystemDescribeHandler;
import org.jboss.as.controller.operations.common.Util;
import org.jboss.as.controller.parsing.ExtensionParsingContext;
import org.jboss.as.controller.parsing.ParseUtils;
import org.jboss.as.server.AbstractDeploymentChainStep;
import org.jboss.as.server.DeploymentProcessorTarget;
import org.jboss.as.server.deployment.Phase;
import org.jboss.dmr.ModelNode;
import org.jboss.staxmapper.XMLElementReader;

/** The subsystem {@code corduroy}. It has no settings, and adds one step to every deployment. */
public final class CorduroyExtension implements Extension {

    private static final String NAME = "corduroy";
    private static final String NAMESPACE = "urn:corduroy:wildfly:1.0";
    private static final PathElement PATH = PathElement.pathElement("subsystem", NAME);
    /** WildFly has read all definitions by then, and binds them in the next phase. */
    private static final int AFTER_DEFINITIONS = Phase.POST_MODULE_RESOURCE_DEF_XML_JMS_CONNECTION_FACTORY + 0x80;

    /** Called by WildFly. */
    public CorduroyExtension() {}

    @Override
    public void initialize(ExtensionContext context) {
        SubsystemRegistration subsystem = context.registerSubsystem(NAME, ModelVersion.create(1));
        subsystem
                .registerSubsystemModel(new SimpleResourceDefinition(
                        new SimpleResourceDefinition.Parameters(PATH, NonResolvingResourceDescriptionResolver.INSTANCE)
                                .setAddHandler(new Add())
                                .setRemoveHandler(ReloadRequiredRemoveStepHandler.INSTANCE)))
                .registerOperationHandler(
                        GenericSubsystemDescribeHandler.DEFINITION, GenericSubsystemDescribeHandler.INSTANCE);
        subsystem.registerXMLElementWriter((writer, model) -> model.startSubsystemElement(NAMESPACE, true));
    }

    @Override
    public void initializeParsers(ExtensionParsingContext context) {
        XMLElementReader<List<ModelNode>> parser = (reader, operations) -> {
            ParseUtils.requireNoAttributes(reader);
            ParseUtils.requireNoContent(reader);
            operations.add(Util.createAddOperation(PathAddress.pathAddress(PATH)));
        };
        context.setSubsystemXmlMapping(NAME, NAMESPACE, () -> parser);
    }

    private static final class Add extends AbstractBoottimeAddStepHandler {
        @Override
        protected void performBoottime(OperationContext context, ModelNode operation, ModelNode model) {
            context.addStep(
                    new AbstractDeploymentChainStep() {
                        @Override
                        protected void execute(DeploymentProcessorTarget chain) {
                            chain.addDeploymentProcessor(NAME, Phase.POST_MODULE, AFTER_DEFINITIONS, new Definitions());
                        }
                    },
                    OperationContext.Stage.RUNTIME);
        }
    }
}

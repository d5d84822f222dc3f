package io.corduroy.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** Who may know whom: jms-provider → cluster → log-engine, never back, never sideways between client and broker. */
@AnalyzeClasses(packages = "io.corduroy", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("slow")
class DirectionsTest {

    @ArchTest
    static final ArchRule logEngineDependsOnNoModule = classes()
            .that()
            .resideInAPackage("io.corduroy.log..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage("io.corduroy.log..", "java..", "org.slf4j..", "org.jspecify..");

    @ArchTest
    static final ArchRule transportKnowsNoMessage = noClasses()
            .that()
            .resideInAPackage("io.corduroy.transport..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.corduroy.protocol..",
                    "io.corduroy.broker..",
                    "io.corduroy.client..",
                    "io.corduroy.server..",
                    "io.corduroy.log..",
                    "jakarta.jms..");

    @ArchTest
    static final ArchRule replicationKnowsLogsAndFrames = classes()
            .that()
            .resideInAPackage("io.corduroy.replication..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "io.corduroy.replication..",
                    "io.corduroy.log..",
                    "io.corduroy.transport..",
                    "java..",
                    "org.slf4j..",
                    "org.jspecify..");

    @ArchTest
    static final ArchRule metadataKnowsReplicasAndLogs = classes()
            .that()
            .resideInAPackage("io.corduroy.metadata..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "io.corduroy.metadata..",
                    "io.corduroy.replication",
                    "io.corduroy.log..",
                    "java..",
                    "org.slf4j..",
                    "org.jspecify..");

    @ArchTest
    static final ArchRule selectorIsALanguageAndNothingElse = classes()
            .that()
            .resideInAPackage("io.corduroy.selector..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage("io.corduroy.selector..", "java..", "org.jspecify..");

    @ArchTest
    static final ArchRule protocolKnowsTransportOnly = noClasses()
            .that()
            .resideInAPackage("io.corduroy.protocol..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.corduroy.broker..", "io.corduroy.client..", "io.corduroy.server..", "io.corduroy.log..");

    @ArchTest
    static final ArchRule brokerDoesNotKnowItsProcess = noClasses()
            .that()
            .resideInAPackage("io.corduroy.broker..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.corduroy.client..", "io.corduroy.server..", "io.corduroy.transport..", "io.corduroy.cli..");

    @ArchTest
    static final ArchRule clientDoesNotKnowTheServer = noClasses()
            .that()
            .resideInAPackage("io.corduroy.client..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.corduroy.broker..", "io.corduroy.server..", "io.corduroy.log..", "io.corduroy.selector..");

    @ArchTest
    static final ArchRule serverDoesNotKnowTheClient = noClasses()
            .that()
            .resideInAPackage("io.corduroy.server..")
            .should()
            .dependOnClassesThat(JavaClass.Predicates.resideInAnyPackage("io.corduroy.client..", "io.corduroy.cli..")
                    .and(JavaClass.Predicates.resideOutsideOfPackage("io.corduroy.client.engine..")));

    /** One in the server, and one in an application's process. */
    @ArchTest
    static final ArchRule theHeapHasOneOwner = noClasses()
            .that()
            .resideOutsideOfPackage("io.corduroy.server.heap")
            .and()
            .doNotHaveFullyQualifiedName("io.corduroy.client.large.BodySpace")
            .should()
            .callMethod(Runtime.class, "maxMemory");

    @ArchTest
    static final ArchRule onlyAdaptersKnowTheGateway = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "io.corduroy.gateway..",
                    "io.corduroy.openwire..",
                    "io.corduroy.amqp..",
                    "io.corduroy.stomp..",
                    "io.corduroy.artemis..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.corduroy.gateway..");

    @ArchTest
    static final ArchRule gatewayKnowsNoAdapterAndNoBroker = noClasses()
            .that()
            .resideInAPackage("io.corduroy.gateway..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.corduroy.openwire..",
                    "io.corduroy.amqp..",
                    "io.corduroy.stomp..",
                    "io.corduroy.artemis..",
                    "io.corduroy.kafka..",
                    "io.corduroy.broker..",
                    "io.corduroy.log..");

    @ArchTest
    static final ArchRule adaptersNeverUseTheEngine = noClasses()
            .that()
            .resideInAnyPackage(
                    "io.corduroy.openwire..", "io.corduroy.amqp..", "io.corduroy.stomp..", "io.corduroy.artemis..")
            .should()
            .dependOnClassesThat()
            .haveNameMatching(".*\\.(ClientEngine|EngineCalls|EngineHost|UserLinks)");

    @ArchTest
    static final ArchRule jakartaJmsIsTheClients = noClasses()
            .that()
            .resideOutsideOfPackages("io.corduroy.client..", "io.corduroy.cli..", "io.corduroy.ra..")
            .and()
            .resideInAnyPackage(
                    "io.corduroy.log..",
                    "io.corduroy.transport..",
                    "io.corduroy.protocol..",
                    "io.corduroy.selector..",
                    "io.corduroy.broker..",
                    "io.corduroy.server..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("jakarta.jms..");

    @ArchTest
    static final ArchRule nettyIsTransports = noClasses()
            .that()
            .resideOutsideOfPackages("io.corduroy.transport..", "io.corduroy.http.transport..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.netty..");

    @ArchTest
    static final ArchRule theClientKeepsAppendersOffItsLoops = noClasses()
            .that()
            .resideInAnyPackage("io.corduroy.client..", "io.corduroy.transport..", "io.corduroy.protocol..")
            .and()
            .doNotHaveFullyQualifiedName("io.corduroy.transport.loop.Log")
            .should()
            .dependOnClassesThat()
            .haveFullyQualifiedName("org.slf4j.LoggerFactory");

    @ArchTest
    static final ArchRule jgroupsIsMemberships = noClasses()
            .that()
            .resideOutsideOfPackage("io.corduroy.membership..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.jgroups..");

    @ArchTest
    static final ArchRule nimbusIsTheLogins = noClasses()
            .that()
            .resideOutsideOfPackage("io.corduroy.server.login")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("com.nimbusds..");

    /** An application may bring an old Commons IO, so only the command, which has its own, uses more of it. */
    @ArchTest
    static final ArchRule commonsIoOnlyReadsText = noClasses()
            .that()
            .resideOutsideOfPackages("io.corduroy.transport.text", "io.corduroy.cli..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.apache.commons.io..");

    @ArchTest
    static final ArchRule picocliIsTheCommandLines = noClasses()
            .that()
            .resideOutsideOfPackage("io.corduroy.cli..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("picocli..");
}

package io.corduroy.servers;

import io.corduroy.servers.app.OrderBean;
import io.corduroy.servers.definitions.ArchiveNameDefinitions;
import io.corduroy.servers.definitions.LibertyDefinitions;
import java.util.List;
import java.util.stream.Collectors;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** The same archive for each server. */
final class Application {

    /** The application has names of its own for what it uses; where that is found, each server says differently. */
    private static final String WEB_XML = """
            <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="6.0">
                <context-param>
                    <param-name>build</param-name>
                    <param-value>%5$s</param-value>
                </context-param>
                <resource-ref>
                    <res-ref-name>jms/corduroy</res-ref-name>
                    <res-type>jakarta.jms.ConnectionFactory</res-type>
                    <lookup-name>%1$s</lookup-name>
                </resource-ref>
                <resource-ref>
                    <res-ref-name>jdbc/orders</res-ref-name>
                    <res-type>javax.sql.DataSource</res-type>
                    <lookup-name>%2$s</lookup-name>
                </resource-ref>
                <administered-object>
                    <name>java:app/jms/queue</name>
                    <interface-name>jakarta.jms.Queue</interface-name>
                    <class-name>io.corduroy.ra.AdministeredQueue</class-name>
                    <resource-adapter>%3$s</resource-adapter>
                    <property><name>destinationName</name><value>defined</value></property>
                </administered-object>
                <connection-factory>
                    <name>java:app/jms/defined</name>
                    <interface-name>jakarta.jms.ConnectionFactory</interface-name>
                    <resource-adapter>%3$s</resource-adapter>
                    <transaction-support>XATransaction</transaction-support>
                    <property><name>url</name><value>corduroy://127.0.0.1:%4$s</value></property>
                </connection-factory>
            </web-app>
            """;

    /** GlassFish asks here which resource adapter serves a bean; WildFly has an annotation, Open Liberty its server.xml. */
    private static final String FOR_GLASSFISH = """
            <!DOCTYPE glassfish-ejb-jar PUBLIC "-//GlassFish.org//DTD GlassFish Application Server 3.1 EJB 3.1//EN"
                "http://glassfish.org/dtds/glassfish-ejb-jar_3_1-1.dtd">
            <glassfish-ejb-jar><enterprise-beans>%s</enterprise-beans></glassfish-ejb-jar>
            """;

    private static final String BEAN_FOR_GLASSFISH = """
            <ejb>
                <ejb-name>%s</ejb-name>
                <mdb-resource-adapter><resource-adapter-mid>corduroy-ra</resource-adapter-mid></mdb-resource-adapter>
            </ejb>
            """;

    /** WildFly makes what the application defines from classes that the application sees. */
    private static final String FOR_WILDFLY = """
            Manifest-Version: 1.0
            Dependencies: deployment.corduroy-ra.rar
            """;

    /** A system property with the {@code longestPauseMs} of the bean for orders. */
    static final String BACK_OFF = "orders.back-off-ms";

    private static final String EJB_JAR_XML = """
            <ejb-jar xmlns="http://xmlns.jcp.org/xml/ns/javaee" version="3.2"><enterprise-beans><message-driven>
                <ejb-name>OrderBean</ejb-name>
                <activation-config><activation-config-property>
                    <activation-config-property-name>longestPauseMs</activation-config-property-name>
                    <activation-config-property-value>%s</activation-config-property-value>
                </activation-config-property></activation-config>
            </message-driven></enterprise-beans></ejb-jar>
            """;

    private Application() {}

    /** @param build what the servlet of calls says of it */
    static WebArchive archive(String build) {
        WebArchive archive = ShrinkWrap.create(WebArchive.class, "orders.war")
                .addPackage(OrderBean.class.getPackage())
                .addClasses(definitions())
                .addAsWebInfResource(new StringAsset("<beans bean-discovery-mode=\"all\"/>"), "beans.xml")
                .addAsWebInfResource(new StringAsset(forGlassfish()), "glassfish-ejb-jar.xml")
                .addAsWebInfResource(
                        new StringAsset(EJB_JAR_XML.formatted(System.getProperty(BACK_OFF, "0"))), "ejb-jar.xml")
                .setManifest(new StringAsset(FOR_WILDFLY))
                .setWebXML(new StringAsset(WEB_XML.formatted(
                        System.getProperty("connection.factory"),
                        System.getProperty("data.source"),
                        System.getProperty("resource.adapter"),
                        System.getProperty("broker.port"),
                        build)));
        return JavaEe8.adapt(archive);
    }

    private static Class<?>[] definitions() {
        return switch (System.getProperty("resource.adapter")) {
            case "none" -> new Class<?>[0];
            case "corduroy" -> new Class<?>[] {LibertyDefinitions.class};
            default -> new Class<?>[] {ArchiveNameDefinitions.class};
        };
    }

    private static String forGlassfish() {
        return FOR_GLASSFISH.formatted(
                List.of("OrderBean", "NewsBean", "ArchiveBean", "AuditBean", "LooseBean", "OwnTransactionsBean")
                        .stream()
                        .map(BEAN_FOR_GLASSFISH::formatted)
                        .collect(Collectors.joining()));
    }
}

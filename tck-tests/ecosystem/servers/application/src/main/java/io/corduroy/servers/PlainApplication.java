package io.corduroy.servers;

import io.corduroy.servers.plain.BoundBean;
import io.corduroy.servers.plain.LibertyBean;
import io.corduroy.servers.plain.SendServlet;
import io.corduroy.servers.plain.TomEeBean;
import io.corduroy.servers.plain.WildFlyBean;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** The archive of an application that relies on the server's default provider. */
final class PlainApplication {

    private static final String WEB_XML = """
            <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="5.0">
                <jms-connection-factory>
                    <name>java:app/jms/describedFactory</name>
                    %1$s
                </jms-connection-factory>
                <jms-destination>
                    <name>java:app/jms/described</name>
                    <interface-name>jakarta.jms.Queue</interface-name>
                    %1$s
                    <destination-name>plain.described</destination-name>
                </jms-destination>
                %2$s
            </web-app>
            """;

    private static final String LIBERTY_ADAPTER = "<resource-adapter>corduroy</resource-adapter>";

    /** Open Liberty's default adapter is a constant, so the manual has a descriptor complete each annotation. */
    private static final String LIBERTY_OVERRIDES = """
            <jms-connection-factory><name>java:app/jms/annotatedFactory</name>%1$s</jms-connection-factory>
            <jms-connection-factory>
                <name>java:app/jms/detachedFactory</name>%1$s
                <property><name>transactionSupportLevel</name><value>NoTransaction</value></property>
            </jms-connection-factory>
            <jms-destination><name>java:app/jms/jobs</name>%1$s</jms-destination>
            <jms-destination><name>java:global/jms/notices</name>%1$s</jms-destination>
            <jms-destination><name>java:app/jms/unnamed</name>%1$s</jms-destination>
            <jms-destination><name>java:app/jms/builtIn</name>%1$s</jms-destination>
            <jms-connection-factory><name>java:app/jms/builtInFactory</name>%1$s</jms-connection-factory>
            """.formatted(LIBERTY_ADAPTER);

    /** WildFly reads this for its built-in broker, and other servers ignore it. */
    private static final String JMS_XML = """
            <messaging-deployment xmlns="urn:jboss:messaging-activemq-deployment:1.0">
                <server><jms-destinations>
                    <jms-queue name="plain.deployed"><entry name="queue/deployed"/></jms-queue>
                </jms-destinations></server>
            </messaging-deployment>
            """;

    /** TomEE's parser drops the definitions in web.xml, whatever the provider. Other servers ignore this file. */
    private static final String RESOURCES_XML = """
            <resources>
                <Resource id="app/jms/describedFactory" jndi="app/jms/describedFactory" type="jakarta.jms.ConnectionFactory"/>
                <Resource id="app/jms/described" jndi="app/jms/described" type="Queue">destination = plain.described</Resource>
            </resources>
            """;

    private static final String GLASSFISH_XML = """
            <!DOCTYPE glassfish-ejb-jar PUBLIC "-//GlassFish.org//DTD GlassFish Application Server 3.1 EJB 3.1//EN"
                "http://glassfish.org/dtds/glassfish-ejb-jar_3_1-1.dtd">
            <glassfish-ejb-jar><enterprise-beans>
                <ejb><ejb-name>BoundBean</ejb-name><jndi-name>java:module/jms/bound</jndi-name></ejb>
            </enterprise-beans></glassfish-ejb-jar>
            """;

    private PlainApplication() {}

    static WebArchive archive() {
        String webXml = System.getProperty("server.kind").equals("liberty")
                ? WEB_XML.formatted(LIBERTY_ADAPTER, LIBERTY_OVERRIDES)
                : WEB_XML.formatted("", "");
        WebArchive archive = ShrinkWrap.create(WebArchive.class, "plain.war")
                .addPackage(SendServlet.class.getPackage())
                .addAsWebInfResource(new StringAsset("<beans bean-discovery-mode=\"all\"/>"), "beans.xml")
                .addAsWebInfResource(new StringAsset(JMS_XML), "plain-jms.xml")
                .addAsWebInfResource(new StringAsset(RESOURCES_XML), "resources.xml")
                .setWebXML(new StringAsset(webXml));
        archive.deleteClasses(BoundBean.class, WildFlyBean.class, TomEeBean.class, LibertyBean.class);
        switch (System.getProperty("server.kind")) {
            case "wildfly" -> archive.addClass(WildFlyBean.class);
            case "liberty" -> archive.addClass(LibertyBean.class);
            case "tomee" -> archive.addClass(TomEeBean.class);
            default ->
                archive.addClass(BoundBean.class)
                        .addAsWebInfResource(new StringAsset(GLASSFISH_XML), "glassfish-ejb-jar.xml");
        }
        return JavaEe8.adapt(archive);
    }
}

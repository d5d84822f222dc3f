<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.corduroy</groupId>
        <artifactId>corduroy-tck-tests</artifactId>
        <version>${revision}</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>
    <artifactId>corduroy-servers</artifactId>
    <packaging>pom</packaging>
    <name>Corduroy: on application servers</name>
    <description>The resource adapter and one application, deployed on the servers that people use.</description>

    <modules>
        <module>application</module>
    </modules>

    <properties>
        <arquillian.version>1.10.0.Final</arquillian.version>
        <derby.version>10.14.2.0</derby.version>
        <!-- Fixed, since the servers' configurations have them; nobody else listens there. -->
        <broker.port>19750</broker.port>
        <broker.url>corduroy://127.0.0.1:19750,127.0.0.1:19751,127.0.0.1:19752?reconnectTimeoutMs=10000</broker.url>
        <broker.user>server</broker.user>
        <broker.password>secret</broker.password>
        <database.port>19527</database.port>
        <!-- PowerCutTest runs on the servers that name their data source for PostgreSQL. -->
        <bookings.source/>
        <bookings.port>19528</bookings.port>
        <!-- -Pfull runs these, on WildFly; with -Pservers there is everything. -->
        <tests>**/KilledBrokerTest.java</tests>
        <kills>3</kills>
        <redeployments>5</redeployments>
        <!-- What the application's resources refer to, and how the server is started again after a kill: see ServerProcess. -->
        <connection.factory>jms/corduroy</connection.factory>
        <data.source>jdbc/orders</data.source>
        <!-- As the server calls it, for what the application defines itself. -->
        <resource.adapter>corduroy-ra</resource.adapter>
        <!-- Whether the server itself lets go of an application that is undeployed. -->
        <server.forgets>true</server.forgets>
        <!-- The profile "javax" changes these, and runs the same tests on a server of Java EE 8. -->
        <server.javax>false</server.javax>
        <jms.package>jakarta.jms</jms.package>
        <archive.suffix/>
        <setup.sources>${project.basedir}/../../../../ra-adapter/setup</setup.sources>
        <!-- Each module assembles its part of the distribution's folder "ra" here, and sets its server up from it. -->
        <ra.directory>${project.build.directory}/ra</ra.directory>
    </properties>

    <dependencyManagement>
        <dependencies>
            <dependency>
                <groupId>org.jboss.arquillian</groupId>
                <artifactId>arquillian-bom</artifactId>
                <version>${arquillian.version}</version>
                <type>pom</type>
                <scope>import</scope>
            </dependency>
            <dependency>
                <groupId>io.corduroy</groupId>
                <artifactId>corduroy-servers-application</artifactId>
                <version>${project.version}</version>
            </dependency>
            <dependency>
                <groupId>io.corduroy</groupId>
                <artifactId>corduroy-ra-archive</artifactId>
                <version>${project.version}</version>
                <type>rar</type>
            </dependency>
            <dependency>
                <groupId>io.corduroy</groupId>
                <artifactId>corduroy-ra-archive-javax</artifactId>
                <version>${project.version}</version>
                <type>rar</type>
                <exclusions>
                    <exclusion>
                        <groupId>*</groupId>
                        <artifactId>*</artifactId>
                    </exclusion>
                </exclusions>
            </dependency>
        </dependencies>
    </dependencyManagement>

    <build>
        <pluginManagement>
            <plugins>
                <plugin>
                    <groupId>org.apache.maven.plugins</groupId>
                    <artifactId>maven-surefire-plugin</artifactId>
                    <configuration>
                        <dependenciesToScan>
                            <dependency>io.corduroy:corduroy-servers-application</dependency>
                        </dependenciesToScan>
                        <includes>
                            <include>**/ApplicationServerTest.java</include>
                            <include>**/DefaultProviderTest.java</include>
                            <include>${tests}</include>
                        </includes>
                        <!-- Each class has the server for itself. -->
                        <reuseForks>false</reuseForks>
                        <!-- Brokers are started with this class path. -->
                        <useManifestOnlyJar>false</useManifestOnlyJar>
                        <environmentVariables>
                            <JAVA_TOOL_OPTIONS>-XX:TieredStopAtLevel=1</JAVA_TOOL_OPTIONS>
                            <!-- GlassFish's default of one minute is too short on a busy machine. -->
                            <AS_START_TIMEOUT>600000</AS_START_TIMEOUT>
                            <AS_STOP_TIMEOUT>600000</AS_STOP_TIMEOUT>
                        </environmentVariables>
                        <systemPropertyVariables>
                            <kills>${kills}</kills>
                            <redeployments>${redeployments}</redeployments>
                            <broker.port>${broker.port}</broker.port>
                            <broker.url>${broker.url}</broker.url>
                            <broker.user>${broker.user}</broker.user>
                            <broker.password>${broker.password}</broker.password>
                            <database.port>${database.port}</database.port>
                            <bookings.source>${bookings.source}</bookings.source>
                            <bookings.port>${bookings.port}</bookings.port>
                            <connection.factory>${connection.factory}</connection.factory>
                            <data.source>${data.source}</data.source>
                            <resource.adapter>${resource.adapter}</resource.adapter>
                            <server.forgets>${server.forgets}</server.forgets>
                            <server.kind>${server.kind}</server.kind>
                            <server.javax>${server.javax}</server.javax>
                            <server.home>${server.home}</server.home>
                            <server.command>${server.command}</server.command>
                            <server.deployments>${server.deployments}</server.deployments>
                            <server.transactions>${server.transactions}</server.transactions>
                            <server.url>${server.url}</server.url>
                            <work.dir>${project.build.directory}</work.dir>
                        </systemPropertyVariables>
                    </configuration>
                </plugin>
            </plugins>
        </pluginManagement>
    </build>

    <profiles>
        <profile>
            <id>full</id>
            <modules>
                <module>wildfly</module>
            </modules>
        </profile>
        <profile>
            <id>servers</id>
            <properties>
                <skipTests>false</skipTests>
                <tests>**/*Test.java</tests>
            </properties>
            <modules>
                <module>wildfly</module>
                <module>liberty</module>
                <module>glassfish</module>
                <module>tomee</module>
            </modules>
        </profile>
        <profile>
            <!-- mvn -T1 -Pservers,javax …: on WildFly 26, Open Liberty with Java EE 8 features, Payara 5 and TomEE 8. -->
            <id>javax</id>
            <properties>
                <server.javax>true</server.javax>
                <jms.package>javax.jms</jms.package>
                <archive.suffix>-javax</archive.suffix>
            </properties>
        </profile>
    </profiles>
</project>

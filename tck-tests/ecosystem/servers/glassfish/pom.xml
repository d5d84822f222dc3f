<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.corduroy</groupId>
        <artifactId>corduroy-servers</artifactId>
        <version>${revision}</version>
    </parent>
    <artifactId>corduroy-servers-glassfish</artifactId>
    <name>Corduroy: on GlassFish</name>

    <properties>
        <server.kind>glassfish</server.kind>
        <distribution.group>org.glassfish.main.distributions</distribution.group>
        <distribution>glassfish</distribution>
        <distribution.version>${glassfish.version}</distribution.version>
        <!-- GlassFish has a driver of its own. -->
        <driver.directory>${project.build.directory}/server</driver.directory>
        <glassfish-arquillian.version>2.1.0</glassfish-arquillian.version>
        <bookings.source>jdbc/bookings</bookings.source>
        <!-- GlassFish takes many ports, from this one on. -->
        <port.base>19200</port.base>
        <jms.port>19276</jms.port>
        <http.port>19280</http.port>
        <admin.port>19248</admin.port>
        <!-- The only one there is, so that Arquillian's container, which cannot stop one by name, finds it. -->
        <domain>domain1</domain>
        <server.home>${project.build.directory}/glassfish7</server.home>
        <server.domain>${server.home}/glassfish/domains/${domain}</server.domain>
        <server.deployments>${server.domain}/autodeploy</server.deployments>
        <server.transactions>${server.domain}/logs/server/tx</server.transactions>
        <!-- A listener of each DeployCommand stays in its EventsImpl. -->
        <server.forgets>false</server.forgets>
        <server.url>http://127.0.0.1:${http.port}</server.url>
        <server.command>${server.home}/bin/asadmin start-domain --verbose ${domain}</server.command>
        <maven.install.skip>true</maven.install.skip>
    </properties>

    <dependencies>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-servers-application</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-ra-archive${archive.suffix}</artifactId>
            <type>rar</type>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-ra-glassfish</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>ee.omnifish.arquillian</groupId>
            <artifactId>arquillian-glassfish-server-managed</artifactId>
            <version>${glassfish-arquillian.version}</version>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <testResources>
            <testResource>
                <directory>src/test/resources</directory>
                <filtering>true</filtering>
            </testResource>
        </testResources>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <id>server</id>
                        <phase>generate-test-resources</phase>
                        <goals>
                            <goal>unpack</goal>
                        </goals>
                        <configuration>
                            <artifactItems>
                                <artifactItem>
                                    <groupId>${distribution.group}</groupId>
                                    <artifactId>${distribution}</artifactId>
                                    <version>${distribution.version}</version>
                                    <type>zip</type>
                                </artifactItem>
                            </artifactItems>
                            <outputDirectory>${project.build.directory}</outputDirectory>
                        </configuration>
                    </execution>
                    <execution>
                        <id>what-it-needs</id>
                        <phase>process-test-resources</phase>
                        <goals>
                            <goal>copy</goal>
                        </goals>
                        <configuration>
                            <artifactItems>
                                <artifactItem>
                                    <groupId>io.corduroy</groupId>
                                    <artifactId>corduroy-ra-archive${archive.suffix}</artifactId>
                                    <version>${project.version}</version>
                                    <type>rar</type>
                                    <outputDirectory>${ra.directory}</outputDirectory>
                                    <destFileName>corduroy-ra${archive.suffix}.rar</destFileName>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>io.corduroy</groupId>
                                    <artifactId>corduroy-ra-glassfish</artifactId>
                                    <version>${project.version}</version>
                                    <outputDirectory>${ra.directory}</outputDirectory>
                                    <destFileName>corduroy-glassfish.jar</destFileName>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>org.postgresql</groupId>
                                    <artifactId>postgresql</artifactId>
                                    <version>${postgresql.version}</version>
                                    <outputDirectory>${server.home}/glassfish/lib</outputDirectory>
                                    <destFileName>postgresql.jar</destFileName>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>org.apache.derby</groupId>
                                    <artifactId>derbyclient</artifactId>
                                    <version>${derby.version}</version>
                                    <outputDirectory>${driver.directory}</outputDirectory>
                                </artifactItem>
                            </artifactItems>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-resources-plugin</artifactId>
                <executions>
                    <execution>
                        <id>configuration</id>
                        <phase>process-test-resources</phase>
                        <goals>
                            <goal>copy-resources</goal>
                        </goals>
                        <configuration>
                            <outputDirectory>${project.build.directory}/server</outputDirectory>
                            <overwrite>true</overwrite>
                            <resources>
                                <resource>
                                    <directory>src/server</directory>
                                    <filtering>true</filtering>
                                </resource>
                            </resources>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-antrun-plugin</artifactId>
                <executions>
                    <execution>
                        <id>domain</id>
                        <phase>process-test-resources</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target>
                                <macrodef name="asadmin">
                                    <text name="arguments"/>
                                    <sequential>
                                        <exec executable="${server.home}/bin/asadmin" failonerror="true">
                                            <env key="JAVA_TOOL_OPTIONS" value="-XX:TieredStopAtLevel=1"/>
                                            <env key="AS_START_TIMEOUT" value="600000"/>
                                            <env key="AS_STOP_TIMEOUT" value="600000"/>
                                            <arg line="--port ${admin.port} @{arguments}"/>
                                        </exec>
                                    </sequential>
                                </macrodef>
                                <delete dir="${server.domain}"/>
                                <asadmin>create-domain --nopassword --portbase ${port.base} ${domain}</asadmin>
                                <!-- Loopback only. Without a jms-host of its own, the built-in broker's port binds every interface. -->
                                <replace file="${server.domain}/config/domain.xml">
                                    <replacefilter token="0.0.0.0" value="127.0.0.1"/>
                                    <replacefilter token="&lt;jmx-connector " value="&lt;jmx-connector enabled='false' "/>
                                    <replacefilter token="&lt;network-listener port=" value="&lt;network-listener address='127.0.0.1' port="/>
                                    <!-- Payara would open a data grid, and report its start to its vendor. -->
                                    <replacefilter token="&lt;hazelcast-config-specific-configuration"
                                            value="&lt;phone-home-runtime-configuration enabled='false'/>&lt;hazelcast-config-specific-configuration enabled='false'"/>
                                </replace>
                                <replaceregexp file="${server.domain}/config/domain.xml" match="&lt;connector-service "
                                        replace="&lt;jms-service type='EMBEDDED' default-jms-host='default_JMS_host'>&lt;jms-host name='default_JMS_host' host='127.0.0.1' port='${jms.port}'/>&lt;/jms-service>\0"/>
                                <asadmin>start-domain ${domain}</asadmin>
                                <copy file="${setup.sources}/glassfish.sh" todir="${ra.directory}"/>
                                <exec executable="sh" failonerror="true">
                                    <env key="JAVA_TOOL_OPTIONS" value="-XX:TieredStopAtLevel=1"/>
                                    <arg line="${ra.directory}/glassfish.sh ${server.home} ${broker.url} --port ${admin.port}"/>
                                </exec>
                                <asadmin>multimode --file ${project.build.directory}/server/setup.asadmin</asadmin>
                                <asadmin>stop-domain ${domain}</asadmin>
                            </target>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <!-- mvn -T1 -Pservers,payara …: on Payara, which is configured as GlassFish is. -->
            <id>payara</id>
            <properties>
                <distribution.group>fish.payara.distributions</distribution.group>
                <distribution>payara</distribution>
                <distribution.version>6.2025.9</distribution.version>
                <server.home>${project.build.directory}/payara6</server.home>
                <driver.directory>${server.home}/glassfish/lib</driver.directory>
            </properties>
        </profile>
        <profile>
            <id>javax</id>
            <properties>
                <distribution.group>fish.payara.distributions</distribution.group>
                <distribution>payara</distribution>
                <distribution.version>${payara-javax.version}</distribution.version>
                <server.home>${project.build.directory}/payara5</server.home>
                <driver.directory>${server.home}/glassfish/lib</driver.directory>
            </properties>
        </profile>
    </profiles>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.corduroy</groupId>
        <artifactId>corduroy-servers</artifactId>
        <version>${revision}</version>
    </parent>
    <artifactId>corduroy-servers-wildfly</artifactId>
    <name>Corduroy: on WildFly</name>

    <properties>
        <server.kind>wildfly</server.kind>
        <wildfly-arquillian.version>5.1.0.Final</wildfly-arquillian.version>
        <connection.factory>java:/jms/corduroy</connection.factory>
        <data.source>java:/jdbc/orders</data.source>
        <bookings.source>java:/jdbc/bookings</bookings.source>
        <port.offset>11000</port.offset>
        <management.port>20990</management.port>
        <server.home>${project.build.directory}/wildfly-${wildfly.version}</server.home>
        <server.deployments>${server.home}/standalone/deployments</server.deployments>
        <server.transactions>${server.home}/standalone/data/tx-object-store</server.transactions>
        <server.url>http://127.0.0.1:19080</server.url>
        <!-- Recovery looks every two minutes by default. -->
        <recovery.options>-Djboss.tx.node.id=orders -Dcom.arjuna.ats.arjuna.recovery.periodicRecoveryPeriod=5 -Dcom.arjuna.ats.arjuna.recovery.recoveryBackoffPeriod=2</recovery.options>
        <server.options>-Djboss.socket.binding.port-offset=${port.offset} -Dcorduroy.user=${broker.user} -Dcorduroy.password=${broker.password} ${recovery.options}</server.options>
        <server.command>${server.home}/bin/standalone.sh -c standalone-full.xml ${server.options}</server.command>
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
            <artifactId>corduroy-ra-wildfly</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>org.wildfly.arquillian</groupId>
            <artifactId>wildfly-arquillian-container-managed</artifactId>
            <version>${wildfly-arquillian.version}</version>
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
                                    <groupId>org.wildfly</groupId>
                                    <artifactId>wildfly-dist</artifactId>
                                    <version>${wildfly.version}</version>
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
                                    <artifactId>corduroy-ra-wildfly</artifactId>
                                    <version>${project.version}</version>
                                    <outputDirectory>${ra.directory}</outputDirectory>
                                    <destFileName>corduroy-wildfly.jar</destFileName>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>org.postgresql</groupId>
                                    <artifactId>postgresql</artifactId>
                                    <version>${postgresql.version}</version>
                                    <outputDirectory>${server.deployments}</outputDirectory>
                                    <destFileName>postgresql.jar</destFileName>
                                </artifactItem>
                                <artifactItem>
                                    <groupId>org.apache.derby</groupId>
                                    <artifactId>derbyclient</artifactId>
                                    <version>${derby.version}</version>
                                    <outputDirectory>${server.deployments}</outputDirectory>
                                    <destFileName>derbyclient.jar</destFileName>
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
                            <outputDirectory>${server.deployments}</outputDirectory>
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
                        <id>setup</id>
                        <phase>test-compile</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target>
                                <concat destfile="${ra.directory}/setup.cli">
                                    <file file="${setup.sources}/wildfly.cli"/>
                                    <file file="${project.basedir}/src/test/queues.cli"/>
                                </concat>
                                <exec executable="${server.home}/bin/jboss-cli.sh" dir="${ra.directory}" failonerror="true">
                                    <env key="JAVA_TOOL_OPTIONS" value="-XX:TieredStopAtLevel=1"/>
                                    <arg line="--file=setup.cli -Durl=${broker.url} -Darchive=corduroy-ra${archive.suffix}.rar"/>
                                </exec>
                            </target>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <id>javax</id>
            <properties>
                <wildfly.version>${wildfly-javax.version}</wildfly.version>
            </properties>
        </profile>
    </profiles>
</project>

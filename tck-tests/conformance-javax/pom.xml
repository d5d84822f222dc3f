<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.corduroy</groupId>
        <artifactId>corduroy-tck-tests</artifactId>
        <version>${revision}</version>
    </parent>
    <artifactId>corduroy-conformance-javax</artifactId>

    <name>Corduroy: conformance of the client for javax.jms</name>
    <description>The tests of conformance, transformed as the client is, and messages between the two.</description>

    <properties>
        <conformance.providers>CorduroyOverTcp</conformance.providers>
        <!-- By default the specification's sections and the exchange with jakarta.jms run; -Pfull repeats all the others too. -->
        <conformance.left.out>io/corduroy/conformance/*Test.class</conformance.left.out>
    </properties>

    <dependencies>
        <!-- Version 2 of it is javax.jms; here, since the parent decides otherwise. -->
        <dependency>
            <groupId>jakarta.jms</groupId>
            <artifactId>jakarta.jms-api</artifactId>
            <version>${javax.jms-api.version}</version>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-client-javax</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-server</artifactId>
            <scope>test</scope>
        </dependency>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-harness</artifactId>
            <scope>test</scope>
        </dependency>
        <!-- Only for the order of the build: its tests are taken from its folder. -->
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-conformance</artifactId>
            <version>${project.version}</version>
            <scope>test</scope>
            <exclusions>
                <exclusion>
                    <groupId>*</groupId>
                    <artifactId>*</artifactId>
                </exclusion>
            </exclusions>
        </dependency>
        <dependency>
            <groupId>ch.qos.logback</groupId>
            <artifactId>logback-classic</artifactId>
            <scope>test</scope>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <!-- The interface of the other side, which is not on this module's class path. -->
                        <id>jakarta-interface</id>
                        <phase>process-test-resources</phase>
                        <goals>
                            <goal>copy</goal>
                        </goals>
                        <configuration>
                            <artifactItems>
                                <artifactItem>
                                    <groupId>jakarta.jms</groupId>
                                    <artifactId>jakarta.jms-api</artifactId>
                                    <version>${jms-api.version}</version>
                                </artifactItem>
                            </artifactItems>
                            <outputDirectory>${project.build.directory}/jakarta</outputDirectory>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-resources-plugin</artifactId>
                <executions>
                    <execution>
                        <id>take-tests</id>
                        <phase>process-test-classes</phase>
                        <goals>
                            <goal>copy-resources</goal>
                        </goals>
                        <configuration>
                            <outputDirectory>${project.build.testOutputDirectory}</outputDirectory>
                            <overwrite>true</overwrite>
                            <resources>
                                <resource>
                                    <directory>${project.basedir}/../conformance/target/test-classes</directory>
                                    <excludes>
                                        <!-- Starts the command line in a process of its own, which needs the other client. -->
                                        <exclude>**/RestartAfterKillTest.class</exclude>
                                        <!-- Reads sources. -->
                                        <exclude>**/SectionsTableTest*.class</exclude>
                                    </excludes>
                                </resource>
                            </resources>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.eclipse.transformer</groupId>
                <artifactId>transformer-maven-plugin</artifactId>
                <executions>
                    <execution>
                        <id>to-javax</id>
                        <phase>process-test-classes</phase>
                        <goals>
                            <goal>transform</goal>
                        </goals>
                        <configuration>
                            <skip>${maven.test.skip}</skip>
                            <transformDirectory>${project.build.testOutputDirectory}</transformDirectory>
                            <rules>
                                <renames>
                                    <rename>../../jms-provider/client-javax/to-javax.properties</rename>
                                </renames>
                            </rules>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-surefire-plugin</artifactId>
                <configuration>
                    <excludes>
                        <exclude>**/*$*</exclude>
                        <exclude>${conformance.left.out}</exclude>
                    </excludes>
                    <systemPropertyVariables>
                        <conformance.providers>${conformance.providers}</conformance.providers>
                        <jakarta.interface>${project.build.directory}/jakarta/jakarta.jms-api-${jms-api.version}.jar</jakarta.interface>
                        <jakarta.client>${project.basedir}/../../jms-provider/client/target/classes</jakarta.client>
                        <jakarta.tests>${project.basedir}/../conformance/target/test-classes</jakarta.tests>
                    </systemPropertyVariables>
                </configuration>
            </plugin>
        </plugins>
    </build>

    <profiles>
        <profile>
            <id>full</id>
            <properties>
                <conformance.providers>EmbeddedCorduroy,CorduroyOverTcp</conformance.providers>
                <conformance.left.out>nothing</conformance.left.out>
            </properties>
        </profile>
    </profiles>
</project>

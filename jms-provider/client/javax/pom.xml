<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.corduroy</groupId>
        <artifactId>corduroy-jms-provider</artifactId>
        <version>${revision}</version>
        <relativePath>../../pom.xml</relativePath>
    </parent>
    <artifactId>corduroy-client-javax</artifactId>

    <name>Corduroy: client for javax.jms 2.0</name>
    <description>The classes of corduroy-client with another name for the interface that they implement; see decisions/0001.</description>

    <properties>
        <module.name>io.corduroy.client.javax</module.name>
        <renamed.sources>${project.build.directory}/renamed-sources</renamed.sources>
    </properties>

    <dependencies>
        <!-- Whose classes are transformed; not for who uses the result. -->
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-client</artifactId>
            <scope>provided</scope>
        </dependency>
        <!-- It brings the transport. Declared here, that would put our Netty ahead of the application's; see the transport's decisions/0001. -->
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-client-engine</artifactId>
        </dependency>
        <!-- Version 2 of it is javax.jms. -->
        <dependency>
            <groupId>jakarta.jms</groupId>
            <artifactId>jakarta.jms-api</artifactId>
            <version>${javax.jms-api.version}</version>
        </dependency>
        <dependency>
            <groupId>org.slf4j</groupId>
            <artifactId>slf4j-api</artifactId>
        </dependency>
        <dependency>
            <groupId>at.yawk.lz4</groupId>
            <artifactId>lz4-java</artifactId>
        </dependency>
        <!-- For compression=zstd only: 6 MB of native code that others need not ship; see the client's decisions/0014. -->
        <dependency>
            <groupId>com.github.luben</groupId>
            <artifactId>zstd-jni</artifactId>
            <optional>true</optional>
        </dependency>
    </dependencies>

    <build>
        <plugins>
            <plugin>
                <groupId>org.moditect</groupId>
                <artifactId>moditect-maven-plugin</artifactId>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-resources-plugin</artifactId>
                <executions>
                    <execution>
                        <id>take-classes</id>
                        <phase>process-classes</phase>
                        <goals>
                            <goal>copy-resources</goal>
                        </goals>
                        <configuration>
                            <outputDirectory>${project.build.outputDirectory}</outputDirectory>
                            <overwrite>true</overwrite>
                            <resources>
                                <resource>
                                    <directory>${project.basedir}/../jms/target/classes</directory>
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
                        <goals>
                            <goal>transform</goal>
                        </goals>
                        <configuration>
                            <rules>
                                <renames>
                                    <rename>to-javax.properties</rename>
                                </renames>
                            </rules>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <!-- The client's sources with the same renaming, for the source and Javadoc jars. -->
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-antrun-plugin</artifactId>
                <executions>
                    <execution>
                        <id>sources</id>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <skip>${maven.source.skip}</skip>
                            <target>
                                <delete dir="${renamed.sources}"/>
                                <copy todir="${renamed.sources}">
                                    <fileset dir="${project.basedir}/../jms/src/main/java"/>
                                </copy>
                                <replace dir="${renamed.sources}" token="jakarta.jms" value="javax.jms" encoding="UTF-8"/>
                            </target>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-jar-plugin</artifactId>
                <executions>
                    <execution>
                        <id>sources</id>
                        <goals>
                            <goal>jar</goal>
                        </goals>
                        <configuration>
                            <classesDirectory>${renamed.sources}</classesDirectory>
                            <classifier>sources</classifier>
                            <skipIfEmpty>true</skipIfEmpty>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-javadoc-plugin</artifactId>
                <configuration>
                    <sourcepath>${renamed.sources}</sourcepath>
                </configuration>
            </plugin>
        </plugins>
    </build>
</project>

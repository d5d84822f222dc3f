<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
    <modelVersion>4.0.0</modelVersion>
    <parent>
        <groupId>io.corduroy</groupId>
        <artifactId>corduroy-jms-provider</artifactId>
        <version>${revision}</version>
    </parent>
    <artifactId>corduroy-distribution</artifactId>
    <packaging>pom</packaging>
    <name>Corduroy: distribution</name>

    <dependencies>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-cli</artifactId>
        </dependency>
        <!-- For the build order and the list of libraries; the assembly takes the files from their folders. -->
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-ra-archive</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
        </dependency>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-ra-archive-javax</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
        </dependency>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-ra-wildfly</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
        </dependency>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-ra-glassfish</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
        </dependency>
        <dependency>
            <groupId>io.corduroy</groupId>
            <artifactId>corduroy-ra-tomee</artifactId>
            <version>${project.version}</version>
            <type>pom</type>
        </dependency>
        <!-- The sources of the Javadoc refer to these. -->
        <dependency>
            <groupId>jakarta.resource</groupId>
            <artifactId>jakarta.resource-api</artifactId>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>jakarta.transaction</groupId>
            <artifactId>jakarta.transaction-api</artifactId>
            <scope>provided</scope>
        </dependency>
        <dependency>
            <groupId>org.junit.jupiter</groupId>
            <artifactId>junit-jupiter-api</artifactId>
            <scope>provided</scope>
        </dependency>
    </dependencies>

    <build>
        <finalName>corduroy-${project.version}</finalName>
        <plugins>
            <plugin>
                <!-- Writes the SBOM too, because the CycloneDX plugin does not run in an offline build. -->
                <groupId>org.codehaus.mojo</groupId>
                <artifactId>license-maven-plugin</artifactId>
                <configuration>
                    <acceptPomPackaging>true</acceptPomPackaging>
                    <excludedScopes>test,provided</excludedScopes>
                    <outputDirectory>${project.build.directory}/legal</outputDirectory>
                    <failOnMissing>true</failOnMissing>
                    <force>true</force>
                </configuration>
                <executions>
                    <execution>
                        <id>third-party</id>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>add-third-party</goal>
                        </goals>
                        <configuration>
                            <fileTemplate>${project.basedir}/src/main/assembly/third-party.ftl</fileTemplate>
                            <thirdPartyFilename>THIRD-PARTY.txt</thirdPartyFilename>
                        </configuration>
                    </execution>
                    <execution>
                        <id>sbom</id>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>add-third-party</goal>
                        </goals>
                        <configuration>
                            <fileTemplate>${project.basedir}/src/main/assembly/sbom.ftl</fileTemplate>
                            <thirdPartyFilename>sbom.cdx.json</thirdPartyFilename>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-dependency-plugin</artifactId>
                <executions>
                    <execution>
                        <id>licence-texts</id>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>unpack-dependencies</goal>
                        </goals>
                        <configuration>
                            <includeScope>runtime</includeScope>
                            <excludeGroupIds>io.corduroy</excludeGroupIds>
                            <includes>**/LICENSE*,**/NOTICE*,**/*-LICENSE,**/*-NOTICE,META-INF/license/**</includes>
                            <excludes>**/*.class</excludes>
                            <useSubDirectoryPerArtifact>true</useSubDirectoryPerArtifact>
                            <outputDirectory>${project.build.directory}/legal/licenses</outputDirectory>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <!-- The archive has no sources, so its copy of the manual names their files instead of linking to them. -->
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-antrun-plugin</artifactId>
                <executions>
                    <execution>
                        <id>manual</id>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <target>
                                <delete dir="${project.build.directory}/manual"/>
                                <copy todir="${project.build.directory}/manual">
                                    <fileset dir="${project.basedir}/../.." includes="README.md,docs/**"/>
                                </copy>
                                <replaceregexp flags="g" encoding="UTF-8"
                                               match="\[([^\[\]]*)\]\((?:\.\./)*((?:benchmarks|cluster|jms-provider|log-engine|ra-adapter|tck-tests)/[^)#]*)[^)]*\)"
                                               replace="\1 (`\2` in the sources)">
                                    <fileset dir="${project.build.directory}/manual" includes="**/*.md"/>
                                </replaceregexp>
                            </target>
                        </configuration>
                    </execution>
                    <execution>
                        <!-- One run for the supported types of all modules. The sources have no such page, so only the archive's manual links to it. -->
                        <id>api</id>
                        <phase>prepare-package</phase>
                        <goals>
                            <goal>run</goal>
                        </goals>
                        <configuration>
                            <skip>${quick}</skip>
                            <target>
                                <javadoc destdir="${project.build.directory}/manual/docs/api" classpathref="maven.compile.classpath"
                                         windowtitle="Corduroy ${project.version}" encoding="UTF-8" locale="en"
                                         noindex="true" nohelp="true" failonerror="true">
                                    <arg line="-quiet -notimestamp -Xdoclint:none -J-XX:TieredStopAtLevel=1"/>
                                    <fileset dir="${project.basedir}/..">
                                        <include name="client/jms/src/main/java/io/corduroy/client/*.java"/>
                                        <include name="client/jms/src/main/java/io/corduroy/client/jndi/*.java"/>
                                        <include name="protocol/src/main/java/io/corduroy/protocol/AdminVerb.java"/>
                                        <include name="protocol/src/main/java/io/corduroy/protocol/DestinationName.java"/>
                                        <include name="server/src/main/java/io/corduroy/server/*Broker.java"/>
                                        <include name="server/src/main/java/io/corduroy/server/login/LdapLoginModule.java"/>
                                        <include name="junit/src/main/java/io/corduroy/junit/*.java"/>
                                    </fileset>
                                    <fileset dir="${project.basedir}/../../ra-adapter/adapter/src/main/java/io/corduroy/ra">
                                        <include name="Administered*.java"/>
                                        <include name="BrokerProperties.java"/>
                                        <include name="CorduroyResourceAdapter.java"/>
                                        <include name="inbound/CorduroyActivationSpec.java"/>
                                        <include name="outbound/*ConnectionFactory.java"/>
                                    </fileset>
                                </javadoc>
                                <replace file="${project.build.directory}/manual/docs/clients.md" encoding="UTF-8" failOnNoReplacements="true"
                                         token="`docs/api/index.html`" value="[`docs/api/index.html`](api/index.html)"/>
                            </target>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
            <plugin>
                <groupId>org.apache.maven.plugins</groupId>
                <artifactId>maven-assembly-plugin</artifactId>
                <executions>
                    <execution>
                        <phase>package</phase>
                        <goals>
                            <goal>single</goal>
                        </goals>
                        <configuration>
                            <descriptors>
                                <descriptor>src/main/assembly/archive.xml</descriptor>
                            </descriptors>
                            <appendAssemblyId>false</appendAssemblyId>
                            <recompressZippedFiles>false</recompressZippedFiles>
                            <tarLongFileMode>posix</tarLongFileMode>
                            <overrideUid>0</overrideUid>
                            <overrideGid>0</overrideGid>
                            <overrideUserName>root</overrideUserName>
                            <overrideGroupName>root</overrideGroupName>
                        </configuration>
                    </execution>
                </executions>
            </plugin>
        </plugins>
    </build>
</project>

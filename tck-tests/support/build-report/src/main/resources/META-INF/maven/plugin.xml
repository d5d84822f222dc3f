<?xml version="1.0" encoding="UTF-8"?>
<plugin>
    <groupId>@project.groupId@</groupId>
    <artifactId>@project.artifactId@</artifactId>
    <version>@project.version@</version>
    <goalPrefix>build-report</goalPrefix>
    <mojos>
        <mojo>
            <goal>start</goal>
            <implementation>io.corduroy.buildreport.StartMojo</implementation>
            <language>java</language>
            <instantiationStrategy>per-lookup</instantiationStrategy>
            <threadSafe>true</threadSafe>
            <parameters>
                <parameter>
                    <name>session</name>
                    <type>org.apache.maven.execution.MavenSession</type>
                    <required>true</required>
                    <editable>false</editable>
                </parameter>
            </parameters>
            <configuration>
                <session implementation="org.apache.maven.execution.MavenSession" default-value="${session}"/>
            </configuration>
        </mojo>
    </mojos>
</plugin>

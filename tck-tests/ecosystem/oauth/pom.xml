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
    <artifactId>corduroy-oauth-tests</artifactId>
    <name>Corduroy: tests of OAuth</name>
    <properties>
        <!-- The provider's dependencies do not converge. -->
        <enforcer.skip>true</enforcer.skip>
        <maven.install.skip>true</maven.install.skip>
    </properties>
    <dependencies>
    <dependency>
      <groupId>io.corduroy</groupId>
      <artifactId>corduroy-cli</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.corduroy</groupId>
      <artifactId>corduroy-harness</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.corduroy</groupId>
      <artifactId>corduroy-ra</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.corduroy</groupId>
      <artifactId>corduroy-spring-boot-starter</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>jakarta.resource</groupId>
      <artifactId>jakarta.resource-api</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>no.nav.security</groupId>
      <artifactId>mock-oauth2-server</artifactId>
      <version>${mock-oauth2-server.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- Kafka's login handler needs it, and kafka-clients does not declare it. -->
    <dependency>
      <groupId>org.bitbucket.b_c</groupId>
      <artifactId>jose4j</artifactId>
      <version>${jose4j.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>

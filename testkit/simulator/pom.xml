<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.synod</groupId>
    <artifactId>synod-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>synod-simulator</artifactId>
  <name>Synod testkit: simulator and oracles</name>
  <description>Runs a state machine in a simulated cluster with faults, and replays each failure.</description>
  <properties>
    <module.name>io.synod.simulator</module.name>
    <test.forks>${test.forks.long}</test.forks>
    <test.optimizer>${test.optimizer.long}</test.optimizer>
  </properties>
  <dependencies>
    <dependency><groupId>io.synod</groupId><artifactId>synod-api</artifactId></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-core</artifactId></dependency>
    <!-- Diagrams show its source. -->
    <dependency><groupId>io.synod</groupId><artifactId>synod-figures</artifactId></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-linearizability</artifactId></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-typed</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>com.google.inject</groupId><artifactId>guice</artifactId></dependency>
    <!-- Guice asks for an old one. -->
    <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.agrona</groupId><artifactId>agrona</artifactId></dependency>
    <dependency><groupId>com.google.jimfs</groupId><artifactId>jimfs</artifactId></dependency>
    <dependency><groupId>org.mozilla</groupId><artifactId>rhino</artifactId></dependency>
  </dependencies>
</project>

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
  <artifactId>synod-testkit</artifactId>
  <name>Synod testkit: contract tests of plugins</name>
  <description>Contract tests for plugins, and the simulator.</description>
  <properties>
    <module.name>io.synod.testkit</module.name>
    <test.optimizer>${test.optimizer.long}</test.optimizer>
  </properties>
  <dependencies>
    <dependency><groupId>io.synod</groupId><artifactId>synod-api</artifactId></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-core</artifactId></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-simulator</artifactId></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-test-cluster</artifactId></dependency>
    <dependency><groupId>com.google.inject</groupId><artifactId>guice</artifactId></dependency>
    <dependency><groupId>org.agrona</groupId><artifactId>agrona</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-fakes</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>

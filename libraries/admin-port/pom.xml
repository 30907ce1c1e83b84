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
  <groupId>io.synod.modules</groupId>
  <artifactId>synod-admin-port</artifactId>
  <name>Synod admin port</name>
  <properties>
    <!-- A part of synod-admin, and of the key-value server. -->
    <maven.install.skip>true</maven.install.skip>
  </properties>
  <dependencies>
    <dependency><groupId>io.synod</groupId><artifactId>synod-runtime</artifactId></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-metrics</artifactId></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-transport-pipeline</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-base</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-fakes</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>

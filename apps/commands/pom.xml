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
  <artifactId>synod-commands</artifactId>
  <name>Synod commands for operators</name>
  <properties>
    <!-- A part of the server's jar. It is built first, so it cannot use the server. -->
    <maven.install.skip>true</maven.install.skip>
  </properties>
  <dependencies>
    <dependency><groupId>io.synod</groupId><artifactId>synod</artifactId></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-typed</artifactId></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-storage-disk</artifactId></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-admin-port</artifactId></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
  </dependencies>
</project>

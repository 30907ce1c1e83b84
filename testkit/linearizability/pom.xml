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
  <artifactId>synod-linearizability</artifactId>
  <name>Synod testkit: linearizability checker</name>
  <description>Checks whether a history of operations is linearizable.</description>
  <properties>
    <module.name>io.synod.linearizability</module.name>
  </properties>
  <dependencies>
    <!-- For the mark of internal types only, so users of the checker do not receive it. -->
    <dependency><groupId>io.synod</groupId><artifactId>synod-api</artifactId><optional>true</optional></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
  </dependencies>
</project>

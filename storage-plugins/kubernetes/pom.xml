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
  <artifactId>synod-storage-kubernetes</artifactId>
  <name>Synod storage: kubernetes</name>
  <description>A witness in a ConfigMap of Kubernetes.</description>
  <properties>
    <module.name>io.synod.storage.kubernetes</module.name>
  </properties>
  <dependencies>
    <dependency><groupId>io.synod</groupId><artifactId>synod-api</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-test-servers</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>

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
  <artifactId>synod-storage-jdbc</artifactId>
  <name>Synod storage: jdbc</name>
  <description>SQL databases as acceptors.</description>
  <properties>
    <module.name>io.synod.storage.jdbc</module.name>
  </properties>
  <dependencies>
    <dependency><groupId>io.synod</groupId><artifactId>synod-api</artifactId></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod</artifactId></dependency>
    <!-- The drivers are found by URL; each application adds that of its own database. -->
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-test-servers</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>

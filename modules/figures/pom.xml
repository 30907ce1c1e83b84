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
  <artifactId>synod-figures</artifactId>
  <name>Synod modules: figures</name>
  <description>The algorithms of the papers as executable figures.</description>
  <properties>
    <module.name>io.synod.figures</module.name>
    <test.optimizer>${test.optimizer.long}</test.optimizer>
  </properties>
  <dependencies>
    <!-- The main code needs only the mark of internal types. -->
    <dependency><groupId>io.synod</groupId><artifactId>synod-api</artifactId><optional>true</optional></dependency>
    <!-- The production acceptor and proposer are explored by the same tests. -->
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-quorum</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-register</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-consensus</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-reconfig</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <resources>
      <!-- The diagrams of the simulator show the lines of the figures. -->
      <resource><directory>src/main/java</directory></resource>
      <resource>
        <directory>${maven.multiModuleProjectDirectory}</directory>
        <includes><include>LICENSE</include></includes>
        <targetPath>META-INF</targetPath>
      </resource>
    </resources>
  </build>
</project>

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
  <artifactId>synod-style</artifactId>
  <packaging>pom</packaging>
  <name>Synod style</name>
  <description>Runs Checkstyle on all sources. It is not part of the build: run "mvn verify -f .mvn/checkstyle".</description>
  <properties>
    <maven.install.skip>true</maven.install.skip>
  </properties>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-checkstyle-plugin</artifactId>
        <dependencies>
          <dependency>
            <groupId>com.puppycrawl.tools</groupId>
            <artifactId>checkstyle</artifactId>
            <version>${checkstyle.version}</version>
          </dependency>
        </dependencies>
        <executions>
          <execution>
            <id>style</id>
            <phase>process-test-classes</phase>
            <goals><goal>check</goal></goals>
            <configuration>
              <configLocation>${project.basedir}/checkstyle.xml</configLocation>
              <suppressionsLocation>${project.basedir}/suppressions.xml</suppressionsLocation>
              <sourceDirectories><directory>${maven.multiModuleProjectDirectory}</directory></sourceDirectories>
              <includes>*/src/*/java/**/*.java,*/*/src/*/java/**/*.java,*/*/*/src/*/java/**/*.java</includes>
              <excludes>**/target/**,examples/third-party/**,**/src/*/**/src/**</excludes>
              <includeResources>false</includeResources>
              <includeTestResources>false</includeTestResources>
              <consoleOutput>true</consoleOutput>
              <violationSeverity>warning</violationSeverity>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

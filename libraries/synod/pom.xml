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
  <artifactId>synod</artifactId>
  <name>Synod</name>
  <description>Everything that an application needs to run a node: with storage in files, and TCP by Netty.</description>
  <properties>
    <module.name>io.synod</module.name>
    <javadoc.without>none</javadoc.without>
  </properties>
  <dependencies>
    <dependency><groupId>io.synod</groupId><artifactId>synod-api</artifactId></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-runtime</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <!-- What applications use, in one place. -->
          <dependencySourceIncludes>
            <include>io.synod:synod-api</include>
            <include>io.synod:synod-runtime</include>
          </dependencySourceIncludes>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>

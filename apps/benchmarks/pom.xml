<?xml version="1.0" encoding="UTF-8"?>
<!-- Other systems, for comparison only: built when 'synod bench' compares them, or with -Pbenchmarks. Nothing of the product
     depends on them. -->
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
  <artifactId>synod-benchmarks</artifactId>
  <packaging>pom</packaging>
  <name>Synod benchmarks</name>
  <properties>
    <maven.install.skip>true</maven.install.skip>
  </properties>
  <modules>
    <module>aeron</module>
    <module>jgroups</module>
    <module>jgroups-1.1</module>
    <module>jraft</module>
    <module>ratis</module>
    <module>tests</module>
  </modules>
  <dependencies>
    <dependency><groupId>io.synod</groupId><artifactId>synod-tools</artifactId><version>${project.version}</version></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- The class path of the comparison: target/lib, or target/quick/lib with -Dquick. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>lib</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <!-- Merged into synod-core and synod-runtime. -->
              <excludeGroupIds>io.synod.modules</excludeGroupIds>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

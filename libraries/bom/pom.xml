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
  <artifactId>synod-bom</artifactId>
  <packaging>pom</packaging>
  <name>Synod BOM</name>
  <description>The versions of all artifacts of Synod, to import into dependencyManagement.</description>
  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.synod</groupId><artifactId>synod</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.synod</groupId><artifactId>synod-admin</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.synod</groupId><artifactId>synod-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.synod</groupId><artifactId>synod-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.synod</groupId><artifactId>synod-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.synod</groupId><artifactId>synod-figures</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.synod</groupId><artifactId>synod-junit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.synod</groupId><artifactId>synod-linearizability</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.synod</groupId><artifactId>synod-metrics</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.synod</groupId><artifactId>synod-runtime</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.synod</groupId><artifactId>synod-simulator</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.synod</groupId><artifactId>synod-spring-boot-starter</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.synod</groupId><artifactId>synod-storage-disk</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.synod</groupId><artifactId>synod-storage-etcd</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.synod</groupId><artifactId>synod-storage-jdbc</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.synod</groupId><artifactId>synod-storage-kubernetes</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.synod</groupId><artifactId>synod-storage-rocksdb</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.synod</groupId><artifactId>synod-storage-s3</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.synod</groupId><artifactId>synod-test-cluster</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.synod</groupId><artifactId>synod-testkit</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.synod</groupId><artifactId>synod-transport-netty</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.synod</groupId><artifactId>synod-transport-shm</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.synod</groupId><artifactId>synod-typed</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.synod</groupId><artifactId>synod-typed-rocksdb</artifactId><version>${project.version}</version></dependency>
    </dependencies>
  </dependencyManagement>
  <build>
    <plugins>
      <plugin>
        <!-- Removes the parent, whose versions of other libraries must not reach applications. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>flatten</id>
            <phase>process-resources</phase>
            <goals><goal>flatten</goal></goals>
            <configuration>
              <flattenMode>bom</flattenMode>
              <pomElements>
                <dependencyManagement>interpolate</dependencyManagement>
                <properties>remove</properties>
              </pomElements>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

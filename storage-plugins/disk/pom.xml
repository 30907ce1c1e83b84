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
  <artifactId>synod-storage-disk</artifactId>
  <name>Synod storage: disk</name>
  <description>Shared disks as acceptors, for Disk Paxos.</description>
  <properties>
    <module.name>io.synod.storage.disk</module.name>
    <!-- Each build merges into a new jar, because classes of an older one would stay. -->
    <maven.jar.forceCreation>true</maven.jar.forceCreation>
  </properties>
  <dependencies>
    <dependency><groupId>io.synod</groupId><artifactId>synod-api</artifactId></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod</artifactId></dependency>
    <!-- At run time, synod-transport-netty has these, under other names. -->
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-transport-pipeline</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-base</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-test-cluster</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-fakes</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- Merges nothing, and only relocates the references to Netty. -->
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>merge</id>
            <goals><goal>shade</goal></goals>
            <configuration>
              <artifactSet>
                <includes>
                  <include>io.synod:synod-storage-disk</include>
                </includes>
              </artifactSet>
              <createDependencyReducedPom>false</createDependencyReducedPom>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

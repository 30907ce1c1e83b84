<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.synod</groupId>
    <artifactId>synod-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>
  <artifactId>synod-server</artifactId>
  <name>Synod server</name>
  <properties>
    <maven.install.skip>true</maven.install.skip>
    <!-- Its tests mostly wait. -->
    <test.forks>2</test.forks>
  </properties>
  <dependencies>
    <dependency><groupId>io.synod</groupId><artifactId>synod</artifactId></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-client</artifactId></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-metrics</artifactId></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-storage-disk</artifactId></dependency>
    <!-- The optional parts of the library. -->
    <dependency><groupId>io.synod</groupId><artifactId>synod-transport-shm</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-storage-jdbc</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-storage-s3</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-storage-etcd</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-storage-kubernetes</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-storage-rocksdb</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-base</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId></dependency>
    <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-api</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>redis.clients</groupId><artifactId>jedis</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.lettuce</groupId><artifactId>lettuce-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <finalName>synod-server</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <mainClass>io.synod.server.Main</mainClass>
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
            </manifest>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <!-- The class path of a node: target/synod-server.jar and target/lib. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>lib</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <!-- Merged into synod-core and synod-runtime. -->
              <excludeGroupIds>io.synod.modules,org.jctools</excludeGroupIds>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

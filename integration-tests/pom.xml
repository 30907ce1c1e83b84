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
  <artifactId>synod-integration-tests</artifactId>
  <name>Synod integration tests</name>
  <properties>
    <maven.install.skip>true</maven.install.skip>
    <test.forks>${test.forks.long}</test.forks>
    <!-- So the longest class, UpgradeTest, starts early, and short ones come last. -->
    <surefire.runOrder>reversealphabetical</surefire.runOrder>
  </properties>
  <dependencies>
    <!-- Every module, so that the rules in io.synod.rules see every class. -->
    <dependency><groupId>io.synod</groupId><artifactId>synod-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-fakes</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-figures</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-linearizability</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-simulator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-typed</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-storage-memory</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-storage-file</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-storage-disk</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-security</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-storage-rocksdb</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-typed-rocksdb</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-storage-jdbc</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-storage-s3</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-storage-etcd</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-storage-kubernetes</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-transport-local</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-transport-pipeline</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-transport-netty</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-transport-shm</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-runtime</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-metrics</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-junit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-test-cluster</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>io.synod</groupId><artifactId>synod-spring-boot-starter</artifactId><scope>test</scope>
      <exclusions>
        <!-- The server logs with slf4j-simple. -->
        <exclusion><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-logging</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-server</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-tools</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-admin</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-admin-port</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-commands</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-example-embedding</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-example-disk</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-example-testing</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency>
      <groupId>io.synod</groupId><artifactId>synod-example-spring-boot</artifactId><version>${project.version}</version><scope>test</scope>
      <exclusions>
        <!-- The server logs with slf4j-simple. -->
        <exclusion><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-logging</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.synod</groupId><artifactId>synod-example-wallet</artifactId><version>${project.version}</version><scope>test</scope>
      <exclusions>
        <!-- The server logs with slf4j-simple. -->
        <exclusion><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-logging</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- For the order of the build only: their jars are dropped in, and must not be on the class path. -->
    <dependency>
      <groupId>com.example</groupId><artifactId>synod-grpc</artifactId><version>1.0.0-SNAPSHOT</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>com.example</groupId><artifactId>synod-plugins</artifactId><version>1.0.0-SNAPSHOT</version><type>pom</type><scope>test</scope></dependency>
    <dependency>
      <groupId>com.example</groupId><artifactId>synod-sqlite</artifactId><version>1.0.0-SNAPSHOT</version><type>pom</type><scope>test</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <!-- Real servers: H2, a bucket, etcd and PostgreSQL. -->
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-test-servers</artifactId><scope>test</scope></dependency>
    <!-- Records the methods that a command passes. -->
    <dependency><groupId>net.bytebuddy</groupId><artifactId>byte-buddy</artifactId><scope>test</scope></dependency>
    <dependency><groupId>net.bytebuddy</groupId><artifactId>byte-buddy-agent</artifactId><scope>test</scope></dependency>
    <dependency>
      <groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>${commons-compress.version}</version><scope>test</scope>
      <exclusions>
        <!-- The runtime brings newer versions of what it needs for tar. -->
        <exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <dependency><groupId>org.ow2.asm</groupId><artifactId>asm-analysis</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
    <dependency><groupId>redis.clients</groupId><artifactId>jedis</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit-junit5</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>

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
  <artifactId>synod-transport-netty</artifactId>
  <name>Synod transport: netty</name>
  <description>Connects nodes and clients over TCP and TLS. Contains a relocated Netty.</description>
  <properties>
    <module.name>io.synod.transport.netty</module.name>
    <!-- Each build merges into a new jar, because classes of an older one would stay. -->
    <maven.jar.forceCreation>true</maven.jar.forceCreation>
  </properties>
  <dependencies>
    <dependency><groupId>io.synod</groupId><artifactId>synod-api</artifactId></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-core</artifactId></dependency>
    <!-- Merged into this jar, under other names. -->
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-transport-pipeline</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport</artifactId></dependency>
    <!-- Sockets by epoll, and its libraries for the usual processors; elsewhere the JDK's sockets are used. -->
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-classes-epoll</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-x86_64</classifier><scope>runtime</scope></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-aarch_64</classifier><scope>runtime</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-test-cluster</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-fakes</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- The one copy of Netty: see the relocations in the parent. -->
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>merge</id>
            <goals><goal>shade</goal></goals>
            <configuration>
              <artifactSet>
                <includes>
                  <include>io.netty:*</include>
                  <include>io.synod.modules:synod-transport-pipeline</include>
                </includes>
              </artifactSet>
              <filters combine.children="append">
                <!-- The jar for the other processor has the same file. -->
                <filter>
                  <artifact>io.netty:netty-transport-native-epoll:jar:linux-aarch_64</artifact>
                  <excludes><exclude>META-INF/maven/**</exclude></excludes>
                </filter>
              </filters>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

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
  <artifactId>synod-core</artifactId>
  <name>Synod core</name>
  <description>The algorithms and the codec in one jar: what nodes, clients and the simulator share.</description>
  <properties>
    <module.name>io.synod.core</module.name>
    <!-- Each build merges into a new jar, because classes of an older one would stay. -->
    <maven.jar.forceCreation>true</maven.jar.forceCreation>
  </properties>
  <dependencies>
    <dependency><groupId>io.synod</groupId><artifactId>synod-api</artifactId></dependency>
    <!-- Merged into this jar. -->
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-quorum</artifactId></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-peers</artifactId></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-host-journal</artifactId></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-legacy</artifactId></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-register</artifactId></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-passive</artifactId></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-abd</artifactId></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-consensus</artifactId></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-election</artifactId></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-broadcast</artifactId></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-replication</artifactId></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-node</artifactId></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-host</artifactId></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-reconfig</artifactId></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-codec</artifactId></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-callbacks</artifactId></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-files</artifactId></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-client-core</artifactId></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-client-loop</artifactId></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-serving</artifactId></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-injection</artifactId></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-security</artifactId></dependency>
    <!-- What the merged modules need. -->
    <dependency><groupId>com.esotericsoftware.kryo</groupId><artifactId>kryo5</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>merge</id>
            <goals><goal>shade</goal></goals>
            <configuration>
              <artifactSet>
                <includes><include>io.synod.modules:*</include></includes>
              </artifactSet>
              <!-- It does not use Netty. -->
              <relocations combine.self="override"/>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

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
  <artifactId>synod-tools</artifactId>
  <name>Synod development tools</name>
  <properties>
    <maven.install.skip>true</maven.install.skip>
    <!-- Each build merges into a new jar, because classes of an older one would stay. -->
    <maven.jar.forceCreation>true</maven.jar.forceCreation>
    <test.forks>${test.forks.long}</test.forks>
  </properties>
  <dependencies>
    <dependency><groupId>io.synod</groupId><artifactId>synod-server</artifactId></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-simulator</artifactId></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-test-cluster</artifactId></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-linearizability</artifactId></dependency>
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId></dependency>
    <!-- The bucket of 'synod demo' with a witness. -->
    <dependency><groupId>io.synod</groupId><artifactId>synod-test-servers</artifactId></dependency>
    <!-- The Redis client of 'synod torture'. -->
    <dependency><groupId>redis.clients</groupId><artifactId>jedis</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <dependency><groupId>org.knowm.xchart</groupId><artifactId>xchart</artifactId></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-admin</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <finalName>synod-tools</finalName>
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
                  <include>io.synod:synod-tools</include>
                </includes>
              </artifactSet>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <createSourcesJar>false</createSourcesJar>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The flags for the JVM of ./synod: target/jvm-options.sh. -->
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>jvm-options</id>
            <phase>package</phase>
            <goals><goal>copy-resources</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <overwrite>true</overwrite>
              <resources>
                <resource>
                  <directory>../packaging/package/bin</directory>
                  <includes><include>jvm-options.sh</include></includes>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The class path of ./synod: target/synod-tools.jar and target/lib. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>lib</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeGroupIds>${merged.groups}</excludeGroupIds>
              <excludeArtifactIds>${merged.artifacts}</excludeArtifactIds>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

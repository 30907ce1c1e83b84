<?xml version="1.0" encoding="UTF-8"?>
<!-- A project of its own, as somebody else would have it: no parent, and nothing of Synod but what is published. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.example</groupId>
  <artifactId>synod-sqlite</artifactId>
  <version>1.0.0-SNAPSHOT</version>
  <name>Somebody else's storage for Synod, on SQLite</name>

  <properties>
    <maven.compiler.release>17</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <synod.version>0.1.0-SNAPSHOT</synod.version>
    <junit.version>5.14.5</junit.version>
  </properties>

  <dependencies>
    <!-- Provided by the node that the jar is dropped into. -->
    <dependency><groupId>io.synod</groupId><artifactId>synod</artifactId><version>${synod.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>org.xerial</groupId><artifactId>sqlite-jdbc</artifactId><version>3.54.1.0</version></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-testkit</artifactId><version>${synod.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>${junit.version}</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version></plugin>
        <plugin><artifactId>maven-surefire-plugin</artifactId><version>3.6.1</version></plugin>
        <plugin><artifactId>maven-jar-plugin</artifactId><version>3.5.1</version></plugin>
        <plugin><artifactId>maven-install-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-deploy-plugin</artifactId><version>3.2.0</version></plugin>
        <plugin><artifactId>maven-site-plugin</artifactId><version>3.22.0</version></plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <!-- Puts the driver beside the jar, because the node needs both. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeArtifactIds>sqlite-jdbc</includeArtifactIds>
              <stripVersion>true</stripVersion>
              <outputDirectory>${project.build.directory}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- The quick compiler for short tests, and what SQLite and agrona, which the testkit uses, need below the JDK. -->
          <argLine>-XX:TieredStopAtLevel=1 -XX:+IgnoreUnrecognizedVMOptions --sun-misc-unsafe-memory-access=allow --add-opens java.base/jdk.internal.misc=ALL-UNNAMED --enable-native-access=ALL-UNNAMED</argLine>
        </configuration>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <!-- Only within the sources of Synod, whose build chooses the tests and fails them on uncaught exceptions. A copy does not need it. -->
    <profile>
      <id>within-synod</id>
      <activation><file><exists>${basedir}/../../testkit/uncaught</exists></file></activation>
      <properties>
        <maven.test.additionalClasspath>${project.basedir}/../../testkit/uncaught/target/classes</maven.test.additionalClasspath>
        <excludedGroups>${session.topLevelProject.properties(test.excluded)}</excludedGroups>
        <maven.test.redirectTestOutputToFile>true</maven.test.redirectTestOutputToFile>
      </properties>
      <dependencies>
        <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>4.4.1</version><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>

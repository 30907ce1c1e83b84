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
      <!-- Adds a descriptor to the finished jar. Among the sources, it would make Maven compile and test on the module path, where
           merged jars and what they were merged from contradict each other. -->
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>descriptor</id>
            <phase>package</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <property name="work" location="${project.build.directory}/module"/>
                <property name="jar" location="${project.build.directory}/${project.build.finalName}.jar"/>
                <delete dir="${work}"/>
                <mkdir dir="${work}"/>
                <javac srcdir="src/main/module" destdir="${work}" release="17" sourcepath="" nowarn="true" includeantruntime="false">
                  <compilerarg value="--patch-module=${module.name}=${project.build.outputDirectory}"/>
                  <modulepath>
                    <restrict>
                      <path refid="maven.runtime.classpath"/>
                      <name regex="(synod-(api|core|runtime)|slf4j-api|guava|failureaccess|snakeyaml|inject-api)-[0-9][^/]*jar"/>
                    </restrict>
                  </modulepath>
                </javac>
                <zip destfile="${work}/named.jar" modificationtime="2026-01-01T00:00:00">
                  <zipfileset src="${jar}" includes="META-INF/MANIFEST.MF"/>
                  <zipfileset src="${jar}" excludes="META-INF/MANIFEST.MF,module-info.class"/>
                  <fileset file="${work}/module-info.class"/>
                </zip>
                <move file="${work}/named.jar" tofile="${jar}"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- For the Javadoc below. -->
            <id>library-sources</id>
            <phase>install</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <skip>${maven.javadoc.skip}</skip>
              <exportAntProperties>true</exportAntProperties>
              <target>
                <!-- The tool reads whole packages, and the internal types of the starter would need all of Spring. -->
                <sync todir="${project.build.directory}/spring">
                  <fileset dir="../spring-boot-starter/src/main/java" includes="${stable.sources}"/>
                </sync>
                <pathconvert property="library.sources">
                  <file file="${project.build.directory}/spring"/>
                  <dirset dir="../.." includes="*/src/main/java,*/*/src/main/java"
                          excludes="apps/**,examples/**,integration-tests/**,libraries/spring-boot-starter/**"/>
                </pathconvert>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <!-- The stable types of all artifacts. It reads their sources, because some of them depend on this one. -->
          <includeDependencySources>false</includeDependencySources>
          <sourcepath>${library.sources}</sourcepath>
          <sourceFileIncludes>${stable.sources}</sourceFileIncludes>
          <additionalOptions>
            <additionalOption>-sourcepath "${library.sources}"</additionalOption>
          </additionalOptions>
          <!-- What these sources import. Only the Javadoc tool reads these jars. -->
          <additionalDependencies>
            <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-annotations</artifactId><version>2.23</version></dependency>
            <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId><version>${jackson.version}</version></dependency>
            <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${jackson.version}</version></dependency>
            <dependency><groupId>com.google.jimfs</groupId><artifactId>jimfs</artifactId><version>${jimfs.version}</version></dependency>
            <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-core</artifactId><version>${micrometer.version}</version></dependency>
            <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-api</artifactId><version>${opentelemetry.version}</version></dependency>
            <dependency><groupId>io.opentelemetry</groupId><artifactId>opentelemetry-context</artifactId><version>${opentelemetry.version}</version></dependency>
            <dependency><groupId>org.agrona</groupId><artifactId>agrona</artifactId><version>${agrona.version}</version></dependency>
            <dependency><groupId>org.apiguardian</groupId><artifactId>apiguardian-api</artifactId><version>1.1.2</version></dependency>
            <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
            <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><version>${junit.version}</version></dependency>
            <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-params</artifactId><version>${junit.version}</version></dependency>
            <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-commons</artifactId><version>1.14.5</version></dependency>
            <dependency><groupId>org.opentest4j</groupId><artifactId>opentest4j</artifactId><version>1.3.0</version></dependency>
            <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><version>${rocksdb.version}</version></dependency>
          </additionalDependencies>
          <groups>
            <group>
              <title>Applications</title>
              <packages>io.synod.runtime*:io.synod.typed*:io.synod.client:io.synod.metrics:io.synod.spring:io.synod.api.host:io.synod.api.lease:io.synod.api.log:io.synod.api.membership:io.synod.api.model:io.synod.api.node:io.synod.api.replication</packages>
            </group>
            <group>
              <title>Plugins</title>
              <packages>io.synod.api.broadcast:io.synod.api.consensus:io.synod.api.election:io.synod.api.passive:io.synod.api.plugin:io.synod.api.reconfig:io.synod.api.register:io.synod.api.storage:io.synod.api.transport:io.synod.storage.file:io.synod.transport.framed</packages>
            </group>
            <group>
              <title>Tests</title>
              <packages>io.synod.junit:io.synod.testkit.contracts:io.synod.testkit.linearizability:io.synod.testkit.simulator</packages>
            </group>
            <group>
              <title>Messages and rarely needed</title>
              <packages>io.synod.*</packages>
            </group>
          </groups>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>

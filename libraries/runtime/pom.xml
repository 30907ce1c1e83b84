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
  <artifactId>synod-runtime</artifactId>
  <name>Synod runtime</name>
  <description>Assembles and runs nodes and hosts. Applications depend on the artifact synod instead.</description>
  <properties>
    <module.name>io.synod.runtime</module.name>
    <test.forks>${test.forks.long}</test.forks>
    <!-- The agent extends the boot class path, which makes a JVM that shares classes print a warning. -->
    <test.agent>"-javaagent:${org.mockito:mockito-core:jar}" -Xshare:off</test.agent>
    <!-- Each build merges into a new jar, because classes of an older one would stay. -->
    <maven.jar.forceCreation>true</maven.jar.forceCreation>
  </properties>

  <dependencies>
    <dependency><groupId>io.synod</groupId><artifactId>synod-api</artifactId></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-core</artifactId></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-transport-netty</artifactId></dependency>
    <!-- Merged into this jar: nothing else uses them without a node. -->
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-storage-memory</artifactId></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-storage-file</artifactId></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-transport-local</artifactId></dependency>
    <dependency><groupId>com.google.inject</groupId><artifactId>guice</artifactId></dependency>
    <!-- Guice asks for an old one. Versions that only the parent manages do not reach programs that depend on this module. -->
    <dependency><groupId>com.google.guava</groupId><artifactId>guava</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-configuration2</artifactId></dependency>
    <dependency><groupId>org.yaml</groupId><artifactId>snakeyaml</artifactId></dependency>
    <dependency><groupId>org.jctools</groupId><artifactId>jctools-core</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod-test-cluster</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.mockito</groupId><artifactId>mockito-core</artifactId><scope>test</scope></dependency>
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
                <includes>
                  <include>io.synod.modules:synod-storage-*</include>
                  <include>io.synod.modules:synod-transport-local</include>
                  <include>org.jctools:jctools-core</include>
                  <include>*:commons-*</include>
                </includes>
              </artifactSet>
              <!-- Of the libraries, only the classes that Synod refers to, directly or not. An "include" keeps more. -->
              <minimizeJar>true</minimizeJar>
              <filters combine.children="append">
                <filter>
                  <artifact>io.synod.modules:*</artifact>
                  <includes><include>**</include></includes>
                </filter>
                <!-- It loads its classes by name. -->
                <filter>
                  <artifact>commons-logging:commons-logging</artifact>
                  <includes><include>**</include></includes>
                </filter>
                <!-- These files describe the libraries under their own names. -->
                <filter>
                  <artifact>*:commons-*</artifact>
                  <excludes>
                    <exclude>*.dtd</exclude>
                    <exclude>**/*.java</exclude>
                    <exclude>**/*-info.class</exclude>
                    <exclude>META-INF/LICENSE.txt</exclude>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <exclude>META-INF/maven/**/pom.xml</exclude>
                    <exclude>META-INF/services/**</exclude>
                    <exclude>META-INF/versions/**</exclude>
                  </excludes>
                </filter>
                <filter>
                  <artifact>org.jctools:jctools-core</artifact>
                  <excludes>
                    <exclude>META-INF/*</exclude>
                    <exclude>META-INF/maven/**/pom.xml</exclude>
                    <exclude>META-INF/versions/**</exclude>
                    <exclude>**/*-info.class</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers combine.children="append">
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                  <resource>META-INF/NOTICE.txt</resource>
                </transformer>
              </transformers>
              <!-- Under names that no application uses: it may have other versions, such as the commons-lang3 of Spring Boot. -->
              <relocations combine.self="override">
                <relocation>
                  <pattern>org.apache.commons</pattern>
                  <shadedPattern>synod.shaded.org.apache.commons</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.jctools</pattern>
                  <shadedPattern>io.synod.runtime.jctools</shadedPattern>
                </relocation>
              </relocations>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Tells where Mockito is, as the agent of the tests. -->
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <goals><goal>properties</goal></goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

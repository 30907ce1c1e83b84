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
  <artifactId>synod-admin</artifactId>
  <name>Synod admin</name>
  <description>The admin port of a node or host: health probes, metrics, a dashboard and the routes for the command line.</description>
  <properties>
    <module.name>io.synod.admin</module.name>
    <!-- Each build merges into a new jar, because classes of an older one would stay. -->
    <maven.jar.forceCreation>true</maven.jar.forceCreation>
  </properties>
  <dependencies>
    <dependency><groupId>io.synod</groupId><artifactId>synod-api</artifactId></dependency>
    <dependency><groupId>io.synod</groupId><artifactId>synod</artifactId></dependency>
    <dependency><groupId>io.synod.modules</groupId><artifactId>synod-admin-port</artifactId></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <!-- Contains its libraries under other names, so that an application may have any version of them, or none. -->
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>merge</id>
            <goals><goal>shade</goal></goals>
            <configuration>
              <artifactSet>
                <includes>
                  <include>io.synod.modules:synod-admin-port</include>
                  <include>io.synod:synod-metrics</include>
                  <include>io.netty:netty-codec-http</include>
                  <include>com.fasterxml.jackson.core:*</include>
                  <include>io.micrometer:*</include>
                  <include>io.prometheus:*</include>
                  <include>org.hdrhistogram:*</include>
                </includes>
              </artifactSet>
              <filters combine.children="append">
                <!-- These files describe the libraries under their own names. -->
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>**/module-info.class</exclude>
                    <exclude>META-INF/native-image/**</exclude>
                    <exclude>META-INF/services/**</exclude>
                    <exclude>META-INF/versions/**</exclude>
                    <!-- The jar of sources has only those of Synod. -->
                    <exclude>%regex[(com|org|io.micrometer|io.prometheus).*[.]java]</exclude>
                  </excludes>
                </filter>
                <!-- Protocol Buffers, which the port does not serve. -->
                <filter>
                  <artifact>io.prometheus:prometheus-metrics-exposition-formats</artifact>
                  <excludes><exclude>**</exclude></excludes>
                </filter>
              </filters>
              <transformers combine.children="append">
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                  <resource>META-INF/NOTICE</resource>
                </transformer>
              </transformers>
              <relocations combine.children="append">
                <relocation>
                  <pattern>io.synod.admin</pattern>
                  <shadedPattern>synod.shaded.admin.io.synod.admin</shadedPattern>
                  <excludes><exclude>io.synod.admin.embedded.*</exclude></excludes>
                </relocation>
                <relocation>
                  <pattern>io.synod.metrics</pattern>
                  <shadedPattern>synod.shaded.admin.io.synod.metrics</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>com.fasterxml.jackson</pattern>
                  <shadedPattern>synod.shaded.admin.com.fasterxml.jackson</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.micrometer</pattern>
                  <shadedPattern>synod.shaded.admin.io.micrometer</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>io.prometheus</pattern>
                  <shadedPattern>synod.shaded.admin.io.prometheus</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.HdrHistogram</pattern>
                  <shadedPattern>synod.shaded.admin.org.HdrHistogram</shadedPattern>
                </relocation>
                <!-- Under its own name, it would look like the licence of the whole jar. -->
                <relocation>
                  <pattern>^META-INF/LICENSE[.]txt$</pattern>
                  <shadedPattern>META-INF/HdrHistogram-LICENSE</shadedPattern>
                  <rawString>true</rawString>
                </relocation>
              </relocations>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

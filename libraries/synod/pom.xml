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
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-javadoc-plugin</artifactId>
        <configuration>
          <!-- What applications use, in one place. -->
          <dependencySourceIncludes>
            <include>io.synod:synod-api</include>
            <include>io.synod:synod-runtime</include>
          </dependencySourceIncludes>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>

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
  <artifactId>synod-api</artifactId>
  <name>Synod API</name>
  <description>The types that applications and plugins compile against. Needs only the JDK.</description>
  <properties>
    <maven.compiler.parameters>true</maven.compiler.parameters>
    <module.name>io.synod.api</module.name>
    <javadoc.without>none</javadoc.without>
  </properties>
  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
        <filtering>true</filtering>
      </resource>
      <resource>
        <directory>${maven.multiModuleProjectDirectory}</directory>
        <includes><include>LICENSE</include></includes>
        <targetPath>META-INF</targetPath>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <!-- The commit, for release.properties. -->
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>commit</id>
            <phase>initialize</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <exportAntProperties>true</exportAntProperties>
              <target xmlns:if="ant:if">
                <!-- Without git or a checkout, the property stays empty. -->
                <available property="checkout" file="${project.basedir}/../.git"/>
                <exec if:set="checkout" executable="git" dir="${project.basedir}/.." failifexecutionfails="false"
                      outputproperty="git.commit" errorproperty="git.error">
                  <env key="GIT_DIR" value=".git"/>
                  <arg line="describe --always --dirty --abbrev=40 --exclude=*"/>
                </exec>
                <property name="git.commit" value=""/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

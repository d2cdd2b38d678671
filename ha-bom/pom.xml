<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- No parent on purpose: a child would hand the build's own dependencyManagement to whoever imports it. -->
  <groupId>io.pacekeeper</groupId>
  <artifactId>ha-bom</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>Pacekeeper BOM</name>
  <description>The versions of all published modules of Pacekeeper.</description>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <properties>
    <!-- The version of all modules. -Drevision=VERSION builds under another one. -->
    <revision>0.5.0-SNAPSHOT</revision>
    <flatten.management>expand</flatten.management>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>io.pacekeeper</groupId>
        <artifactId>ha-api</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.pacekeeper</groupId>
        <artifactId>ha-jdbc</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.pacekeeper</groupId>
        <artifactId>ha-policy</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.pacekeeper</groupId>
        <artifactId>ha-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.pacekeeper</groupId>
        <artifactId>ha-jobs</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.pacekeeper</groupId>
        <artifactId>ha-micrometer</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.pacekeeper</groupId>
        <artifactId>ha-agents</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.pacekeeper</groupId>
        <artifactId>ha-pacemaker</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.pacekeeper</groupId>
        <artifactId>ha-web</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.pacekeeper</groupId>
        <artifactId>ha-runtime</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.pacekeeper</groupId>
        <artifactId>ha-spring-boot</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.pacekeeper</groupId>
        <artifactId>ha-spring-boot-starter</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.pacekeeper</groupId>
        <artifactId>ha-spring-boot3-starter</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.pacekeeper</groupId>
        <artifactId>ha-zookeeper</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.pacekeeper</groupId>
        <artifactId>ha-store</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.pacekeeper</groupId>
        <artifactId>ha-testkit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.pacekeeper</groupId>
        <artifactId>ha-cli</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <!-- Applications get poms without a parent and without properties, so ${revision} never reaches them. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <!-- The newest that runs on Maven 3.8. -->
        <version>1.8.0</version>
        <configuration>
          <outputDirectory>${project.build.directory}</outputDirectory>
          <flattenedPomFilename>flattened-pom.xml</flattenedPomFilename>
          <updatePomFile>true</updatePomFile>
          <pomElements>
            <name>expand</name>
            <description>expand</description>
            <dependencyManagement>${flatten.management}</dependencyManagement>
          </pomElements>
        </configuration>
        <executions>
          <execution>
            <id>flatten</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>flatten</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
      <!-- Nothing to format here, but mvn spotless:apply wants to find its plugin in every module. -->
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>2.46.1</version>
      </plugin>
    </plugins>
  </build>
</project>

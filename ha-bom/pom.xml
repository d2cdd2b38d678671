<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- No parent on purpose: a child would hand the build's own dependencyManagement to whoever imports it. -->
  <groupId>io.pacekeeper</groupId>
  <artifactId>ha-bom</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Pacekeeper BOM</name>
  <description>The versions of all published modules of Pacekeeper.</description>

  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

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
      <!-- Nothing to format here, but mvn spotless:apply wants to find its plugin in every module. -->
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>2.46.1</version>
      </plugin>
    </plugins>
  </build>
</project>

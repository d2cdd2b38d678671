<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- An application that declares only Curator's recipes. After Pacekeeper, they get our newer curator-framework. -->
  <groupId>consumer</groupId>
  <artifactId>curator</artifactId>
  <version>1</version>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>before</id>
      <dependencies>
        <dependency>
          <groupId>org.apache.curator</groupId>
          <artifactId>curator-recipes</artifactId>
          <version>5.4.0</version>
        </dependency>
        <dependency>
          <groupId>io.pacekeeper</groupId>
          <artifactId>ha-zookeeper</artifactId>
          <version>${pacekeeper.version}</version>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <id>after</id>
      <dependencies>
        <dependency>
          <groupId>io.pacekeeper</groupId>
          <artifactId>ha-zookeeper</artifactId>
          <version>${pacekeeper.version}</version>
        </dependency>
        <dependency>
          <groupId>org.apache.curator</groupId>
          <artifactId>curator-recipes</artifactId>
          <version>5.4.0</version>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>

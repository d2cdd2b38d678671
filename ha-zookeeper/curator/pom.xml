<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
    xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>io.pacekeeper</groupId>
    <artifactId>pacekeeper-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <!--
    Maven takes the nearest version of each jar. Behind this pom, our Curator is further away than the
    jars that an application's own curator-recipes brings, so those win together.
  -->
  <artifactId>ha-zookeeper-curator</artifactId>
  <packaging>pom</packaging>
  <name>Pacekeeper's Curator</name>
  <description>The Curator that ha-zookeeper brings to an application that has none.</description>

  <dependencies>
    <dependency>
      <groupId>org.apache.curator</groupId>
      <artifactId>curator-framework</artifactId>
    </dependency>
  </dependencies>
</project>
